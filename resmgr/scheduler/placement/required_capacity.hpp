// Computes the capacity that a resource needs on its node. With placement-strategy=default, it needs none.
#pragma once

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// Returns the utilization of the enabled primitives in a resource.
[[nodiscard]] Utilization capacity_without_dependents(const PlacementContext& ctx, ResourceIndex resource);

/// Returns the utilization of a resource plus that of the unplaced dependents that must share its node.
[[nodiscard]] Utilization capacity_with_dependents(const PlacementContext& ctx, ResourceIndex resource);

}  // namespace relevo::scheduler
