// The interface through which commands start, stop, enable and inspect the cluster daemons of this node.
// It hides whether systemd or the built-in supervisor runs them.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "cli/supervisor/running.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// The program that runs relevo-membershipd and relevo-resmgrd on this node.
class ServiceManager {
 public:
  /// Waits until `has_stopped` returns true. Returns false if the time limit expires first.
  using StopWaiter = std::function<bool(const std::function<bool()>& has_stopped)>;

  /// Returns the manager that is responsible for the daemons now.
  ///
  /// That is systemd if it runs, the units are installed, `root` is `/`, and no built-in supervisor is running.
  /// The result can therefore change after a stop.
  [[nodiscard]] static std::unique_ptr<ServiceManager> select(const io::Root& root);

  ServiceManager() = default;
  ServiceManager(const ServiceManager&) = delete;
  ServiceManager& operator=(const ServiceManager&) = delete;
  virtual ~ServiceManager() = default;

  /// Fails with `exists` if the daemons already run, or if some run that this manager cannot adopt.
  [[nodiscard]] virtual Status check_not_running() const = 0;
  /// Requests the start of both daemons. It does not wait until they are ready.
  [[nodiscard]] virtual Status start() = 0;
  /// Fails if waiting for the start is pointless, because a daemon keeps exiting. The error quotes the daemon's log.
  [[nodiscard]] virtual Status check_start_progress() const = 0;
  /// Returns how often a caller should call check_start_progress().
  [[nodiscard]] virtual std::chrono::milliseconds poll_interval() const = 0;
  /// Requests the stop of the daemons after a failed start. It does not wait.
  virtual void cancel_start() = 0;

  /// Stops both daemons, and calls `wait` to wait for their exit.
  /// Errors: not_connected if no daemon is running; permission; timeout.
  [[nodiscard]] virtual Status stop(const StopWaiter& wait) = 0;
  /// Stops only the resource manager, and calls `wait` to wait for its exit. Errors: permission; timeout.
  [[nodiscard]] virtual Status stop_resmgr(const StopWaiter& wait) = 0;

  /// Sets whether the daemons start at boot.
  [[nodiscard]] virtual Status set_enabled(bool enabled) = 0;
  /// Returns whether the daemons start at boot.
  [[nodiscard]] virtual bool is_enabled() const = 0;

  /// Returns the processes of the daemons, with their restart counts and last exit reasons.
  [[nodiscard]] virtual Running processes() const = 0;
  /// Returns the state of the manager itself for `relevo cluster status`. It is empty if the manager is not running.
  [[nodiscard]] virtual std::string status_text(const Running& running) const = 0;
  /// Returns a warning if daemons are running that nothing would restart. Otherwise the message is empty.
  [[nodiscard]] virtual UserMessage unsupervised_warning(const Running& running) const = 0;
  /// Returns the warning for a daemon that is running but does not respond. `daemon` is an index of `daemon_names`.
  [[nodiscard]] virtual UserMessage not_responding_warning(std::size_t daemon) const = 0;
};

}  // namespace relevo::cli::supervisor
