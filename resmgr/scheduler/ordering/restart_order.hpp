// Delays the restarts that a probe can make unnecessary.
#pragma once

#include <functional>
#include <vector>

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

using ActionsOfState = std::function<std::vector<ActionId>(StateIndex)>;

/// Makes each restart wait for the probes of the inactive resources that it depends on, directly or through others.
///
/// After a cleanup, a running resource counts as stopped until its probe ends. The plan therefore starts it and
/// restarts its dependents. The result of the probe aborts that plan, which must not have stopped anything by then.
/// `probes_of` returns the probes that could find a state to hold, and `ends_of` returns the actions that end a state.
void order_restarts_after_probes(const SchedulingContext& ctx, ActionGraph& graph, const ActionsOfState& probes_of,
                                 const ActionsOfState& ends_of);

}  // namespace relevo::scheduler
