// Places the resources that have one instance: top-level primitives and groups.
#pragma once

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// Places a top-level primitive.
void place_primitive(const PlacementContext& ctx, ResourceIndex primitive);

/// Places the members of a top-level group in order.
///
/// The first member chooses the node, and the others follow it. If a member cannot run there, it and all later members
/// get no node. With collocated=false, each member chooses for itself.
void place_group(const PlacementContext& ctx, ResourceIndex group);

}  // namespace relevo::scheduler
