// The names and messages for roles, node states, score causes, verdicts and actions.
#include "resmgr/explain/text.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/scheduler.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::explain {

using namespace scheduler;

namespace {

/// Returns the instance's start or migrate_from, or with `promotion` its promote action. Returns null if there is none.
const Action* find_activation(const Plan& plan, const Placement& placement, bool promotion) {
  for (const Action& action : plan.actions)
    if (action.resource == placement.resource && activates(action.task) && (action.task == Task::promote) == promotion)
      return &action;
  return nullptr;
}

/// Returns why a start or promotion is blocked. `action` is null if the plan does not contain it.
UserMessage activation_obstacle(const Plan& plan, const Placement& placement, const Action* action) {
  const Hold* hold = action != nullptr ? find_hold(plan, *action) : nullptr;
  auto why = hold != nullptr ? hold->reason : reason_message(plan, placement);
  if (why.empty() && action != nullptr) why = blocked_reason(plan, *action);
  return why.empty() ? msg::explain::prerequisite_blocked() : why;
}

}  // namespace

UserMessage role_message(Role role) {
  switch (role) {
    case Role::promoted:
      return msg::scheduler::role_promoted();
    case Role::unpromoted:
      return msg::scheduler::role_unpromoted();
    case Role::started:
      return msg::scheduler::role_started();
    default:
      return msg::scheduler::role_stopped();
  }
}

UserMessage unusable(const Node& node) {
  if (node.unclean) return msg::explain::is_unclean();
  if (!node.online) return msg::explain::is_offline();
  if (node.pending) return msg::explain::is_joining();
  if (node.shutdown) return msg::explain::is_shutting_down();
  if (node.standby_by_failure) return msg::explain::is_in_standby_after_failure();
  if (scheduler::value_of(node.attributes, cib::watchdog_attribute::standby)) return msg::self_fencing::is_unarmed();
  if (node.standby) return msg::explain::is_in_standby();
  if (node.maintenance) return msg::explain::is_in_maintenance();
  if (node.health.value < 0) return msg::explain::is_unhealthy();
  return msg::explain::is_unavailable();
}

std::string_view cause_name(ScoreCause cause) {
  switch (cause) {
    case ScoreCause::location:
      return "location constraint";
    case ScoreCause::not_opted_in:
      return "not allowed by name";
    case ScoreCause::exclusive_discovery:
      return "exclusive resource-discovery";
    case ScoreCause::base_score:
      return "score of the node";
    case ScoreCause::health:
      return "node health";
    case ScoreCause::stickiness:
      return "stickiness";
    case ScoreCause::failures:
      return "migration-threshold reached";
    case ScoreCause::cannot_run:
      return "failed operation";
    case ScoreCause::ticket:
      return "ticket";
    case ScoreCause::shutdown_lock:
      return "shutdown lock";
    case ScoreCause::taken:
      return "another host holds it";
    case ScoreCause::failed_unfencing:
      return "failed unfencing";
    case ScoreCause::provider_route:
      return "provider route";
    case ScoreCause::provider_access:
      return "provider access";
    case ScoreCause::node_kind:
      return "kind of node";
    case ScoreCause::primary:
      return "colocation";
    case ScoreCause::dependent:
      return "wish of a colocated resource";
    case ScoreCause::member:
      return "wish of a part";
    case ScoreCause::parent:
      return "wish of the whole";
    case ScoreCause::agent:
      return "promotion score";
    case ScoreCause::no_agent_score:
      return "no promotion score";
    case ScoreCause::promote_failed:
      return "failed promotion";
    case ScoreCause::held:
      return "not managed";
    case ScoreCause::unavailable:
      return "no place";
    case ScoreCause::occupied:
      return "limit of the clone";
  }
  return "";
}

UserMessage describe_change(const Plan& plan, const Placement& placement) {
  const auto node = [&](std::uint32_t at) {
    return at == no_entry ? msg::explain::no_node() : verbatim(plan.nodes[at].name);
  };
  const auto from = node(placement.from), to = node(placement.to);
  UserMessage change;
  switch (placement.verdict) {
    case Verdict::leave:
      if (placement.from == no_entry) return msg::explain::stays_stopped();
      if (!placement.promotable) return msg::explain::stays(from);
      return placement.was_promoted ? msg::explain::stays_promoted(from) : msg::explain::stays_unpromoted(from);
    case Verdict::start:
      change = msg::explain::starts(to);
      break;
    case Verdict::stop:
      change = msg::explain::stops(from);
      break;
    case Verdict::move:
      change = msg::explain::moves(from, to);
      break;
    case Verdict::migrate:
      change = msg::explain::migrates(from, to);
      break;
    case Verdict::restart:
      change = msg::explain::restarts(to);
      break;
    case Verdict::recover:
      change = msg::explain::recovers(to);
      break;
    case Verdict::reload:
      change = msg::explain::reloads(to);
      break;
    case Verdict::promote:
      change = msg::explain::promotes(to);
      break;
    case Verdict::demote:
      change = msg::explain::demotes(to);
      break;
    case Verdict::repromote:
      change = msg::explain::repromotes(to);
      break;
  }
  if (placement.blocked && placement.verdict != Verdict::stop) {
    const Action* start = find_activation(plan, placement, false);
    if (start != nullptr ? !start->runnable : placement.verdict == Verdict::start) {
      const auto why = activation_obstacle(plan, placement, start);
      return placement.verdict == Verdict::start ? msg::explain::stays_stopped_blocked(to, why)
                                                 : msg::explain::start_blocked(to, why);
    }
    const Action* promote = find_activation(plan, placement, true);
    const bool only_promotes = placement.verdict == Verdict::promote || placement.verdict == Verdict::repromote;
    if (promote != nullptr ? !promote->runnable : only_promotes) {
      const auto why = activation_obstacle(plan, placement, promote);
      return only_promotes ? msg::explain::promotion_blocked(to, why)
                           : msg::explain::change_without_promotion(change, why);
    }
  }
  // The scores already explain a start or a move, so only the other changes and blocked ones get a reason.
  const bool needs_reason =
      placement.blocked || placement.verdict == Verdict::stop || placement.verdict == Verdict::restart;
  const auto why = needs_reason ? reason_message(plan, placement) : UserMessage();
  if (!why.empty()) change = msg::explain::change_with_reason(change, why);
  return placement.blocked ? msg::explain::change_blocked(change) : change;
}

UserMessage action_name(const Plan& plan, const Action& action) {
  const auto key = operation_key(plan, action);
  return action.node == no_entry ? verbatim(key) : msg::explain::action_on_node(key, plan.nodes[action.node].name);
}

UserMessage blocked_reason(const Plan& plan, const Action& action) {
  const Action* at = &action;
  // An action comes after its dependencies in the plan, so this loop terminates.
  while (reason_message(plan, *at).empty()) {
    const Action* before = nullptr;
    for (const auto id : at->after)
      if (!plan.actions[id].runnable) before = &plan.actions[id];
    if (before == nullptr) break;
    at = before;
  }
  return reason_message(plan, *at);
}

}  // namespace relevo::explain
