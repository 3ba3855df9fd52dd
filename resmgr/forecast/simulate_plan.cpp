// Simulates the actions of a plan one at a time, in the plan's order.
#include "resmgr/forecast/simulate_plan.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::forecast {
namespace {

using scheduler::Action;
using scheduler::Plan;
using scheduler::Task;

std::string digest_of(const Plan& plan, const Action& action) {
  std::map<std::string, std::string> parameters;
  for (auto& [name, value] : scheduler::attributes_of(plan, action))
    if (!name.starts_with("CRM_meta_") && name != "crm_feature_set") parameters.emplace(name, value);
  return model::operation_digest(parameters, action.interval, action.timeout);
}

/// Writes the effect of each action into the status section.
class ActionSimulator {
 public:
  ActionSimulator(cib::Document& document, const Plan& plan, WallTime now, const SimulationOptions& options)
      : plan_(plan), options_(options), now_(now), writer_(document.root(), now) {}

  /// Simulates one action. Returns the exit code if a result was injected for it, and nothing otherwise.
  std::optional<int> perform(scheduler::ActionId id) {
    const auto& action = plan_.actions[id];
    switch (action.task) {
      case Task::milestone:
      case Task::notify:
        return {};
      case Task::cancel:
        writer_.cancel(node(action), resource(action).name, "monitor", action.interval);
        return {};
      case Task::forget:
        writer_.delete_history(node(action), resource(action).name);
        return {};
      case Task::clear_failures:
        writer_.clear_failures(node(action), resource(action).name);
        return {};
      case Task::fence:
        // A guest node is fenced by restarting its container, so it loses its history but keeps its state.
        if (action.because.why == scheduler::Why::guest_unclean)
          writer_.delete_node_history(node(action));
        else
          writer_.set_down(node(action));
        if (options_.mark_nodes_down) writer_.node_state(node(action)).attribute("node_fenced").set_value("1");
        return {};
      case Task::unfence:
        writer_.set_transient(node(action), model::unfenced_attribute, std::to_string(now_.seconds));
        return {};
      case Task::shutdown:
        if (options_.mark_nodes_down) writer_.set_stopped(node(action));
        return {};
      default:
        return simulate_operation(id);
    }
  }

 private:
  [[nodiscard]] const std::string& node(const Action& action) const { return plan_.nodes[action.node].name; }
  [[nodiscard]] const scheduler::PlannedResource& resource(const Action& action) const {
    return plan_.resources[action.resource];
  }

  [[nodiscard]] const InjectedResult* injected_result_for(const Action& action) const {
    const auto& rsc = resource(action);
    for (const auto& injected : options_.injected_results)
      if ((injected.resource == rsc.name || injected.resource == rsc.instance) && injected.node == node(action) &&
          injected.operation == scheduler::operation_name(action.task) && injected.interval == action.interval)
        return &injected;
    return nullptr;
  }

  std::optional<int> simulate_operation(scheduler::ActionId id) {
    const auto& action = plan_.actions[id];
    const auto& rsc = resource(action);
    // A reload is recorded as a start with the new parameters.
    const auto operation =
        action.task == Task::reload ? std::string_view("start") : scheduler::operation_name(action.task);
    OperationResult result{rsc.name, rsc.standard, rsc.provider, rsc.type, std::string(operation), action.interval};
    result.rc = result.expected = action.expected_rc;
    result.digest = digest_of(plan_, action);
    if (action.peer != scheduler::no_entry) {
      const bool is_source = action.task == Task::migrate_to;
      result.migrate_source = plan_.nodes[is_source ? action.node : action.peer].name;
      result.migrate_target = plan_.nodes[is_source ? action.peer : action.node].name;
    }
    const auto* injected = injected_result_for(action);
    if (injected != nullptr) {
      result.rc = injected->rc;
      result.reason = "User-injected result";
    }
    if (const auto failure = options_.fail_counts.find(id); failure != options_.fail_counts.end()) {
      result.rc = model::ocf_error;
      writer_.count_failure(node(action), rsc.name, fmt::format("{}_0", operation), failure->second);
    }
    writer_.write(node(action), result);
    if (injected == nullptr) return {};
    if (result.rc != result.expected && action.task != Task::probe)
      writer_.count_failure(node(action), rsc.name, fmt::format("{}_{}", operation, action.interval.count()));
    return result.rc;
  }

  const Plan& plan_;
  const SimulationOptions& options_;
  WallTime now_;
  StatusWriter writer_;
};

}  // namespace

std::vector<scheduler::ActionId> actions_to_execute(const Plan& plan, const SimulationOptions& options) {
  std::vector<scheduler::ActionId> ids;
  std::vector<bool> holds_up(plan.actions.size());
  for (scheduler::ActionId id = 0; id < plan.actions.size(); ++id) {
    const auto& action = plan.actions[id];
    if (!action.runnable) continue;
    const bool is_skipped =
        options.skipped.contains(id) ||
        std::ranges::any_of(action.after, [&](scheduler::ActionId first) { return holds_up[first]; });
    holds_up[id] = is_skipped || options.fail_counts.contains(id);
    if (!is_skipped) ids.push_back(id);
  }
  return ids;
}

SimulatedPlan simulate_plan(cib::Document& document, const Plan& plan, WallTime now, const SimulationOptions& options) {
  SimulatedPlan result;
  ActionSimulator simulator(document, plan, now, options);
  for (const auto id : actions_to_execute(plan, options)) {
    result.executed.push_back(id);
    result.injected_rc = simulator.perform(id);
    if (result.injected_rc) break;
  }
  return result;
}

}  // namespace relevo::forecast
