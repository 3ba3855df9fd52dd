// Sorts the top-level resources into the order in which they are placed.
#pragma once

#include <vector>

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// Returns the top-level resources in placement order. PlacementQueue then moves primaries ahead of their dependents.
[[nodiscard]] std::vector<ResourceIndex> placement_order(const PlacementContext& ctx);

}  // namespace relevo::scheduler
