// Selects the instances to promote.
#pragma once

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// Gives the promoted role to the best instances of a clone or bundle. Its instances must have been placed.
void promote_instances(const PlacementContext& ctx, ResourceIndex clone);

}  // namespace relevo::scheduler
