// Runs the scheduler and returns its placements. The planner makes no decisions.
#pragma once

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/planner/plan.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::planner {

using scheduler::PlanOptions;

/// Returns the result of scheduler::plan() with names in place of table indexes.
Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options = {});

}  // namespace relevo::planner
