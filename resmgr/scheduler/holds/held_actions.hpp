// The operations on a plan that all holds share.
#pragma once

#include <string>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Returns the name of the action's node, or an empty string if it has none.
[[nodiscard]] const std::string& node_of_action(const Plan& plan, const Action& action);

/// Returns whether the action would conflict with an instance that may be active on the node `other_node`.
///
/// Anonymous clone instances may run on many nodes, so only their promotion conflicts, and only with a promoted one.
[[nodiscard]] bool conflicts_with_instance(const Plan& plan, const Action& action, const std::string& other_node,
                                           bool other_is_promoted);

/// Marks the action as not runnable because of `hold`.
void hold_action(Plan& plan, Action& action, Hold hold);

/// Withholds a runnable start, promote or migrate_from, and marks its placement as blocked for the same reason.
void withhold_activation(Plan& plan, Action& action, const UserMessage& reason, const UserMessage& remedy = {});

}  // namespace relevo::scheduler
