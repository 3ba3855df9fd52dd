// Reports the exit of processes that are not children of this process.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>

#include "common/io/loop.hpp"
#include "common/io/readable.hpp"
#include "resmgr/executor/main_processes.hpp"

namespace relevo::resmgr {

/// Waits on a bounded number of pidfds. It polls the other processes, and zombies.
class ProcessExits {
 public:
  /// Called once when a process is gone, and once before that if it is seen as a zombie. Never called from add().
  using OnExit = std::function<void(executor::ProcessId process, bool is_zombie)>;

  ProcessExits(io::Loop& loop, std::size_t max_pidfds, OnExit on_exit);
  ProcessExits(const ProcessExits&) = delete;
  ProcessExits& operator=(const ProcessExits&) = delete;

  /// Watches a process, which may have exited already. Returns false if it must be polled for lack of a pidfd.
  bool add(executor::ProcessId process);
  /// Stops watching a process.
  void remove(executor::ProcessId process);
  /// Returns the number of open pidfds.
  [[nodiscard]] std::size_t pidfd_count() const { return pidfds_.size(); }

 private:
  void wait(executor::ProcessId process);
  void check(executor::ProcessId process);
  void start_polling(executor::ProcessId process);
  void poll();

  io::Loop& loop_;
  std::size_t max_pidfds_;
  OnExit on_exit_;
  std::map<executor::ProcessId, std::shared_ptr<io::Readable>> pidfds_;
  std::map<executor::ProcessId, bool> polled_;  ///< true if the process was reported as a zombie
  executor::ProcessId last_polled_;
  io::Timer poll_timer_;
};

}  // namespace relevo::resmgr
