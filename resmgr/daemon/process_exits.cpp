// Waits for processes with pidfd_open(2), and confirms each exit in /proc.
#include "resmgr/daemon/process_exits.hpp"

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "resmgr/daemon/process_table.hpp"

namespace relevo::resmgr {
namespace {

constexpr Duration exit_poll_interval = std::chrono::milliseconds(100);
constexpr std::size_t processes_per_poll = 50;

}  // namespace

ProcessExits::ProcessExits(io::Loop& loop, std::size_t max_pidfds, OnExit on_exit)
    : loop_(loop), max_pidfds_(max_pidfds), on_exit_(std::move(on_exit)), poll_timer_(loop) {}

bool ProcessExits::add(executor::ProcessId process) {
  if (pidfds_.contains(process) || polled_.contains(process)) return true;
  io::Fd pidfd(pidfds_.size() < max_pidfds_ ? static_cast<int>(::syscall(SYS_pidfd_open, process.pid, 0)) : -1);
  // The start time is read after the open. If it matches, the pidfd cannot belong to a later process with that PID.
  const auto current = read_process(process.pid);
  const bool is_gone = !current || current->start != process.start;
  if (is_gone || !pidfd.valid()) {
    start_polling(process);
    return is_gone;
  }
  pidfds_[process] = std::make_shared<io::Readable>(loop_, std::move(pidfd));
  wait(process);
  return true;
}

void ProcessExits::remove(executor::ProcessId process) {
  pidfds_.erase(process);
  polled_.erase(process);
}

void ProcessExits::wait(executor::ProcessId process) {
  const auto& pidfd = pidfds_.at(process);
  pidfd->wait([this, process, weak = std::weak_ptr(pidfd)] {
    const auto readable = weak.lock();
    if (!readable) return;
    // The wakeup may be for a descriptor that was closed in this turn of the loop.
    pollfd state{readable->fd(), POLLIN, 0};
    if (::poll(&state, 1, 0) == 0) return wait(process);
    pidfds_.erase(process);
    start_polling(process);
    check(process);
  });
}

void ProcessExits::check(executor::ProcessId process) {
  const auto current = read_process(process.pid);
  if (!current || current->start != process.start) {
    remove(process);
    on_exit_(process, false);
  } else if (current->has_exited && !std::exchange(polled_.at(process), true)) {
    on_exit_(process, true);
  }
}

void ProcessExits::start_polling(executor::ProcessId process) {
  if (polled_.empty()) poll_timer_.after(exit_poll_interval, [this] { poll(); });
  polled_.emplace(process, false);
}

void ProcessExits::poll() {
  for (auto left = std::min(polled_.size(), processes_per_poll); left > 0 && !polled_.empty(); --left) {
    const auto next = polled_.upper_bound(last_polled_);
    last_polled_ = (next == polled_.end() ? polled_.begin() : next)->first;
    check(last_polled_);
  }
  if (!polled_.empty()) poll_timer_.after(exit_poll_interval, [this] { poll(); });
}

}  // namespace relevo::resmgr
