// Finds actions in the plan by their operation key, and lists their reasons and dependencies.
#include "resmgr/explain/action.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/forecast/unknown_name.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;

/// Returns the operation under which order constraints apply to an action.
AgentTask ordered_operation(Task task) {
  switch (task) {
    case Task::start:
    case Task::migrate_from:
      return AgentTask::start;
    case Task::stop:
    case Task::migrate_to:
    case Task::fence:
      return AgentTask::stop;
    case Task::promote:
      return AgentTask::promote;
    case Task::demote:
      return AgentTask::demote;
    default:
      return AgentTask::none;
  }
}

/// Returns the inverse operation, which a symmetrical order constraint orders in reverse.
AgentTask opposite(AgentTask task) {
  switch (task) {
    case AgentTask::start:
      return AgentTask::stop;
    case AgentTask::stop:
      return AgentTask::start;
    case AgentTask::promote:
      return AgentTask::demote;
    case AgentTask::demote:
      return AgentTask::promote;
    default:
      return AgentTask::none;
  }
}

/// Implements explain_action().
class ActionExplainer {
 public:
  explicit ActionExplainer(const SchedulerRun& scheduler_run)
      : cluster_(scheduler_run.cluster), placement_(scheduler_run.placement), plan_(scheduler_run.plan) {}

  Result<std::vector<ActionExplanation>> find_and_explain(std::string_view wanted) const {
    const auto at = wanted.rfind('@');
    const auto node = at == std::string_view::npos ? std::string_view() : wanted.substr(at + 1);
    const auto key = wanted.substr(0, at);
    std::vector<ActionExplanation> all;
    bool elsewhere = false;
    for (ActionId id = 0; id < plan_.actions.size(); ++id) {
      if (!matches_key(plan_.actions[id], key)) continue;
      if (!node.empty() && !equals_ignoring_case(node_name(plan_.actions[id]), node))
        elsewhere = true;
      else
        all.push_back(explain_planned(id));
    }
    if (all.empty() && !elsewhere) all = explain_unplanned(key, node, elsewhere);
    if (!all.empty()) return all;
    if (elsewhere) return fail(ErrorKind::not_found, msg::explain::action_on_other_node(key, node));
    std::vector<std::string> known;
    for (const auto& action : plan_.actions)
      if (action.task != Task::milestone) known.push_back(operation_key(plan_, action));
    return forecast::unknown_name_error(msg::explain::action_not_found(key), key, known);
  }

 private:
  [[nodiscard]] std::string node_name(const Action& action) const {
    return action.node == no_entry ? std::string() : plan_.nodes[action.node].name;
  }

  /// Compares two operation keys. `wanted` may omit the interval `_0`.
  static bool keys_match(std::string_view key, std::string_view wanted) {
    return key == wanted || (key.ends_with("_0") && key.substr(0, key.size() - 2) == wanted);
  }

  [[nodiscard]] bool matches_key(const Action& action, std::string_view wanted) const {
    if (action.task == Task::milestone) return false;
    const auto key = operation_key(plan_, action);
    if (keys_match(key, wanted)) return true;
    if (action.resource == no_entry) return false;
    // The key may also use the name of a clone instance, or that of an enclosing group, clone or bundle.
    const auto& resource = plan_.resources[action.resource];
    const auto step = key.substr(std::min(resource.name.size(), key.size()));
    return keys_match(resource.instance + step, wanted) ||
           std::any_of(resource.inside.begin(), resource.inside.end(),
                       [&](const auto& container) { return keys_match(container + step, wanted); });
  }

  [[nodiscard]] ActionExplanation explain_planned(ActionId id) const {
    const auto& action = plan_.actions[id];
    ActionExplanation explanation{
        id, operation_key(plan_, action), node_name(action), msg::explain::action_planned(), reasons(action), {}, {}};
    if (!action.runnable) {
      explanation.state = msg::explain::action_blocked();
      const auto why = blocked_reason(plan_, action);
      explanation.reasons.push_back({"blocked", why.empty() ? msg::explain::prerequisite_blocked() : why});
      if (const Hold* hold = find_hold(plan_, action); hold != nullptr && !hold->remedy.empty())
        explanation.reasons.push_back({"remedy", hold->remedy});
      return explanation;
    }
    std::set<ActionId> seen;
    collect_prerequisites(id, id, seen, explanation.waits_for);
    seen.clear();
    collect_dependents(id, id, seen, explanation.before);
    return explanation;
  }

  // ---- reasons for an action

  [[nodiscard]] std::vector<ActionReason> reasons(const Action& action) const {
    std::vector<ActionReason> all;
    const auto node = node_name(action);
    const auto why = reason_message(plan_, action.because);
    // The start of a stopped resource needs no further reason. Its prerequisites are listed as dependencies.
    if (!why.empty() && !is_plain_start(action)) all.push_back({"decided", why});
    if (action.task == Task::fence) {
      all.push_back({"state", msg::explain::fence_unclean_node(node)});
    } else if (action.task == Task::shutdown) {
      all.push_back({"state", msg::explain::shutdown_requested(node)});
    }
    if (action.resource >= cluster_.instances.size()) return all;
    const auto& resource = plan_.resources[action.resource];
    switch (action.task) {
      case Task::probe:
        all.push_back({"unknown", msg::explain::probe_needed(resource.instance, node)});
        break;
      case Task::monitor:
        all.push_back({"operation", msg::explain::recurring_operation(operation_id(action), resource.instance, node,
                                                                      action.interval.count())});
        break;
      case Task::cancel:
        all.push_back({"operation", msg::explain::recurring_operation_obsolete(node)});
        break;
      case Task::notify:
        all.push_back({"notify", msg::explain::clone_notification(resource.instance)});
        break;
      case Task::forget:
      case Task::clear_failures:
        all.push_back({"record", msg::explain::history_obsolete(resource.name, node)});
        break;
      default:
        all.push_back({"state", state(action)});
    }
    return all;
  }

  [[nodiscard]] bool is_plain_start(const Action& action) const {
    return action.runnable && std::any_of(plan_.placements.begin(), plan_.placements.end(), [&](const auto& placement) {
             return placement.resource == action.resource && placement.verdict == Verdict::start;
           });
  }

  [[nodiscard]] std::string operation_id(const Action& action) const {
    for (const auto at : cluster_.resources[cluster_.instances[InstanceIndex(action.resource)].resource].operations)
      if (const auto& row = cluster_.operations[at]; row.interval == action.interval && row.name == "monitor")
        return std::string(row.id);
    return "monitor";
  }

  [[nodiscard]] UserMessage state(const Action& action) const {
    const auto& name = plan_.resources[action.resource].instance;
    for (const auto& placement : plan_.placements) {
      if (placement.resource != action.resource) continue;
      if (placement.verdict == Verdict::start && placement.to != no_entry)
        return msg::explain::start_needed(name,
                                          role_message(placement.promoted     ? Role::promoted
                                                       : placement.promotable ? Role::unpromoted
                                                                              : Role::started),
                                          plan_.nodes[placement.to].name);
      if (placement.verdict == Verdict::recover && placement.to != no_entry)
        return msg::explain::recovery_needed(name, plan_.nodes[placement.to].name);
      return msg::explain::resource_change(name, describe_change(plan_, placement));
    }
    return verbatim(name);
  }

  // ---- dependencies

  /// Collects the actions that `from` waits for. A milestone (pseudo-action) is replaced by the actions before it.
  void collect_prerequisites(ActionId from, ActionId origin, std::set<ActionId>& seen,
                             std::vector<Dependency>& into) const {
    for (const auto before : plan_.actions[from].after) {
      if (!seen.insert(before).second) continue;
      if (plan_.actions[before].task == Task::milestone)
        collect_prerequisites(before, origin, seen, into);
      else
        into.push_back(make_dependency(before, order_between(plan_.actions[before], plan_.actions[origin])));
    }
  }

  /// Collects the runnable actions that wait for `from`. The plan is in dependency order, so they all come later.
  void collect_dependents(ActionId from, ActionId origin, std::set<ActionId>& seen,
                          std::vector<Dependency>& into) const {
    for (ActionId id = from + 1; id < plan_.actions.size(); ++id) {
      const auto& then = plan_.actions[id];
      if (!then.runnable || !std::binary_search(then.after.begin(), then.after.end(), from)) continue;
      if (!seen.insert(id).second) continue;
      if (then.task == Task::milestone)
        collect_dependents(id, origin, seen, into);
      else
        into.push_back(make_dependency(id, order_between(plan_.actions[origin], then)));
    }
  }

  [[nodiscard]] Dependency make_dependency(ActionId id, std::string constraint) const {
    const auto& action = plan_.actions[id];
    return {id, operation_key(plan_, action), node_name(action), std::move(constraint)};
  }

  /// Returns the ID of an order constraint that puts `first` before `then`, or an empty string.
  [[nodiscard]] std::string order_between(const Action& first, const Action& then) const {
    const auto a = ordered_operation(first.task), b = ordered_operation(then.task);
    if (a == AgentTask::none || b == AgentTask::none || first.resource >= cluster_.instances.size() ||
        then.resource >= cluster_.instances.size())
      return {};
    for (const auto& order : cluster_.orders) {
      const bool as_written = orders_before(order, first, a, then, b);
      const bool backwards = order.symmetrical && orders_before(order, then, opposite(b), first, opposite(a));
      if (as_written || backwards) return std::string(order.id);
    }
    return {};
  }

  /// Returns whether `order` puts the operation `a` of `first` before the operation `b` of `then`: later in the same
  /// sequential set, or in a later set.
  [[nodiscard]] bool orders_before(const Order& order, const Action& first, AgentTask a, const Action& then,
                                   AgentTask b) const {
    const auto position_in = [&](const OrderSet& set, const Action& action, AgentTask task) {
      if (set.task != task) return set.members.size();
      const auto found = std::find_if(set.members.begin(), set.members.end(),
                                      [&](ResourceIndex member) { return is_part_of(action, member); });
      return static_cast<std::size_t>(found - set.members.begin());
    };
    for (std::size_t i = 0; i < order.sets.size(); ++i) {
      const auto& set = order.sets[i];
      const auto at = position_in(set, first, a);
      if (at == set.members.size()) continue;
      const auto same = position_in(set, then, b);
      if (set.sequential && same != set.members.size() && same > at) return true;
      for (std::size_t j = i + 1; j < order.sets.size(); ++j)
        if (position_in(order.sets[j], then, b) != order.sets[j].members.size()) return true;
    }
    return false;
  }

  [[nodiscard]] bool is_part_of(const Action& action, ResourceIndex container) const {
    std::optional<ResourceIndex> at = cluster_.instances[InstanceIndex(action.resource)].resource;
    while (at && *at != container) at = cluster_.resources[*at].parent;
    return at.has_value();
  }

  // ---- actions that are not in the plan

  struct ParsedKey {
    std::string_view operation;
    Milliseconds interval{0};
  };
  /// Parses the part of an operation key after the resource name, such as `_monitor_10000`.
  static std::optional<ParsedKey> parse_key_suffix(std::string_view text) {
    if (!text.starts_with('_')) return {};
    text.remove_prefix(1);
    ParsedKey parsed;
    const auto split = text.rfind('_');
    if (split != std::string_view::npos)
      if (const auto number = parse_uint(text.substr(split + 1)); number && *number < 1'000'000'000'000) {
        parsed.interval = Milliseconds(*number);
        text = text.substr(0, split);
      }
    parsed.operation = text;
    return parsed;
  }

  /// Explains why the plan has no action for `key`. Sets `elsewhere` if an instance matches on another node.
  [[nodiscard]] std::vector<ActionExplanation> explain_unplanned(std::string_view key, std::string_view node,
                                                                 bool& elsewhere) const {
    std::vector<ActionExplanation> all;
    for (std::uint32_t i = 0; i < cluster_.instances.size(); ++i) {
      const auto& instance = cluster_.instances[InstanceIndex(i)];
      for (const auto name : {instance.name, instance.history_name}) {
        const auto parsed = key.starts_with(name) ? parse_key_suffix(key.substr(name.size())) : std::nullopt;
        auto explanation = parsed ? explain_unneeded(InstanceIndex(i), *parsed) : std::nullopt;
        if (!explanation) continue;
        explanation->key =
            key.ends_with(fmt::format("_{}", parsed->interval.count())) ? std::string(key) : fmt::format("{}_0", key);
        if (node.empty() || explanation->node.empty() || equals_ignoring_case(explanation->node, node))
          all.push_back(std::move(*explanation));
        else
          elsewhere = true;
        break;
      }
    }
    return all;
  }

  /// Explains why an operation of one instance is not planned. Returns nothing if the operation does not apply to it.
  [[nodiscard]] std::optional<ActionExplanation> explain_unneeded(InstanceIndex at, const ParsedKey& parsed) const {
    const auto& instance = cluster_.instances[at];
    const auto& resource = cluster_.resources[instance.resource];
    const auto& place = placement_.assignments[at];
    const bool is_recurring =
        std::any_of(resource.operations.begin(), resource.operations.end(), [&](OperationIndex one) {
          return cluster_.operations[one].name == parsed.operation &&
                 cluster_.operations[one].interval == parsed.interval;
        });
    const bool is_start = parsed.operation == "start";
    const bool is_one_shot =
        is_start || parsed.operation == "stop" ||
        (resource.clone.promotable && (parsed.operation == "promote" || parsed.operation == "demote"));
    const bool is_known = parsed.interval.count() == 0 ? is_one_shot : is_recurring;
    if (!is_known) return {};
    ActionExplanation explanation;
    explanation.state = msg::explain::action_not_needed();
    if (place.current) {
      const auto role =
          place.current_role == Role::started && resource.clone.promotable ? Role::unpromoted : place.current_role;
      explanation.node = cluster_.nodes[*place.current].name;
      explanation.reasons.push_back(
          {"not needed", msg::explain::already_in_role(instance.name, role_message(role), explanation.node)});
      if (place.is_held()) explanation.reasons.push_back({"blocked", decided_by(at)});
      return explanation;
    }
    if (!is_start) return {};
    if (place.assigned) {
      explanation.node = cluster_.nodes[*place.assigned].name;
      explanation.state = msg::explain::action_blocked();
    }
    for (const auto& placement : plan_.placements)
      if (placement.resource == at.value && place.assigned)
        explanation.reasons.push_back({"blocked", reason_message(plan_, placement)});
    if (!place.assigned) explanation.reasons.push_back({"not needed", decided_by(at)});
    return explanation;
  }

  [[nodiscard]] UserMessage decided_by(InstanceIndex at) const {
    for (const auto& one : explain(cluster_, placement_, cluster_.instances[at].resource))
      if (one.instance == at) return one.decided_by;
    return {};
  }

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const Plan& plan_;
};

}  // namespace

Result<std::vector<ActionExplanation>> explain_action(const SchedulerRun& scheduler_run, std::string_view key) {
  return ActionExplainer(scheduler_run).find_and_explain(key);
}

std::string text_of(const ActionExplanation& explanation) {
  std::string out;
  auto to = std::back_inserter(out);
  const auto place = [](const std::string& node) { return node.empty() ? "" : " on " + node; };
  fmt::format_to(to, "{}{}: {}\n", explanation.key, place(explanation.node), explanation.state);
  for (const auto& reason : explanation.reasons) fmt::format_to(to, "  {}: {}\n", reason.cause, reason.message);
  for (const auto& [title, dependencies] :
       {std::pair("waits for", &explanation.waits_for), std::pair("runs before", &explanation.before)})
    for (const auto& one : *dependencies)
      fmt::format_to(to, "  {}: {}{}{}\n", title, one.key, place(one.node),
                     one.constraint.empty() ? "" : fmt::format(" (order constraint {})", one.constraint));
  return out;
}

}  // namespace relevo::explain
