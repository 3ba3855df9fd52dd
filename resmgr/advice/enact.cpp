// Simulates the actions of a plan one at a time, in the plan's order.
#include "resmgr/advice/enact.hpp"

#include <map>

#include <fmt/format.h>

#include "resmgr/advice/record.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::advice {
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
class Paper {
 public:
  Paper(cib::Document& document, const Plan& plan, WallTime now, const EnactOptions& options)
      : plan_(plan), options_(options), now_(now), record_(document.root(), now) {}

  /// Simulates one action. Returns the exit code if a result was injected for it, and nothing otherwise.
  std::optional<int> perform(const Action& action) {
    switch (action.task) {
      case Task::milestone:
      case Task::notify:
        return {};
      case Task::cancel:
        record_.cancel(node(action), resource(action).name, "monitor", action.interval);
        return {};
      case Task::forget:
        record_.forget(node(action), resource(action).name);
        return {};
      case Task::clear_failures:
        record_.clear_failures(node(action), resource(action).name);
        return {};
      case Task::fence:
        // A guest node is fenced by restarting its container, so it loses its history but keeps its state.
        if (action.because.why == scheduler::Why::guest_unclean)
          record_.forget_all(node(action));
        else
          record_.set_down(node(action));
        if (options_.nodes_leave) record_.node_state(node(action)).attribute("node_fenced").set_value("1");
        return {};
      case Task::unfence:
        record_.set_transient(node(action), "#node-unfenced", std::to_string(now_.seconds));
        return {};
      case Task::shutdown:
        if (options_.nodes_leave) record_.set_down(node(action));
        return {};
      default:
        return operate(action);
    }
  }

 private:
  [[nodiscard]] const std::string& node(const Action& action) const { return plan_.nodes[action.node].name; }
  [[nodiscard]] const scheduler::PlannedResource& resource(const Action& action) const {
    return plan_.resources[action.resource];
  }

  [[nodiscard]] const Pretence* pretence_for(const Action& action) const {
    const auto& rsc = resource(action);
    for (const auto& pretence : options_.pretences)
      if ((pretence.resource == rsc.name || pretence.resource == rsc.instance) && pretence.node == node(action) &&
          pretence.operation == scheduler::operation_name(action.task) && pretence.interval == action.interval)
        return &pretence;
    return nullptr;
  }

  std::optional<int> operate(const Action& action) {
    const auto& rsc = resource(action);
    // A reload is recorded as a start with the new parameters.
    const auto operation =
        action.task == Task::reload ? std::string_view("start") : scheduler::operation_name(action.task);
    OperationResult result{rsc.name, rsc.standard, rsc.provider, rsc.type, std::string(operation), action.interval};
    result.rc = result.expected = action.expected_rc;
    result.digest = digest_of(plan_, action);
    if (action.peer != scheduler::no_entry) {
      const bool leaves = action.task == Task::migrate_to;
      result.migrate_source = plan_.nodes[leaves ? action.node : action.peer].name;
      result.migrate_target = plan_.nodes[leaves ? action.peer : action.node].name;
    }
    const auto* pretence = pretence_for(action);
    if (pretence != nullptr) {
      result.rc = pretence->rc;
      result.reason = "User-injected result";
    }
    record_.write(node(action), result);
    if (pretence == nullptr) return {};
    if (result.rc != result.expected && action.task != Task::probe)
      record_.count_failure(node(action), rsc.name, fmt::format("{}_{}", operation, action.interval.count()));
    return result.rc;
  }

  const Plan& plan_;
  const EnactOptions& options_;
  WallTime now_;
  StatusRecord record_;
};

}  // namespace

Enacted enact(cib::Document& document, const Plan& plan, WallTime now, const EnactOptions& options) {
  Enacted result;
  Paper paper(document, plan, now, options);
  for (scheduler::ActionId id = 0; id < plan.actions.size(); ++id) {
    const auto& action = plan.actions[id];
    if (!action.runnable) continue;
    result.done.push_back(id);
    result.failed = paper.perform(action);
    if (result.failed) break;
  }
  return result;
}

}  // namespace relevo::advice
