// Converts the scheduler's plan to a planner::Plan.
#include "resmgr/planner/planner.hpp"

#include <utility>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::planner {
namespace {

Placement placement_of(const scheduler::Plan& plan, const scheduler::Placement& from) {
  const auto& resource = plan.resources[from.resource];
  Placement to;
  to.resource = resource.instance;
  to.parents = resource.inside;
  to.from = node_name(plan, from.from);
  to.to = node_name(plan, from.to);
  to.verdict = from.verdict;
  to.blocked = from.blocked;
  if (const auto* hold = scheduler::find_hold(plan, from)) to.hold = hold->kind;
  if (from.verdict != scheduler::Verdict::leave) {
    to.reason = scheduler::reason_message(plan, from);
    to.details = scheduler::details_message(plan, from);
  }
  return to;
}

}  // namespace

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  const auto cluster = scheduler::read_cluster_state(document, now, options.utc_offset);
  auto scheduled = scheduler::plan(document, cluster, options);
  Plan plan;
  for (const auto& placement : scheduled.placements) plan.placements.push_back(placement_of(scheduled, placement));
  plan.warnings = std::move(scheduled.warnings);
  plan.recheck_at = scheduled.recheck_at;
  return plan;
}

}  // namespace relevo::planner
