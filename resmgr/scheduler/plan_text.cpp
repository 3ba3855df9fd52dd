// Formats the parts of a plan on demand: operation names and keys, agent attributes, summary lines and reasons.
// The formats follow the output of Pacemaker's crm_simulate.
#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {
namespace {

const std::string& node_name(const Plan& plan, std::uint32_t node) {
  static const std::string no_node;
  return node < plan.nodes.size() ? plan.nodes[node].name : no_node;
}

std::string resource_name(const Plan& plan, std::uint32_t resource) {
  return resource < plan.resources.size() ? plan.resources[resource].instance : "another resource";
}

/// Returns the fence action, such as `reboot`, `off` or `on`.
std::string fence_action_name(const Plan& plan, const Action& action) {
  if (action.meta < plan.attributes.size())
    for (const auto& [name, value] : plan.attributes[action.meta])
      if (name == "stonith_action") return value;
  return action.task == Task::unfence ? "on" : "reboot";
}

/// Appends the attribute set with the index `set`, and adds `prefix` to each name. `no_entry` appends nothing.
void add(const Plan& plan, std::uint32_t set, std::string_view prefix, Attributes& to) {
  if (set >= plan.attributes.size()) return;
  for (const auto& [name, value] : plan.attributes[set]) to.emplace_back(std::string(prefix).append(name), value);
}

/// Returns the word for a required action in a reason such as "required A start". A milestone stands for a group, clone
/// or bundle as a whole.
std::string_view action_word(Task task) {
  return task == Task::stop        ? "stop"
         : task == Task::promote   ? "promoted"
         : task == Task::demote    ? "demote"
         : task == Task::milestone ? "running"
                                   : "start";
}

}  // namespace

std::string_view operation_name(Task task) {
  constexpr std::string_view names[] = {"monitor",     "monitor",  "start",           "stop",         "promote",
                                        "demote",      "notify",   "migrate_to",      "migrate_from", "reload-agent",
                                        "cancel",      "delete",   "clear_failcount", "stonith",      "stonith",
                                        "do_shutdown", "milestone"};
  static_assert(std::size(names) == static_cast<std::size_t>(Task::milestone) + 1);
  return names[static_cast<std::size_t>(task)];
}

std::string operation_key(const Plan& plan, const Action& action) {
  switch (action.task) {
    case Task::fence:
    case Task::unfence:
      return fmt::format("stonith-{}-{}", node_name(plan, action.node), fence_action_name(plan, action));
    case Task::shutdown:
      return fmt::format("do_shutdown-{}", node_name(plan, action.node));
    default:
      break;
  }
  // This runs once per dependency when a graph is written, so it avoids the cost of fmt::format.
  std::string key = action.resource < plan.resources.size() ? plan.resources[action.resource].name : "plan";
  if (action.task == Task::notify && action.meta < plan.attributes.size()) {
    std::string_view type, operation;
    for (const auto& [name, value] : plan.attributes[action.meta]) {
      if (name == "notify_type") type = value;
      if (name == "notify_operation") operation = value;
    }
    return key.append("_").append(type).append("_notify_").append(operation).append("_0");
  }
  const std::string_view operation = action.task == Task::cancel ? "monitor" : operation_name(action.task);
  return key.append("_").append(operation).append("_").append(std::to_string(action.interval.count()));
}

Attributes attributes_of(const Plan& plan, const Action& action) {
  Attributes all;
  all.reserve(12);
  const auto meta = [&all](std::string_view name, std::string value) {
    all.emplace_back(std::string("CRM_meta_").append(name), std::move(value));
  };
  if (action.node < plan.nodes.size()) {
    meta("on_node", plan.nodes[action.node].name);
    meta("on_node_uuid", plan.nodes[action.node].id);
  }
  if (action.resource < plan.resources.size()) {
    meta("timeout", std::to_string(action.timeout.count()));
    for (const auto& [name, value] : plan.resources[action.resource].meta) meta(name, value);
  }
  if (action.interval.count() > 0) meta("interval", std::to_string(action.interval.count()));
  if (action.start_delay.count() > 0) meta("start_delay", std::to_string(action.start_delay.count()));
  if (action.expected_rc != 0) meta("op_target_rc", std::to_string(action.expected_rc));
  if (action.peer != no_entry) {
    const bool is_source = action.task == Task::migrate_to;
    meta("migrate_source", node_name(plan, is_source ? action.node : action.peer));
    meta("migrate_target", node_name(plan, is_source ? action.peer : action.node));
  }
  if (action.task == Task::cancel) meta("operation", "monitor");
  if (action.host != no_entry) meta("physical_host", node_name(plan, action.host));
  add(plan, action.meta, "CRM_meta_", all);
  add(plan, action.told, "CRM_meta_", all);
  add(plan, action.parameters, "", all);
  // If a name occurs twice, the value that was added first wins.
  std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  all.erase(std::unique(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.first == b.first; }),
            all.end());
  return all;
}

std::string_view word(Verdict verdict) {
  constexpr std::string_view names[] = {"Leave",   "Start",  "Stop",    "Move",   "Migrate",   "Restart",
                                        "Recover", "Reload", "Promote", "Demote", "Re-promote"};
  static_assert(std::size(names) == static_cast<std::size_t>(Verdict::repromote) + 1);
  return names[static_cast<std::size_t>(verdict)];
}

std::string details(const Plan& plan, const Placement& placement) {
  const std::string &from = node_name(plan, placement.from), &to = node_name(plan, placement.to);
  const auto role = [](bool active, bool promoted) {
    return !active ? "Stopped" : promoted ? "Promoted" : "Unpromoted";
  };
  const std::string_view was = role(!from.empty(), placement.was_promoted), is = role(!to.empty(), placement.promoted);
  const bool moves = !from.empty() && !to.empty() && from != to;
  if (moves && placement.verdict == Verdict::stop) return placement.promotable ? fmt::format("{} {}", was, from) : from;
  if (!placement.promotable) return moves ? fmt::format("{} -> {}", from, to) : to.empty() ? from : to;
  if (moves && was == is) return fmt::format("{} {} -> {}", was, from, to);
  if (moves) return fmt::format("{} {} -> {} {}", was, from, is, to);
  if (to.empty()) return fmt::format("{} {}", was, from);
  if (was == is || (from.empty() && !placement.promoted)) return fmt::format("{} {}", is, to);
  return fmt::format("{} -> {} {}", was, is, to);
}

std::string text_of(const Plan& plan, const Because& because) {
  const auto resource = [&] { return resource_name(plan, because.subject); };
  const auto node = [&] { return node_name(plan, because.subject); };
  switch (because.why) {
    case Why::none:
    case Why::wanted:
      return "";
    case Why::no_place:
      return "node availability";
    case Why::better_place:
      return "another node being preferred";
    case Why::definition_changed:
      return "resource definition change";
    case Why::device_changed:
      return "Device parameters changed";
    case Why::failed:
      if (because.node == no_entry || because.task == Task::milestone) return "its failure";
      return fmt::format("its failed {} on {}", operation_name(because.task), node_name(plan, because.node));
    case Why::needs_restart:
      return fmt::format("required {} {}", resource(), action_word(because.task));
    case Why::needs_missing:
      return fmt::format("unrunnable {} {}", resource(), action_word(because.task));
    case Why::node_lost:
      return fmt::format("the loss of {}", node());
    case Why::node_standby:
      return fmt::format("{} being in standby", node());
    case Why::node_leaves:
      return fmt::format("{} shutting down", node());
    case Why::no_quorum:
      return "no quorum";
    case Why::no_fence_device:
      return "the lack of a fence device";
    case Why::quorum_freeze:
      return "quorum freeze";
    case Why::together_with:
      return fmt::format("colocation with {}", resource());
    case Why::active_twice:
      return "being multiply active";
    case Why::unmanaged:
      return "being unmanaged";
    case Why::maintenance:
      return "maintenance";
    case Why::guarded:
      return fmt::format("guard time after losing {}", node());
    case Why::locked:
      return fmt::format("its shutdown lock on {}", node());
    case Why::unknown_state:
      return because.subject == no_entry ? "its unknown state on a joining node"
                                         : fmt::format("its unknown state on {}", node());
    case Why::removed:
      return "its removal from the configuration";
    case Why::expired_failure:
      return "an expired failure";
    case Why::cannot_stop:
      return fmt::format("{}, which cannot be stopped", resource());
    case Why::cannot_fence:
      return fmt::format("{}, which cannot be fenced", node());
    case Why::peer_gone:
      return "peer is no longer part of the cluster";
    case Why::process_gone:
      return "peer process is no longer available";
    case Why::join_refused:
      return "peer failed Pacemaker membership criteria";
    case Why::never_seen:
      return because.subject == no_entry ? "peer has not been seen by the cluster"
                                         : "peer pending timed out on joining the process group";
    case Why::asked_to_terminate:
      return "termination was requested";
    case Why::quorum_panic:
      return "cluster does not have quorum";
    case Why::active_there:
      return fmt::format("{} is thought to be active there", resource());
    case Why::failed_there:
      return fmt::format("{} failed there", resource());
    case Why::ticket_lost:
      return "deadman ticket was lost";
    case Why::connection_lost:
      return "remote connection is unrecoverable";
    case Why::guest_unclean:
      return "guest is unclean";
    case Why::unfencing:
      return fmt::format("required by {} monitor", resource());
    case Why::loop:
      return "a loop of orders";
  }
  return "";
}

}  // namespace relevo::scheduler
