// Delays the restarts and moves that a probe can make unnecessary.
#pragma once

#include <functional>
#include <vector>

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

using ActionsOfState = std::function<std::vector<ActionId>(StateIndex)>;

/// Makes the stops, demotes and migrations of healthy instances wait for the probes that can make them unnecessary.
///
/// A running resource without a history counts as stopped until its probe ends. The result of the probe aborts the
/// plan, which must not have disturbed anything by then. The graph must already have all other dependencies.
/// `probes_of` returns the probes that could find a state to hold, and `ends_of` returns the actions that end a state.
void order_restarts_after_probes(const SchedulingContext& ctx, ActionGraph& graph, const ActionsOfState& probes_of,
                                 const ActionsOfState& ends_of);

}  // namespace relevo::scheduler
