// Converts the scheduler's plan to a planner::Plan.
#include "resmgr/planner/planner.hpp"

#include <utility>

#include "resmgr/model/score.hpp"
#include "resmgr/planner/placement_reasons.hpp"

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
  to.reason = scheduler::reason_message(plan, from);
  if (const auto* hold = scheduler::find_hold(plan, from)) to.hold = hold->kind;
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
  if (const auto* hold = scheduler::find_hold(plan, from)) to.hold = hold->kind;
  if (from.verdict != scheduler::Verdict::leave) {
    to.reason = scheduler::reason_message(plan, from);
    to.details = scheduler::details_message(plan, from);
  }
  return to;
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

ExecutionLimits limits_of(const scheduler::Pace& from) {
  return {from.batch_limit, from.node_action_limit, from.migration_limit, from.cluster_delay, from.recheck_interval};
}

}  // namespace

Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options) {
  const auto cluster = scheduler::read_cluster_state(document, now, options.utc_offset);
  auto scheduled = scheduler::plan(document, cluster, options);
  Plan plan;
  for (std::size_t i = 0; i < scheduled.actions.size(); ++i)
    plan.actions.push_back(action_of(scheduled, scheduled.actions[i], static_cast<ActionId>(i)));
  for (const auto& placement : scheduled.placements) plan.placements.push_back(placement_of(scheduled, placement));
  plan.limits = limits_of(scheduled.pace);
  plan.warnings = std::move(scheduled.warnings);
  plan.recheck_at = scheduled.recheck_at;
  record_placement_reasons(cluster, scheduled, plan);
  prioritize_milestones(plan);
  return plan;
}

}  // namespace relevo::planner
