// Runs the stages of the scheduler in order. docs/internals/scheduling.md describes each stage.
#include "resmgr/scheduler/scheduler.hpp"

#include "resmgr/scheduler/actions/limits.hpp"
#include "resmgr/scheduler/holds/holds.hpp"
#include "resmgr/scheduler/ordering/build_plan.hpp"

namespace relevo::scheduler {

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  return plan(document, read_cluster_state(document, now, options.utc_offset), options);
}

Plan plan(const cib::Document& document, const ClusterState& cluster, const PlanOptions& options) {
  const PlacementResult placement = place_resources(cluster);
  const InstanceDiffs diffs = diff_instances(cluster, placement, options);
  Rules rules = make_rules(cluster, placement, diffs);
  const auto changes = evaluate_within_limits(cluster, placement, diffs, rules);
  const SchedulingContext context{cluster, placement, diffs, rules, changes, options};
  Plan result = make_plan(context, build_actions(context));
  apply_holds(document, cluster.now, options, result);
  return result;
}

}  // namespace relevo::scheduler
