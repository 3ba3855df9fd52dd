// Controls the daemons through the built-in supervisor (supervisor.hpp), for hosts without systemd.
#pragma once

#include <array>
#include <utility>

#include "cli/supervisor/service_manager.hpp"

namespace relevo::cli::supervisor {

/// Starts and signals the supervisor process, and reads its state file. Commands use ServiceManager::select().
class BuiltinManager final : public ServiceManager {
 public:
  /// `supervisor_pid` is the supervisor that was running when this manager was selected, or 0.
  explicit BuiltinManager(io::Root root, pid_t supervisor_pid = 0)
      : root_(std::move(root)), supervisor_pid_(supervisor_pid) {}

  [[nodiscard]] Status check_not_running() const override;
  [[nodiscard]] Status start() override;
  [[nodiscard]] Status check_start_progress() const override;
  [[nodiscard]] std::chrono::milliseconds poll_interval() const override;
  void cancel_start() override;
  [[nodiscard]] Status stop(const StopWaiter& wait) override;
  [[nodiscard]] Status stop_resmgr(const StopWaiter& wait) override;
  [[nodiscard]] Status set_enabled(bool enabled) override;
  [[nodiscard]] bool is_enabled() const override;
  [[nodiscard]] Running processes() const override;
  [[nodiscard]] std::string status_text(const Running& running) const override;
  [[nodiscard]] UserMessage unsupervised_warning(const Running& running) const override;
  [[nodiscard]] UserMessage not_responding_warning(std::size_t daemon) const override;

 private:
  io::Root root_;
  pid_t supervisor_pid_;
  /// The size of each daemon's log before start(). An error quotes only the lines that were written later.
  std::array<std::size_t, daemon_names.size()> log_sizes_{};
};

}  // namespace relevo::cli::supervisor
