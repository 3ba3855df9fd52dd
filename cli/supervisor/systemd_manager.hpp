// Controls the daemons through their systemd units.
#pragma once

#include <utility>

#include "cli/supervisor/service_manager.hpp"

namespace relevo::cli::supervisor {

/// Runs systemctl and journalctl for the units of both daemons. Commands use ServiceManager::select().
class SystemdManager final : public ServiceManager {
 public:
  /// Returns whether systemd is running and the units are installed.
  [[nodiscard]] static bool is_available();

  explicit SystemdManager(io::Root root) : root_(std::move(root)) {}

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
};

}  // namespace relevo::cli::supervisor
