// Starts the child process that keeps the declared files of this node current.
#pragma once

#include "cli/hostd/helper/child_request.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/io/worker.hpp"

namespace relevo::cli::hostd {

/// Runs that process every minute, and after a change of the configuration, the revisions or the resource manager.
/// On a node without declared files, it starts no process.
class FileCatchUp {
 public:
  /// Starts to watch.
  FileCatchUp(io::Loop& loop, io::Root root, RunChild run);
  FileCatchUp(const FileCatchUp&) = delete;
  FileCatchUp& operator=(const FileCatchUp&) = delete;

  /// Returns the number of commands that have not ended.
  [[nodiscard]] std::size_t running_commands() const { return is_running_ ? 1 : 0; }

 private:
  /// What the worker thread has found on the disk.
  struct Facts {
    std::string stamp;
    bool has_work = false;
  };

  void read_facts();
  void run_if_due(const Facts& facts);

  io::Loop& loop_;
  io::Root root_;
  RunChild run_;
  io::Timer timer_;
  io::Worker worker_;
  Facts facts_;
  Instant next_run_{};
  Duration retry_delay_{};
  bool is_running_ = false;
};

}  // namespace relevo::cli::hostd
