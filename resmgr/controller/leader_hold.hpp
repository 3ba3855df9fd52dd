// Starts that wait for a reason which the scheduler does not know: what a node still had running when it left by its
// own word, or what others may have started while this node stood still.
#pragma once

#include <string>

#include "resmgr/cib/document.hpp"
#include "resmgr/planner/plan.hpp"

namespace relevo::controller {

/// Marks one action as not runnable, and its resource as blocked for that reason.
void hold(planner::Action& action, const std::string& why, planner::Plan& plan);
/// Takes out of the plan what would start (or promote) elsewhere what such a node's record shows running there: until
/// the node is back, or somebody has its record cleaned and so vouches that it is down. Says so in the plan's warnings.
void hold_left_running(const cib::Document& cib, planner::Plan& plan);
/// The same for everything that runs once; stops go on.
void hold_starts(const std::string& why, planner::Plan& plan);

}  // namespace relevo::controller
