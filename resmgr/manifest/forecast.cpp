// Simulates the transitions of an apply.
#include "resmgr/manifest/forecast.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/timeline.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/stop_step.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::manifest {
namespace {

using scheduler::Task;

bool is_disruptive(const forecast::Forecast& outcome) {
  for (const auto& [plan, executed] : outcome.transitions)
    for (const auto id : executed)
      if (const auto task = plan.actions[id].task; task == Task::stop || task == Task::demote || task == Task::fence)
        return true;
  return false;
}

Result<RunningResources> finally_running(const cib::Document& document, const forecast::Conditions& conditions) {
  const auto simulated = forecast::predict(document, conditions);
  if (!simulated) return pass(simulated.error());
  return running_resources(simulated->document, conditions.now);
}

std::vector<explain::Finding> verify_configuration(const cib::Document& document, LocalTime now) {
  const auto copy = document.clone();
  copy.root().remove_child("status");
  return explain::verify(xml::print(copy.root()), now);
}

}  // namespace

std::vector<UserMessage> all_warnings(const cib::Document& current, const ApplyPlan& plan, LocalTime now) {
  auto warnings = plan.warnings;
  // In safe mode, evaluating the configuration could crash this process too.
  if (plan.differences.empty() || cib::has_notice(current, cib::safe_mode_notice)) return warnings;
  IdSet known;
  for (const auto& finding : verify_configuration(current, now)) known.insert(finding.message.text());
  for (const auto& finding : verify_configuration(plan.document, now)) {
    const auto text = finding.message.text();
    const auto is_same = [&](const UserMessage& warning) { return warning.text().ends_with(text); };
    // A preview has not encrypted the new secrets yet.
    if (known.insert(text).second && !finding.message.is(msg::secret::value_missing) &&
        std::ranges::none_of(plan.warnings, is_same))
      warnings.push_back(model::without_embedded_secrets(finding.message));
  }
  return warnings;
}

Result<Forecast> forecast(const cib::Document& current, const ApplyPlan& plan, const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  Forecast result;
  const forecast::OperationTimes times(current);
  forecast::Timeline timeline(times);
  result.applied = plan.document.clone();
  if (!resources_to_stop(current, plan, now).empty()) {
    auto disabled = with_disabled(current, plan.removed_resources);
    if (!disabled) return pass(disabled.error());
    auto stopped = forecast::predict(*disabled, conditions);
    if (!stopped) return pass(stopped.error());
    if (const auto active = resources_to_stop(stopped->document, plan, now); !active.empty())
      return fail(ErrorKind::invalid, msg::manifest::cannot_stop(join(active, ", ")));
    timeline.add(*stopped);
    result.is_disruptive = is_disruptive(*stopped);
    result.applied.root().remove_child("status");
    result.applied.root().append_copy(stopped->document.section("status"));
    result.disabled = std::move(*disabled);
    result.stopped = std::move(stopped->document);
  }
  const auto simulated = forecast::predict(result.applied, conditions);
  if (!simulated) return pass(simulated.error());
  timeline.add(*simulated);
  result.is_disruptive |= is_disruptive(*simulated);
  for (const auto& [instance, one] : timeline.downtimes())
    result.downtimes[instance] = {one.expected, one.longest, one.is_measured};
  return result;
}

Result<RunningResources> expected_resources(const cib::Document& current, const ApplyPlan& plan,
                                            const forecast::Conditions& conditions) {
  auto expected = finally_running(plan.document, conditions);
  if (!expected) return expected;
  auto all_enabled = plan.document.clone();
  for (const auto& pair : subtree(all_enabled.configuration()))
    if (has_tag(pair, {"nvpair"}) && xml::attribute(pair, "name") == "target-role")
      xml::set_attribute(pair, "value", "Started");
  auto possible = finally_running(all_enabled, conditions);
  if (!possible) return possible;
  auto before = running_resources(current, conditions.now);
  IdSet changed;
  for (const auto& difference : plan.differences) changed.insert(difference.object);
  for (auto& [id, count] : expected->resources) {
    const bool is_affected = changed.contains(id) || !before.resources.contains(id) || before.resources[id].started > 0;
    if (count.started == 0 && possible->resources[id].started == 0 && is_affected) count.started = 1;
  }
  std::erase_if(expected->resources, [](const auto& entry) { return entry.second.started == 0; });
  return expected;
}

}  // namespace relevo::manifest
