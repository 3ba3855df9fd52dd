// Runs the scheduler and converts its result to a planner::Plan. Makes no placement decisions, but marks the actions
// that cannot be executed now as not runnable.
#include "resmgr/planner/planner.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/planner.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/planner/placement_reasons.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::planner {
namespace {

constexpr std::string_view meta_prefix = "CRM_meta_";

std::string node_name(const scheduler::Plan& plan, std::uint32_t node) {
  return node == scheduler::no_entry ? std::string() : plan.nodes[node].name;
}

ActionKind kind_of(scheduler::Task task) {
  switch (task) {
    case scheduler::Task::milestone:
      return ActionKind::pseudo;
    case scheduler::Task::fence:
    case scheduler::Task::unfence:
      return ActionKind::fence;
    case scheduler::Task::shutdown:
      return ActionKind::shutdown;
    case scheduler::Task::cancel:
      return ActionKind::cancel;
    case scheduler::Task::clear_failures:
      return ActionKind::clear_failures;
    case scheduler::Task::forget:
      return ActionKind::delete_history;
    default:
      return ActionKind::resource;
  }
}

/// Splits the attributes of an action into meta attributes and agent parameters.
void add_attributes(const scheduler::Plan& plan, const scheduler::Action& from, Action& to) {
  for (const auto& [name, value] : scheduler::attributes_of(plan, from)) {
    if (name.starts_with(meta_prefix))
      to.meta.emplace(name.substr(meta_prefix.size()), value);
    else if (name != "crm_feature_set" && to.kind != ActionKind::pseudo)
      to.parameters.emplace(name, value);
  }
  if (const auto on_fail = to.meta.find("on_fail"); on_fail != to.meta.end()) to.on_fail = on_fail->second;
}

/// Converts one action. An action that must be routed through a remote connection is not runnable.
Action action_of(const scheduler::Plan& plan, const scheduler::Action& from, ActionId id) {
  Action to;
  to.id = id;
  to.kind = kind_of(from.task);
  to.task = scheduler::operation_name(from.task);
  to.node = node_name(plan, from.node);
  if (from.resource != scheduler::no_entry) {
    const auto& resource = plan.resources[from.resource];
    to.resource = resource.name;
    to.instance = resource.instance;
    to.klass = resource.standard;
    to.provider = resource.provider;
    to.type = resource.type;
  }
  add_attributes(plan, from, to);
  to.interval = from.interval;
  to.timeout = from.timeout;
  to.start_delay = from.start_delay;
  to.expected_rc = from.expected_rc;
  to.runnable = from.runnable;
  to.priority = from.urgent ? model::Score::infinity : 0;
  to.after = from.after;
  to.reason = scheduler::reason_message(plan, from.because);
  if (from.via != scheduler::no_entry && from.via != from.node && to.kind != ActionKind::pseudo) {
    to.runnable = false;
    to.reason = msg::planner::remote_nodes_unsupported();
  }
  return to;
}

Placement placement_of(const scheduler::Plan& plan, const scheduler::Placement& from) {
  const auto& resource = plan.resources[from.resource];
  Placement to;
  to.resource = resource.instance;
  to.parents = resource.inside;
  to.from = node_name(plan, from.from);
  to.to = node_name(plan, from.to);
  to.verdict = from.verdict;
  to.blocked = from.blocked;
  if (from.verdict != scheduler::Verdict::leave) {
    to.reason = scheduler::reason_message(plan, from.because);
    to.details = scheduler::details_message(plan, from);
  }
  return to;
}

/// Returns why a fence action cannot run now, if there is a reason. Unfencing (`on`) skips the check for a device.
std::optional<FencingBlocker> fencing_blocker(const cib::Document& document, const Action& fence,
                                              const PlanOptions& options) {
  if (const auto known = options.fencing_blockers.find(fence.node); known != options.fencing_blockers.end())
    return known->second;
  const auto fence_action = fence.meta.find("stonith_action");
  const bool is_unfencing = fence_action != fence.meta.end() && fence_action->second == "on";
  if (is_unfencing || fencer::can_fence(document, fence.node)) return std::nullopt;
  return FencingBlocker{msg::planner::no_fence_device(), msg::planner::create_fence_device(fence.node)};
}

/// Marks a fence action as not runnable during the node's guard time, or if there is an obstacle. An obstacle also adds
/// a warning.
void block_fencing(const cib::Document& document, const PlanOptions& options, Plan& plan) {
  for (Action& action : plan.actions) {
    if (action.kind != ActionKind::fence || !action.runnable) continue;
    if (options.guarded_nodes.contains(action.node)) {
      action.runnable = false;
      action.reason = msg::planner::node_may_return();
      continue;
    }
    const auto blocker = fencing_blocker(document, action, options);
    if (!blocker) continue;
    action.runnable = false;
    action.reason = blocker->why;
    plan.warnings.push_back(blocker->advice.empty() ? msg::planner::fencing_blocked(action.node, blocker->why)
                                                    : msg::planner::fencing_blocked_with_advice(
                                                          action.node, blocker->why, blocker->advice));
  }
}

UserMessage name_of(const Action& action) {
  if (action.kind == ActionKind::fence) return msg::planner::fence_action(action.node);
  if (action.resource.empty())
    return action.node.empty() ? verbatim(action.task) : msg::planner::node_action(action.task, action.node);
  return action.node.empty() ? msg::planner::resource_action(action.task, action.resource)
                             : msg::planner::resource_action_on_node(action.task, action.resource, action.node);
}

/// Marks each action that waits for a non-runnable action as not runnable. The actions are sorted, so one pass is
/// enough.
void block_dependents(Plan& plan) {
  for (Action& action : plan.actions) {
    if (!action.runnable) continue;
    const auto blocked =
        std::find_if(action.after.begin(), action.after.end(), [&](ActionId id) { return !plan.actions[id].runnable; });
    if (blocked == action.after.end()) continue;
    const Action& other = plan.actions[*blocked];
    action.runnable = false;
    action.reason = msg::planner::waits_for(name_of(other), other.reason);
  }
}

/// Gives the milestones before a post-notification its priority, so that the transition engine keeps them when the plan
/// is replaced. The actions are sorted, so one backward pass covers chains of milestones.
void prioritize_milestones(Plan& plan) {
  for (auto action = plan.actions.rbegin(); action != plan.actions.rend(); ++action) {
    if (action->priority < model::Score::infinity) continue;
    for (const ActionId id : action->after)
      if (plan.actions[id].kind == ActionKind::pseudo) plan.actions[id].priority = model::Score::infinity;
  }
}

/// Marks a placement as blocked if its start, promote or migrate_from is not runnable, and copies the reason.
void mark_blocked_placements(Plan& plan) {
  std::map<std::pair<std::string_view, std::string_view>, const Action*> held;
  for (const Action& action : plan.actions)
    if (!action.runnable && (action.task == "start" || action.task == "promote" || action.task == "migrate_from"))
      held.try_emplace({action.instance, action.node}, &action);
  for (Placement& placement : plan.placements) {
    const auto found = held.find({placement.resource, placement.to});
    if (found == held.end() || placement.blocked) continue;
    placement.blocked = true;
    placement.reason = found->second->reason;
  }
}

ExecutionLimits limits_of(const scheduler::Pace& from) {
  return {from.batch_limit, from.node_action_limit, from.migration_limit, from.cluster_delay, from.recheck_interval};
}

}  // namespace

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  scheduler::PlanOptions scheduler_options;
  scheduler_options.guarded_nodes = options.guarded_nodes;
  scheduler_options.utc_offset = options.utc_offset;
  const auto cluster = scheduler::read_cluster_state(document, now, options.utc_offset);
  auto scheduled = scheduler::plan(cluster, scheduler_options);
  Plan plan;
  for (std::size_t i = 0; i < scheduled.actions.size(); ++i)
    plan.actions.push_back(action_of(scheduled, scheduled.actions[i], static_cast<ActionId>(i)));
  for (const auto& placement : scheduled.placements) plan.placements.push_back(placement_of(scheduled, placement));
  plan.limits = limits_of(scheduled.pace);
  plan.warnings = std::move(scheduled.warnings);
  plan.recheck_at = scheduled.recheck_at;
  record_placement_reasons(cluster, scheduled, plan);
  prioritize_milestones(plan);
  block_fencing(document, options, plan);
  block_dependents(plan);
  mark_blocked_placements(plan);
  return plan;
}

}  // namespace relevo::planner
