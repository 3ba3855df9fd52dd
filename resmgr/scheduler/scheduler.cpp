// The stages, one after the other. This is the page to read first.
#include "resmgr/scheduler/scheduler.hpp"

#include "resmgr/scheduler/actions/limits.hpp"
#include "resmgr/scheduler/ordering/build_plan.hpp"

namespace relevo::scheduler {

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  return plan(read_cluster_state(document, now, options.utc_offset), options);  // what the document says
}

Plan plan(const ClusterState& facts, const PlanOptions& options) {
  const PlacementResult places = place_resources(facts);                         // where everything goes
  const InstanceDiffs needs = diff_instances(facts, places, options.is_saved);  // how each instance differs from that
  Rules rules = make_rules(facts, places, needs);                   // what ties them together
  const auto courses = evaluate_within_limits(facts, places, needs, rules);  // what has to happen, and what cannot
  const SchedulingContext decided{facts, places, needs, rules, courses, options};
  return make_plan(decided, build_actions(decided));  // the steps, and who waits for whom
}

}  // namespace relevo::scheduler
