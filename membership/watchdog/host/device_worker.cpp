// The thread of the watchdog device; see device_worker.hpp.
#include "membership/watchdog/host/device_worker.hpp"

#include <sched.h>
#include <sys/resource.h>
#include <csignal>

namespace relevo::watchdog {

DeviceWorker::~DeviceWorker() {
  {
    const std::lock_guard lock(mutex_);
    *is_ending_ = true;
  }
  changed_.notify_all();
  if (thread_.joinable()) thread_.join();
}

void DeviceWorker::start(std::function<void()> work, std::function<void()> done) {
  {
    const std::lock_guard lock(mutex_);
    jobs_.emplace_back(std::move(work), std::move(done));
  }
  if (!thread_.joinable()) start_thread();
  changed_.notify_all();
}

bool DeviceWorker::wait_until_idle(Duration limit) {
  std::unique_lock lock(mutex_);
  return changed_.wait_for(lock, limit, [this] { return jobs_.empty(); });
}

void DeviceWorker::wait_until_idle() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return jobs_.empty(); });
}

void DeviceWorker::start_thread() {
  // The daemon sets SCHED_RESET_ON_FORK, so a new thread does not inherit its priority. A late feed resets the host.
  sched_param priority{};
  ::sched_getparam(0, &priority);
  thread_ = std::thread([this, priority, policy = ::sched_getscheduler(0), nice = ::getpriority(PRIO_PROCESS, 0)] {
    ::setpriority(PRIO_PROCESS, 0, nice);
    ::sched_setscheduler(0, policy, &priority);
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, nullptr);
    run();
  });
}

void DeviceWorker::run() {
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.wait(lock, [this] { return !jobs_.empty() || *is_ending_; });
    if (jobs_.empty()) return;
    auto [work, done] = std::move(jobs_.front());
    lock.unlock();
    work();
    loop_.post([is_ending = is_ending_, done = std::move(done)] {
      if (!*is_ending) done();
    });
    lock.lock();
    jobs_.pop_front();
    changed_.notify_all();
  }
}

}  // namespace relevo::watchdog
