// Builds the first step, and checks that the confirmed plan still holds after it.
#include "resmgr/manifest/stop_step.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/running.hpp"

namespace relevo::manifest {

std::vector<std::string> resources_to_stop(const cib::Document& current, const ApplyPlan& plan, LocalTime now) {
  return active_or_enabled(current, plan.removed_resources, now);
}

bool has_same_differences(const std::vector<Difference>& a, const std::vector<Difference>& b) {
  return std::ranges::equal(a, b, {}, &Difference::message, &Difference::message);
}

Result<StopStep> StopStep::make(const cib::Document& base, const ApplyPlan& plan) {
  auto disabled = with_disabled(base, plan.removed_resources);
  if (!disabled) return pass(disabled.error());
  StopStep step;
  step.changes_ = changed_objects(base, *disabled);
  step.disabled_ = std::move(*disabled);
  step.base_epoch_ = base.version().epoch;
  step.resources_ = plan.removed_resources;
  step.differences_ = plan.differences;
  return step;
}

Result<cib::Document> StopStep::reverted(const cib::Document& current) const { return revert(current, changes_); }

Result<MainStep> StopStep::plan_main_step(const cib::Document& current, const Planner& planner, LocalTime now) const {
  const auto conflict = [] { return fail(ErrorKind::try_again, msg::manifest::concurrent_change()); };
  // Agents write attributes while they stop. Such a change does not abort the apply if the plan stays the same.
  const bool has_other_change = current.version().epoch > base_epoch_ + 1;
  // A node of an earlier release does not record which names an unknown agent writes.
  const bool is_by_attribute_tool = xml::attribute(current.root(), "update-client") == "crm_attribute";
  if (has_other_change && !is_by_attribute_tool && !has_same_configuration(disabled_, current)) return conflict();
  if (const auto left = active_or_enabled(current, resources_, now); !left.empty())
    return fail(ErrorKind::invalid, msg::manifest::cannot_stop(join(left, ", ")));
  auto base = reverted(current);
  if (!base) return conflict();
  auto plan = planner(*base);
  if (!plan) return pass(plan.error());
  if (!has_same_differences(plan->differences, differences_)) return conflict();
  return MainStep{std::move(*base), std::move(*plan), has_other_change};
}

}  // namespace relevo::manifest
