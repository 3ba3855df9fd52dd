// Why each start is on its node, for whoever asks later. The scheduler has decided; here that gets a name that lasts.
#pragma once

#include "resmgr/planner/plan.hpp"
#include "resmgr/scheduler/facts.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::planner {

/// Sets Action::choice in `plan`, which has the actions of `decided` in their order.
void tell_choices(const scheduler::Facts& facts, const scheduler::Plan& decided, Plan& plan);

}  // namespace relevo::planner
