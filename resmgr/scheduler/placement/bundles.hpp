// Places the replicas of a bundle.
#pragma once

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// Places the containers like a unique clone. The IP address, the connection and the bundled primitive of each replica
/// follow its container.
void place_bundle(const PlacementContext& ctx, ResourceIndex bundle);

}  // namespace relevo::scheduler
