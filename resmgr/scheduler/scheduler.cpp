// The stages, one after the other. This is the page to read first.
#include "resmgr/scheduler/scheduler.hpp"

#include "resmgr/scheduler/limits.hpp"
#include "resmgr/scheduler/plan_make.hpp"

namespace relevo::scheduler {

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  return plan(read_facts(document, now, options.utc_offset), options);  // what the document says
}

Plan plan(const Facts& facts, const PlanOptions& options) {
  const Places places = find_places(facts);                         // where everything goes
  const Needs needs = find_needs(facts, places, options.is_saved);  // how each instance differs from that
  Rules rules = make_rules(facts, places, needs);                   // what ties them together
  const auto courses = settle_within_limits(facts, places, needs, rules);  // what has to happen, and what cannot
  const Decided decided{facts, places, needs, rules, courses, options};
  return make_plan(decided, make_steps(decided));  // the steps, and who waits for whom
}

}  // namespace relevo::scheduler
