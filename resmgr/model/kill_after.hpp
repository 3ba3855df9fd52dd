// The meta attribute that shortens the stop of a service after a failed health check.
#pragma once

namespace relevo::model {

/// The time after which such a stop kills the members of a unit. unit_guard::kill_delay() has the conditions.
inline constexpr const char* kill_after_attribute = "relevo-kill-after";
/// The value that `relevo service add` writes.
inline constexpr const char* default_kill_after = "10s";

}  // namespace relevo::model
