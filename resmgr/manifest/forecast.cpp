// Simulates the transitions of an apply, and adds up the durations along the dependencies of their actions.
#include "resmgr/manifest/forecast.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/stop_step.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::manifest {
namespace {

using scheduler::Task;

/// Assumes that each action begins as soon as those that it waits for have ended.
class Timeline {
 public:
  Timeline(const cib::Document& document, Forecast& result) : result_(result) {
    for (const auto& entry : subtree(document.section("status"))) {
      if (!has_tag(entry, {"lrm_rsc_op"})) continue;
      const std::chrono::milliseconds time(entry.attribute("exec-time").as_uint());
      for (const auto* operation : {entry.attribute("operation").value(), ""}) {
        auto& slowest = durations_[{entry.parent().attribute("id").value(), operation}];
        slowest = std::max(slowest, time);
      }
    }
  }

  void add(const forecast::SimulatedTransition& transition) {
    const auto& plan = transition.plan;
    const auto start = end_;
    std::vector<Downtime> ends(plan.actions.size());
    for (const auto id : transition.executed) {
      const auto& action = plan.actions[id];
      auto time = start;
      for (const auto earlier : action.after) time = later(time, ends[earlier]);
      if (action.task == Task::fence) result_.is_disruptive = true;
      const bool runs_agent = action.resource != scheduler::no_entry && action.task <= Task::reload;
      ends[id] = runs_agent ? add_operation(action, plan.resources[action.resource], time) : time;
      end_ = later(end_, ends[id]);
    }
  }

 private:
  static Downtime later(const Downtime& a, const Downtime& b) {
    return {std::max(a.expected, b.expected), std::max(a.longest, b.longest)};
  }

  /// Returns the time at which the operation ends.
  Downtime add_operation(const scheduler::Action& action, const scheduler::PlannedResource& resource,
                         const Downtime& begin) {
    // A running resource often has no recorded stop. Its slowest other operation is then the estimate.
    const auto known = durations_.find({resource.name, std::string(scheduler::operation_name(action.task))});
    const auto duration = known != durations_.end() ? known->second : durations_[{resource.name, ""}];
    const Downtime end{begin.expected + duration, begin.longest + action.timeout};
    if (action.task == Task::stop || action.task == Task::demote) {
      result_.is_disruptive = true;
      stops_.emplace(resource.instance, begin);
    }
    if (const auto stop = stops_.find(resource.instance);
        stop != stops_.end() && (action.task == Task::start || action.task == Task::promote))
      result_.downtimes[resource.instance] = {end.expected - stop->second.expected, end.longest - stop->second.longest};
    return end;
  }

  Forecast& result_;
  std::map<std::pair<std::string, std::string>, std::chrono::milliseconds> durations_;  ///< by resource and operation
  std::map<std::string, Downtime> stops_;
  Downtime end_;
};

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
  Timeline timeline(current, result);
  result.applied = plan.document.clone();
  if (!resources_to_stop(current, plan, now).empty()) {
    auto disabled = with_disabled(current, plan.removed_resources);
    if (!disabled) return pass(disabled.error());
    auto stopped = forecast::predict(*disabled, conditions);
    if (!stopped) return pass(stopped.error());
    if (const auto active = resources_to_stop(stopped->document, plan, now); !active.empty())
      return fail(ErrorKind::invalid, msg::manifest::cannot_stop(join(active, ", ")));
    for (const auto& transition : stopped->transitions) timeline.add(transition);
    result.applied.root().remove_child("status");
    result.applied.root().append_copy(stopped->document.section("status"));
    result.disabled = std::move(*disabled);
    result.stopped = std::move(stopped->document);
  }
  const auto simulated = forecast::predict(result.applied, conditions);
  if (!simulated) return pass(simulated.error());
  for (const auto& transition : simulated->transitions) timeline.add(transition);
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
