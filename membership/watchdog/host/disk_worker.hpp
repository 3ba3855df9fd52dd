// Performs the jobs of one shared disk on a thread of its own.
#pragma once

#include <functional>
#include <memory>
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Nothing waits for the thread, not even the destructor, because the storage can hang indefinitely.
class DiskWorker {
 public:
  /// `on_done` runs on the loop, and must not destroy the worker.
  DiskWorker(io::Loop& loop, std::function<void(const DiskDone&)> on_done);
  ~DiskWorker();
  DiskWorker(const DiskWorker&) = delete;
  DiskWorker& operator=(const DiskWorker&) = delete;

  /// Replaces a job that has not begun. The slot names of the job must be set.
  void start(const DiskJob& job);

 private:
  struct Shared;
  static void run(Shared& shared);
  void collect();

  std::shared_ptr<Shared> shared_;
  io::Readable finished_;
  std::function<void(const DiskDone&)> on_done_;
};

}  // namespace relevo::watchdog
