// The transient attribute from which a forecast learns the duration of watchdog fencing.
#pragma once

namespace relevo::model {

/// How long the other nodes wait for the watchdog of this node, as in `5800ms`. Earlier releases do not publish it.
inline constexpr const char* watchdog_wait_attribute = "#watchdog-wait";
/// The watchdog timeout of this node, as in `5s`. It is published with that wait, from release 0.5.0.
inline constexpr const char* watchdog_timeout_attribute = "#watchdog-timeout";

}  // namespace relevo::model
