// Records in each start action why the scheduler chose its node, so that the event history can report it later.
#pragma once

#include "resmgr/planner/plan.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::planner {

/// Sets Action::placement_reason for the starts in `plan`. `plan` must have the actions of `scheduled` in the same
/// order.
void record_placement_reasons(const scheduler::ClusterState& cluster, const scheduler::Plan& scheduled, Plan& plan);

}  // namespace relevo::planner
