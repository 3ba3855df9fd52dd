// The last stage of the scheduler, which turns the actions and their dependencies into a Plan.
#pragma once

#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/steps.hpp"

namespace relevo::scheduler {

/// Sorts the actions, breaks dependency cycles, fills in the agent parameters, and summarizes each instance's outcome.
[[nodiscard]] Plan make_plan(const Decided& decided, Steps steps);

}  // namespace relevo::scheduler
