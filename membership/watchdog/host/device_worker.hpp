// Runs the calls of the watchdog driver on their own thread, because a driver such as ipmi_watchdog waits for the BMC.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include "common/io/loop.hpp"

namespace relevo::watchdog {

/// Runs jobs one at a time, with the scheduling priority of the loop. The thread starts with the first job.
///
/// Loop::offload() does not serve here: its threads have no real-time priority, and the caller cannot wait for them.
class DeviceWorker {
 public:
  explicit DeviceWorker(io::Loop& loop) : loop_(loop) {}
  DeviceWorker(const DeviceWorker&) = delete;
  DeviceWorker& operator=(const DeviceWorker&) = delete;
  /// Waits for the jobs. Their `done` is no longer called.
  ~DeviceWorker();

  /// Runs `work` on the thread, and then `done` on the loop.
  void start(std::function<void()> work, std::function<void()> done);
  /// Blocks until no job remains. Returns false if that takes longer than `limit`.
  [[nodiscard]] bool wait_until_idle(Duration limit);
  /// Blocks until no job remains.
  void wait_until_idle();

 private:
  void start_thread();
  void run();

  io::Loop& loop_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::pair<std::function<void()>, std::function<void()>>> jobs_;  ///< the first one may be running
  std::shared_ptr<bool> is_ending_ = std::make_shared<bool>(false);
  std::thread thread_;
};

}  // namespace relevo::watchdog
