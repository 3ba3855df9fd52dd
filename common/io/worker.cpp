// The queue and the thread of a Worker.
#include "common/io/worker.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>

namespace relevo::io {

struct Worker::State : std::enable_shared_from_this<Worker::State> {
  explicit State(boost::asio::io_context& loop_context) : context(&loop_context) {}

  void start() {
    // Signals belong to the loop's thread. The worker blocks them all, so that a slow fsync never delays one.
    sigset_t all;
    sigset_t old;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &old);
    thread = std::thread([self = shared_from_this()] { self->run(); });
    pthread_sigmask(SIG_SETMASK, &old, nullptr);
  }

  void run() {
    std::unique_lock lock(mutex);
    for (;;) {
      wake.wait(lock, [&] { return is_ending || !queue.empty(); });
      if (queue.empty()) return;
      auto job = std::move(queue.front());
      queue.pop_front();
      lock.unlock();
      job.first();
      lock.lock();
      if (is_ending) continue;
      boost::asio::post(*context, [self = shared_from_this(), done = std::move(job.second)] {
        if (!self->is_ending) done();
      });
    }
  }

  boost::asio::io_context* context;  ///< not used once `is_ending` is set
  std::mutex mutex;
  std::condition_variable wake;
  std::deque<std::pair<std::function<void()>, std::function<void()>>> queue;
  bool is_ending = false;  ///< only the loop's thread writes it
  std::thread thread;
};

Worker::Worker(boost::asio::io_context& context, AtEnd at_end)
    : state_(std::make_shared<State>(context)), at_end_(at_end) {}

Worker::~Worker() {
  {
    const std::lock_guard lock(state_->mutex);
    state_->is_ending = true;
    if (at_end_ == AtEnd::leave) state_->queue.clear();
  }
  state_->wake.notify_one();
  if (!state_->thread.joinable()) return;
  if (at_end_ == AtEnd::wait)
    state_->thread.join();
  else
    state_->thread.detach();
}

void Worker::add(std::function<void()> work, std::function<void()> done) {
  {
    const std::lock_guard lock(state_->mutex);
    state_->queue.emplace_back(std::move(work), std::move(done));
  }
  if (!state_->thread.joinable()) state_->start();
  state_->wake.notify_one();
}

}  // namespace relevo::io
