// The child processes of `relevo run`: the supervisor of the daemons, and relevo-metrics.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <string>

#include "common/io/root.hpp"

namespace relevo::cli::run {

/// Installs the handlers. As the first process of a container, the command gets only the signals that it handles.
void handle_signals();
/// Returns whether SIGTERM or SIGINT has arrived. The handler has then already told the daemons to stop.
[[nodiscard]] bool is_stop_requested();
/// Returns true once after each SIGHUP.
[[nodiscard]] bool take_reload_request();

/// Keeps each child running while it is wanted.
class Children {
 public:
  explicit Children(io::Root root) : root_(std::move(root)) {}
  ~Children() { stop_metrics(); }
  Children(const Children&) = delete;
  Children& operator=(const Children&) = delete;

  /// Starts the daemons, or stops them in order.
  void want_daemons(bool are_wanted);
  /// Sets the address of relevo-metrics, or `off`.
  void want_metrics(const std::string& address);
  /// Reaps the children and the orphans of a container, and starts what is missing. Returns false when the daemons
  /// have stopped for good.
  [[nodiscard]] bool poll();

  [[nodiscard]] bool are_daemons_wanted() const { return are_wanted_; }
  [[nodiscard]] bool has_daemons() const;
  [[nodiscard]] bool has_started_daemons() const { return has_started_; }

 private:
  using Clock = std::chrono::steady_clock;

  void keep_supervisor();
  void stop_metrics();

  io::Root root_;
  bool are_wanted_ = false, has_started_ = false, must_stop_ = false;
  std::string metrics_address_ = "off";
  pid_t metrics_pid_ = 0;
  Clock::time_point supervisor_due_, metrics_due_;
};

}  // namespace relevo::cli::run
