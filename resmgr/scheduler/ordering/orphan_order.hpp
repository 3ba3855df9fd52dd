// Orders the stops of resources that were deleted while they were running.
#pragma once

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

/// Stops the orphans of each node one after another, in the reverse order of their starts.
///
/// Their groups and order constraints were deleted with them. If they stopped at the same time, the unmount of a file
/// system would kill the service that is still writing to it.
void order_orphan_stops(const SchedulingContext& ctx, ActionGraph& graph);

}  // namespace relevo::scheduler
