// Applies the holds in a fixed order. An action keeps the reason of the first hold that blocks it.
#include "resmgr/scheduler/holds/holds.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/planner.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"
#include "resmgr/scheduler/holds/held_actions.hpp"
#include "resmgr/scheduler/holds/manual_copies.hpp"
#include "resmgr/scheduler/holds/start_backoff.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::scheduler {
namespace {

// ---- actions that cannot be executed

/// Blocks the actions that must be routed through a remote connection, because remote nodes are not supported.
void hold_remote_actions(Plan& plan) {
  for (Action& action : plan.actions)
    if (action.via != no_entry && action.via != action.node && action.task != Task::milestone)
      hold_action(plan, action, {HoldKind::cannot_run, msg::planner::remote_nodes_unsupported()});
}

/// Returns why a fence action cannot run now, if there is a reason. Unfencing (`on`) skips the check for a device.
std::optional<model::FencingBlocker> fencing_blocker(const cib::Document& document, const model::Holds& holds,
                                                     const Plan& plan, const Action& fence) {
  const std::string& target = node_of_action(plan, fence);
  if (const auto known = holds.fencing_blockers.find(target); known != holds.fencing_blockers.end())
    return known->second;
  const bool is_unfencing = std::ranges::any_of(attributes_of(plan, fence), [](const auto& attribute) {
    return attribute.first == "CRM_meta_stonith_action" && attribute.second == "on";
  });
  if (is_unfencing || fencer::can_fence(document, target)) return std::nullopt;
  return model::FencingBlocker{msg::planner::no_fence_device(), msg::planner::create_fence_device(target)};
}

/// Blocks a fence action during the guard time of its target, or if it has a blocker. A blocker also adds a warning.
void hold_fencing(const cib::Document& document, const model::Holds& holds, Plan& plan) {
  for (Action& action : plan.actions) {
    if (!uses_fence_device(action.task) || !action.runnable) continue;
    const std::string& target = node_of_action(plan, action);
    if (holds.guarded_nodes.contains(target)) {
      hold_action(plan, action, {HoldKind::cannot_run, msg::planner::node_may_return()});
    } else if (const auto blocker = fencing_blocker(document, holds, plan, action)) {
      if (action.task == Task::unfence) {
        // The advice is to confirm that the node is off, and this node is running.
        hold_action(plan, action, {HoldKind::cannot_run, blocker->why});
        plan.warnings.push_back(msg::planner::unfencing_blocked(target, blocker->why));
        continue;
      }
      hold_action(plan, action, {HoldKind::cannot_run, blocker->why, blocker->advice});
      plan.warnings.push_back(blocker->advice.empty()
                                  ? msg::planner::fencing_blocked(target, blocker->why)
                                  : msg::planner::fencing_blocked_with_advice(target, blocker->why, blocker->advice));
    }
  }
}

// ---- actions that are unsafe or premature

/// If a lost node may have dropped the DC first, withholds all promotions, and all starts except of anonymous clones.
void hold_after_pause(const model::Holds& holds, Plan& plan) {
  if (holds.lost_during_pause.empty()) return;
  // Every resource is treated as if it were active and promoted on an unknown node.
  const std::string unknown_node;
  for (Action& action : plan.actions)
    if (conflicts_with_instance(plan, action, unknown_node, true))
      withhold_activation(plan, action, msg::controller::blocked_by_pause(holds.lost_during_pause));
}

/// Withholds the starts and promotions on a node that is being fenced, and those that the nodes have just refused.
void hold_unsafe_activations(const model::Holds& holds, Plan& plan) {
  for (Action& action : plan.actions) {
    if (!activates(action.task) || !action.runnable) continue;
    const std::string& node = node_of_action(plan, action);
    if (holds.nodes_being_fenced.contains(node))
      withhold_activation(plan, action, msg::controller::blocked_by_fence(node));
    else if (holds.refused_resources.contains(plan.resources[action.resource].name))
      withhold_activation(plan, action, msg::controller::blocked_by_other_instance());
  }
}

/// Withholds the starts and promotions on a node that cannot arm its watchdog, and the live migrations to it.
void hold_unarmed_nodes(const cib::Document& document, Plan& plan) {
  for (const auto& node : cib::node_watchdogs(document)) {
    const auto blocker = node.start_blocker();
    if (blocker.empty()) continue;
    std::set<std::uint32_t> arriving;
    for (Action& action : plan.actions) {
      if (!action.runnable || !activates(action.task) || node_of_action(plan, action) != node.node) continue;
      withhold_activation(plan, action, blocker);
      arriving.insert(action.resource);
    }
    for (Action& action : plan.actions)
      if (action.runnable && action.task == Task::migrate_to && arriving.contains(action.resource))
        hold_action(plan, action, {HoldKind::withheld, blocker});
  }
}

/// Withholds the recurring operations and the demote of a resource whose stop is pending on the same node.
///
/// Such an action would run after the stop, and fail. The result of the stop would also replace its pending entry in
/// the history. That result causes another plan.
void hold_behind_pending_stops(const cib::Document& document, Plan& plan) {
  std::set<std::pair<std::string_view, std::string_view>> stopping;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto resource : op_history::NodeHistory(state).resources())
      for (const auto entry : resource.entries())
        if (entry.task() == "stop" && entry.status() == model::OpStatus::pending)
          stopping.emplace(xml::attribute_or(state, "uname"), resource.id());
  if (stopping.empty()) return;
  for (Action& action : plan.actions) {
    const bool is_recurring = action.task == Task::monitor && action.interval.count() > 0;
    if (!action.runnable || (!is_recurring && action.task != Task::demote)) continue;
    const std::string &node = node_of_action(plan, action), &resource = plan.resources[action.resource].name;
    if (stopping.contains({node, resource}))
      hold_action(plan, action, {HoldKind::withheld, msg::planner::stop_pending(resource, node)});
  }
}

// ---- consequences

UserMessage held_action_name(const Plan& plan, const Action& action) {
  const std::string& node = node_of_action(plan, action);
  if (uses_fence_device(action.task)) return msg::planner::fence_action(node);
  const std::string_view operation = operation_name(action.task);
  if (action.resource == no_entry)
    return node.empty() ? verbatim(operation) : msg::planner::node_action(operation, node);
  const std::string& resource = plan.resources[action.resource].name;
  return node.empty() ? msg::planner::resource_action(operation, resource)
                      : msg::planner::resource_action_on_node(operation, resource, node);
}

/// Blocks each action that depends on a held action. The actions are sorted, so one pass is enough.
void hold_dependents(HoldKind kind, Plan& plan) {
  for (Action& action : plan.actions) {
    if (!action.runnable) continue;
    const auto first = std::ranges::find_if(action.after, [&](ActionId id) { return !plan.actions[id].runnable; });
    if (first == action.after.end()) continue;
    const Action& prerequisite = plan.actions[*first];
    const Hold* cause = find_hold(plan, prerequisite);
    if (cause != nullptr && cause->kind == HoldKind::waiting) {
      // All dependents of a withheld action name that action, and not the chain that leads to it.
      action.runnable = false;
      action.hold = prerequisite.hold;
      continue;
    }
    hold_action(
        plan, action,
        {kind, msg::planner::waits_for(held_action_name(plan, prerequisite), reason_message(plan, prerequisite)),
         cause != nullptr ? cause->remedy : UserMessage()});
  }
}

/// Marks a placement as blocked if its start, promote or migrate_from is not runnable, and copies the reason.
void mark_blocked_placements(Plan& plan) {
  std::map<std::pair<std::uint32_t, std::uint32_t>, const Action*> blocked;  // By resource and node.
  for (const Action& action : plan.actions)
    if (!action.runnable && activates(action.task)) blocked.try_emplace({action.resource, action.node}, &action);
  for (Placement& placement : plan.placements) {
    const auto found = blocked.find({placement.resource, placement.to});
    if (found == blocked.end() || placement.blocked) continue;
    placement.blocked = true;
    placement.hold = found->second->hold;
    if (placement.hold == no_entry) placement.because = found->second->because;
  }
}

}  // namespace

void apply_holds(const cib::Document& document, WallTime now, const PlanOptions& options, Plan& plan) {
  if (!options.holds) return;
  const model::Holds& holds = *options.holds;
  // These come first, so that a start that waits for a fence causes no second warning and no backoff timer.
  hold_remote_actions(plan);
  hold_fencing(document, holds, plan);
  hold_dependents(HoldKind::cannot_run, plan);
  mark_blocked_placements(plan);

  hold_if_active_on_absent_node(document, options.simulated_down_nodes, plan);
  hold_beside_manual_copies(document, plan);
  if (!options.skip_temporary_holds) delay_failing_starts(document, now, plan);
  hold_after_pause(holds, plan);
  hold_unsafe_activations(holds, plan);
  hold_unarmed_nodes(document, plan);
  if (!options.skip_temporary_holds) hold_behind_pending_stops(document, plan);
  hold_dependents(HoldKind::waiting, plan);
  mark_blocked_placements(plan);
}

}  // namespace relevo::scheduler
