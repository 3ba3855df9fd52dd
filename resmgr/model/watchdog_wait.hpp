// The transient attribute from which a forecast learns the duration of watchdog fencing.
#pragma once

namespace relevo::model {

/// How long the other nodes wait for the watchdog of this node, as in `5800ms`. Earlier releases do not publish it.
inline constexpr const char* watchdog_wait_attribute = "#watchdog-wait";

}  // namespace relevo::model
