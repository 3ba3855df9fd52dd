// An asynchronous sd-bus client for systemd's service manager: unit properties, jobs, reloads and signals.
//
// It uses systemd's private socket, as systemctl does for root. That socket needs no D-Bus daemon, stays available
// during shutdown, and delivers all signals without a subscription.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "common/systemd/types.hpp"

namespace relevo::systemd {

/// Returns whether systemd is the init system of this host.
[[nodiscard]] bool is_running();

/// Connects at the first call, and again at the first call after a disconnect. No call blocks or times out.
///
/// Each callback runs once on the loop, never from inside the call, and never after the client is destroyed.
class Client {
 public:
  template <class T>
  using Callback = std::function<void(tl::expected<T, CallError>)>;

  struct Signals {
    /// A job has ended. `result` is done, canceled, timeout, failed, dependency, skipped, ...
    std::function<void(const std::string& job, const std::string& result)> on_job_removed;
    /// Properties of the unit with this primary name have changed.
    std::function<void(const std::string& unit)> on_unit_changed;
    /// The connection was lost, as it is at `systemctl daemon-reexec`. Signals are missed until the next call.
    std::function<void()> on_disconnected;
    /// A signal has carried the ActiveState of a unit. The state may be the same as before.
    std::function<void(const std::string& unit, const std::string& active_state)> on_active_state{};
  };

  Client(io::Loop& loop, Signals signals);
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// Reads the state of a unit. systemd loads the unit if necessary.
  void query(const std::string& unit, Callback<UnitState> done);
  /// Clears the unit's failed state and start rate limit.
  void reset_failed(const std::string& unit);
  /// Clears the unit's failed state and start rate limit, and queues a start job. `done` gets the job's object path.
  void start(const std::string& unit, Callback<std::string> done);
  /// Queues a stop job. `done` gets the job's object path.
  void stop(const std::string& unit, Callback<std::string> done);
  /// Does what stop() does. If the host is shutting down, the job also no longer waits for the jobs of other units.
  void stop_unordered_at_shutdown(const std::string& unit, Callback<std::string> done);
  /// Sends SIGKILL to the main process of a service, or to all its processes.
  void kill(const std::string& unit, bool is_main_only);
  /// Runs `systemctl daemon-reload`. All requests that arrive during one reload share the next one.
  void reload(Callback<void> done);

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace relevo::systemd
