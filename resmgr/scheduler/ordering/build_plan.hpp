// Turns the actions and their dependencies into a Plan.
#pragma once

#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Sorts the actions, breaks dependency cycles, fills in the agent parameters, and summarizes each instance's outcome.
[[nodiscard]] Plan make_plan(const SchedulingContext& ctx, ActionGraph graph);

}  // namespace relevo::scheduler
