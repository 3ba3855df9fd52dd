// The English text for roles, node states, score causes, verdicts and actions.
#include "resmgr/explain/text.hpp"

#include <fmt/format.h>

namespace relevo::explain {

using namespace scheduler;

std::string_view role_name(Role role) {
  switch (role) {
    case Role::promoted:
      return "Promoted";
    case Role::unpromoted:
      return "Unpromoted";
    case Role::started:
      return "Started";
    default:
      return "Stopped";
  }
}

std::string_view unusable(const Node& node) {
  if (node.unclean) return "is unclean and must be fenced first";
  if (!node.online) return "is offline";
  if (node.pending) return "is still joining";
  if (node.shutdown) return "is shutting down";
  if (node.standby_by_failure) return "is in standby because of a failure";
  if (node.standby) return "is in standby";
  if (node.maintenance) return "is in maintenance";
  if (node.health.value < 0) return "is not healthy";
  return "takes no resources";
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

std::string verdict_text(const Plan& plan, const Placement& placement) {
  const auto node = [&](std::uint32_t at) { return at == no_entry ? std::string("no node") : plan.nodes[at].name; };
  const auto from = node(placement.from), to = node(placement.to);
  std::string text;
  switch (placement.verdict) {
    case Verdict::leave:
      if (placement.from == no_entry) return "it stays stopped";
      return fmt::format("it stays on {}{}", from,
                         !placement.promotable    ? ""
                         : placement.was_promoted ? " (Promoted)"
                                                  : " (Unpromoted)");
    case Verdict::start:
      text = fmt::format("it starts on {}", to);
      break;
    case Verdict::stop:
      text = fmt::format("it stops on {}", from);
      break;
    case Verdict::move:
      text = fmt::format("it moves from {} to {}", from, to);
      break;
    case Verdict::migrate:
      text = fmt::format("it is migrated from {} to {}", from, to);
      break;
    case Verdict::restart:
      text = fmt::format("it is restarted on {}", to);
      break;
    case Verdict::recover:
      text = fmt::format("it is recovered on {}", to);
      break;
    case Verdict::reload:
      text = fmt::format("it is reloaded on {}", to);
      break;
    case Verdict::promote:
      text = fmt::format("it is promoted on {}", to);
      break;
    case Verdict::demote:
      text = fmt::format("it is demoted on {}", to);
      break;
    case Verdict::repromote:
      text = fmt::format("it is demoted and promoted again on {}", to);
      break;
  }
  // The scores already explain a start or a move, so only the other changes and blocked ones get a reason.
  const bool needs_reason =
      placement.blocked || placement.verdict == Verdict::stop || placement.verdict == Verdict::restart;
  const auto why = needs_reason ? text_of(plan, placement.because) : std::string();
  if (!why.empty()) text += fmt::format(" (due to {})", why);
  if (placement.blocked) text += ", as soon as that is possible";
  return text;
}

std::string action_name(const Plan& plan, const Action& action) {
  const auto key = operation_key(plan, action);
  return action.node == no_entry ? key : fmt::format("{} on {}", key, plan.nodes[action.node].name);
}

Because blocked_because(const Plan& plan, const Action& action) {
  const Action* at = &action;
  // An action comes after its dependencies in the plan, so this loop terminates.
  while (text_of(plan, at->because).empty()) {
    const Action* before = nullptr;
    for (const auto id : at->after)
      if (!plan.actions[id].runnable) before = &plan.actions[id];
    if (before == nullptr) break;
    at = before;
  }
  return at->because;
}

}  // namespace relevo::explain
