// The last stage of the scheduler. It blocks the planned actions that cannot or must not be executed now.
// It never changes a placement, and never adds or removes an action.
#pragma once

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::scheduler {

/// Applies `options.holds` and the holds that follow from the CIB. Does nothing if `options.holds` is empty.
///
/// Each held action, each action that depends on one, and each affected placement gets an entry in Plan::holds.
/// A hold that needs an administrator also adds a warning.
void apply_holds(const cib::Document& document, WallTime now, const PlanOptions& options, Plan& plan);

}  // namespace relevo::scheduler
