// Keeps a node that cannot join its cluster from starting the addresses that another host holds.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>

#include "cli/plans/run/file.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::run {

/// One of two nodes may start the addresses alone. But a node is also alone if it has another key, if the cluster has
/// removed it, or if a firewall blocks it. Its resource manager therefore runs only while no other host answers.
///
/// The guard ends when the node has met another one, or has held an address for a moment without a conflict.
class StartGuard {
 public:
  explicit StartGuard(io::Root root);

  /// Probes one address. `file` is empty if the node has started with a bad file.
  /// Returns the time until the next call, or nothing once the guard has ended.
  std::optional<std::chrono::milliseconds> poll(const std::optional<run_file::File>& file);
  /// Returns whether the resource manager has been allowed to run at all.
  [[nodiscard]] bool has_released() const { return has_released_; }

 private:
  using Clock = std::chrono::steady_clock;

  void hold(const std::string& address);
  void release(const std::optional<run_file::File>& file);

  io::Root root_;
  bool is_holding_;  ///< prepare_node() creates the hold, unless the daemons of an earlier process still run
  bool has_released_;
  bool has_ended_ = false, has_reported_ = false;
  std::size_t turn_ = 0, unanswered_ = 0;
  pid_t stopped_pid_ = 0;
  Clock::time_point started_ = Clock::now(), last_without_address_ = started_;
  std::optional<Clock::time_point> holder_gone_at_;
};

}  // namespace relevo::cli::run
