// The warnings about commands that have set a standby, a ban, a target role or maintenance mode and have not finished.
#pragma once

#include <vector>

#include "resmgr/client/client.hpp"
#include "resmgr/temporary/owners.hpp"

namespace relevo::status {

/// Returns those warnings, and the progress of a cluster update. Each warning names at most one command that changes
/// anything. `holdings` must be those of the document.
[[nodiscard]] std::vector<UserMessage> unfinished_commands(const cib::Document& document,
                                                           const resmgr::Snapshot& snapshot,
                                                           const std::vector<temporary::Holding>& holdings,
                                                           WallTime now);

}  // namespace relevo::status
