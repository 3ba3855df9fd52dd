// Keeps unfencing from giving storage access to a second copy of a resource.
#pragma once

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

/// Makes the unfencing of a node wait until its resources are within their limits again.
///
/// Storage fencing leaves a node's resources running, and the cluster may have started them elsewhere since. If this
/// plan cannot stop or demote the surplus copies, as in maintenance mode, the unfencing is blocked.
void order_before_unfencing(const SchedulingContext& ctx, ActionGraph& graph);

}  // namespace relevo::scheduler
