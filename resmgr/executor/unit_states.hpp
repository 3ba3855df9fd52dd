// Classifies the state of a systemd unit. Source: org.freedesktop.systemd1(5).
#pragma once

#include <cstdint>
#include <string>

#include "common/systemd/types.hpp"

namespace relevo::executor {

inline bool is_up(const systemd::UnitState& unit) {
  return unit.active_state == "active" || unit.active_state == "reloading" || unit.active_state == "refreshing";
}

inline bool awaits_restart(const systemd::UnitState& unit) {
  return unit.sub_state.find("auto-restart") != std::string::npos;
}

/// A unit with a queued job is not down: an enabled unit that waits for its dependencies at boot is about to start.
inline bool is_down(const systemd::UnitState& unit) {
  return !unit.has_job && !awaits_restart(unit) &&
         (unit.active_state == "inactive" || unit.active_state == "failed" || unit.active_state == "maintenance");
}

/// Returns whether systemd is cleaning up after a service that has ended. A requested stop or restart has a job.
inline bool is_stopping_without_job(const systemd::UnitState& unit) {
  return unit.active_state == "deactivating" && !unit.has_job;
}

inline bool has_bad_result(const systemd::UnitState& unit) { return !unit.result.empty() && unit.result != "success"; }

/// Returns whether a stopped service still has processes that its stop should have ended. With SendSIGKILL=no, systemd
/// gives up on them. The other two kill modes leave processes on purpose, such as the sessions of an SSH server.
inline bool has_remaining_processes(const systemd::UnitState& unit) {
  return unit.has_processes && unit.kill_mode != "process" && unit.kill_mode != "none";
}

/// The processes of a unit that get SIGKILL.
enum class KillScope : std::uint8_t { none, main_process, all };

/// Returns which processes may be killed to shorten a stop. systemd would kill the same ones at its own timeout.
inline KillScope kill_scope(const systemd::UnitState& unit) {
  // ExecStopPost= is never interrupted, because it can be the command that removes a container.
  const bool is_stopping =
      unit.sub_state == "stop" || unit.sub_state == "stop-sigterm" || unit.sub_state == "final-sigterm";
  // A wrapper unit can start processes outside its control group. SIGKILL would miss them and interrupt ExecStop=.
  const bool is_wrapper = unit.type == "oneshot" || unit.remains_after_exit;
  if (!unit.id.ends_with(".service") || !is_stopping || is_wrapper || !unit.sends_sigkill || unit.kill_mode == "none")
    return KillScope::none;
  return unit.kill_mode == "process" ? KillScope::main_process : KillScope::all;
}

}  // namespace relevo::executor
