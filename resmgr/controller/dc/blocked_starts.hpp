// Blocks starts and promotions that are unsafe for reasons which the scheduler does not know. A resource may still run
// on a node that has left, or other nodes may have started it while the DC was paused.
#pragma once

#include <string>

#include "resmgr/cib/document.hpp"
#include "resmgr/planner/plan.hpp"

namespace relevo::controller {

/// Marks one action as not runnable, and its resource as blocked for that reason.
void block_action(planner::Action& action, const UserMessage& why, planner::Plan& plan);
/// Blocks the start or promotion of a resource that an absent node's history still shows as active.
///
/// This applies to a node that left cleanly and to an absent node in maintenance mode. The scheduler assumes that
/// such a node runs nothing, so it would start a second instance. The hold lasts until the node returns, or until an
/// administrator confirms the stop by clearing its history. Each blocked action adds a warning to the plan.
void block_if_active_elsewhere(const cib::Document& cib, planner::Plan& plan);
/// Blocks all promotions, and all starts except those of anonymous clone instances. Stops remain runnable.
void block_starts(const UserMessage& why, planner::Plan& plan);

}  // namespace relevo::controller
