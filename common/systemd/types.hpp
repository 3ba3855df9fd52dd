// The values that the systemd client exchanges with its users. Pure code may include this file.
// Source: org.freedesktop.systemd1(5).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/message/message.hpp"

namespace relevo::systemd {

/// The properties of a unit that Relevo reads. A property that the unit's type lacks keeps its default.
struct UnitState {
  std::string id;                ///< the unit's primary name, also if an alias was requested
  std::string load_state;        ///< loaded, not-found, masked, bad-setting, error
  std::string active_state;      ///< active, reloading, refreshing, activating, deactivating, inactive, failed
  std::string sub_state;         ///< depends on the unit type: running, exited, auto-restart, listening, ...
  std::string unit_file_state;   ///< enabled, disabled, static, ...
  std::string result;            ///< success, or why the unit failed: exit-code, signal, timeout, ...
  std::string type;              ///< Type= of a service
  std::string restart;           ///< Restart= of a service
  std::string invocation_id;     ///< raw bytes that change each time the unit starts
  std::int32_t exit_status = 0;  ///< exit code or signal number of a service's main process
  bool has_job = false;          ///< a job is queued or running
  std::vector<std::string> before, after, consists_of, drop_in_paths;
  std::string kill_mode, control_group;
  bool has_processes = false;  ///< the service is inactive or failed, but its control group is not empty
  bool refuses_manual_start = false, refuses_manual_stop = false;
  bool remains_after_exit = false;
  bool sends_sigkill = true;        ///< SendSIGKILL=
  bool has_own_conditions = false;  ///< it has ExecCondition=, or a condition other than the cluster's start guard
  bool meets_conditions = false;    ///< at the last start attempt
  std::uint64_t start_attempt = 0;  ///< the monotonic time of that attempt, or 0
};

/// Why a call to systemd failed.
struct CallError {
  enum class Kind : std::uint8_t {
    disconnected,  ///< the call may or may not have taken effect, and it can be repeated
    no_such_unit,  ///< the unit does not exist, is masked, or has an invalid name
    refused,
  };
  Kind kind = Kind::refused;
  UserMessage message;
};

}  // namespace relevo::systemd
