// Places the instances of clones. Bundles use the same functions for their containers.
#pragma once

#include <vector>

#include "resmgr/scheduler/placement/placement_context.hpp"

namespace relevo::scheduler {

/// The totals of a clone or bundle, by node.
struct CloneTotals {
  NodeScores with_dependents;     ///< These totals rank the nodes.
  NodeScores without_dependents;  ///< These totals apply if the others allow no further node.
};

/// Places the instances of a top-level clone, and selects those to promote.
void place_clone(const PlacementContext& ctx, ResourceIndex clone);

/// Places an anonymous clone. Its instances are interchangeable, so it chooses a set of nodes. An instance that is
/// active on a chosen node stays there, and the other chosen nodes get the remaining instances.
/// `primitives` are those of one instance, and there must be at least one.
void place_anonymous_instances(const PlacementContext& ctx, ResourceIndex clone,
                               const std::vector<ResourceIndex>& primitives, CloneTotals totals);

/// Places a globally unique clone or the containers of a bundle. It first decides how many instances each node gets,
/// and then which instances. An active instance stays on a node that gets one, unless it is banned there.
/// `primitives` are those of one instance, and there must be at least one.
void place_unique_instances(const PlacementContext& ctx, ResourceIndex clone,
                            const std::vector<ResourceIndex>& primitives, const CloneTotals& totals);

/// Records the scores of each instance of a placed clone in the score log. It changes no placement.
void log_instance_scores(const PlacementContext& ctx, ResourceIndex clone,
                         const std::vector<ResourceIndex>& primitives);

}  // namespace relevo::scheduler
