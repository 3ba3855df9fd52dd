// Records in each start action why the scheduler chose its node, so that the event history can report it later.
#pragma once

#include "resmgr/planner/plan.hpp"
#include "resmgr/scheduler/facts.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::planner {

/// Sets Action::choice for the starts in `plan`. `plan` must have the actions of `decided` in the same order.
void tell_choices(const scheduler::Facts& facts, const scheduler::Plan& decided, Plan& plan);

}  // namespace relevo::planner
