// The last check before actions are created: no start or promotion may exceed a limit.
//
// Placement assumes that every instance reaches its assigned node and role. That is false for an instance that is
// blocked or unmanaged, or that cannot stop because something depends on it. Such an instance stays where it may be
// active and still counts against every limit there.
#pragma once

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

/// Settles the rules, and blocks each start and promotion that would conflict with what stays in place. The limits are
/// clone-max, clone-node-max, promoted-max, promoted-node-max, node capacity and mandatory colocations.
/// Records the blocked states and their reasons in `rules`.
[[nodiscard]] Table<StateIndex, StateChange> evaluate_within_limits(const ClusterState& cluster,
                                                                    const PlacementResult& placement,
                                                                    const InstanceDiffs& diffs, Rules& rules);

}  // namespace relevo::scheduler
