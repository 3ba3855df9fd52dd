// Judges whether a node would serve any client if it were the only one left (rule P16 in docs/internals/safety.md).
#pragma once

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::takeover {

/// Returns whether the node runs a service and may keep it, or could start one with all that it needs.
///
/// Standby, a ban, too many failures and a failed takeover check each prevent a start. A clone that runs on every node,
/// such as a gateway check, counts only in a cluster without other resources.
[[nodiscard]] bool can_serve(const scheduler::ClusterState& cluster, scheduler::NodeIndex node);

}  // namespace relevo::takeover
