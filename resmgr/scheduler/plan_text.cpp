// Formats the parts of a plan on demand: operation names and keys, agent attributes, summary lines and reasons.
// The strings follow the output of Pacemaker's crm_simulate. Summary lines and reasons also exist as messages.
#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "common/message/codes/scheduler.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::scheduler {
namespace {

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

// Each case below has a message code and the fixed text of crm_simulate. The template parameter `Output` selects one
// of the two.

/// Builds the fixed text of crm_simulate.
struct FixedOutput {
  using Text = std::string;
  static Text name(const std::string& value) { return value; }
  template <class... Args>
  static Text make(MessageId /*code*/, fmt::format_string<const Args&...> format, const Args&... args) {
    return fmt::format(format, args...);
  }
};

/// Builds a message.
struct MessageOutput {
  using Text = UserMessage;
  static Text name(const std::string& value) { return verbatim(value); }
  template <std::size_t N, class... Args>
  static Text make(MessageCode<N> code, std::string_view /*format*/, const Args&... args) {
    return code(args...);
  }
};

struct VerdictName {
  MessageCode<0> code;
  std::string_view text;
};

const VerdictName& verdict_name(Verdict verdict) {
  static constexpr VerdictName names[] = {
      {msg::scheduler::verdict_leave, "Leave"},
      {msg::scheduler::verdict_start, "Start"},
      {msg::scheduler::verdict_stop, "Stop"},
      {msg::scheduler::verdict_move, "Move"},
      {msg::scheduler::verdict_migrate, "Migrate"},
      {msg::scheduler::verdict_restart, "Restart"},
      {msg::scheduler::verdict_recover, "Recover"},
      {msg::scheduler::verdict_reload, "Reload"},
      {msg::scheduler::verdict_promote, "Promote"},
      {msg::scheduler::verdict_demote, "Demote"},
      {msg::scheduler::verdict_repromote, "Re-promote"},
  };
  static_assert(std::size(names) == static_cast<std::size_t>(Verdict::repromote) + 1);
  return names[static_cast<std::size_t>(verdict)];
}

template <class Output>
typename Output::Text describe_role(bool active, bool promoted) {
  if (!active) return Output::make(msg::scheduler::role_stopped, "Stopped");
  return promoted ? Output::make(msg::scheduler::role_promoted, "Promoted")
                  : Output::make(msg::scheduler::role_unpromoted, "Unpromoted");
}

template <class Output>
typename Output::Text describe_details(const Plan& plan, const Placement& placement) {
  const std::string &from = node_name(plan, placement.from), &to = node_name(plan, placement.to);
  const bool moves = !from.empty() && !to.empty() && from != to;
  const bool stops = to.empty() || (moves && placement.verdict == Verdict::stop);
  if (!placement.promotable) {
    if (moves && !stops) return Output::make(msg::scheduler::details_move, "{} -> {}", from, to);
    return Output::make(msg::scheduler::details_node, "{}", stops ? from : to);
  }
  const auto was = describe_role<Output>(!from.empty(), placement.was_promoted);
  if (stops) return Output::make(msg::scheduler::details_role, "{} {}", was, from);
  const auto is = describe_role<Output>(true, placement.promoted);
  if (moves && was == is) return Output::make(msg::scheduler::details_role_move, "{} {} -> {}", was, from, to);
  if (moves) return Output::make(msg::scheduler::details_role_change_move, "{} {} -> {} {}", was, from, is, to);
  if (was == is || (from.empty() && !placement.promoted))
    return Output::make(msg::scheduler::details_role, "{} {}", is, to);
  return Output::make(msg::scheduler::details_role_change, "{} -> {} {}", was, is, to);
}

template <class Output>
typename Output::Text describe_reason(const Plan& plan, const Because& because) {
  const auto resource = [&] {
    return because.subject < plan.resources.size() ? Output::name(plan.resources[because.subject].instance)
                                                   : Output::make(msg::scheduler::another_resource, "another resource");
  };
  const auto node = [&] { return node_name(plan, because.subject); };
  switch (because.why) {
    case Why::none:
    case Why::wanted:
      return {};
    case Why::no_place:
      return Output::make(msg::scheduler::node_availability, "node availability");
    case Why::better_place:
      return Output::make(msg::scheduler::other_node_preferred, "another node being preferred");
    case Why::definition_changed:
      return Output::make(msg::scheduler::definition_changed, "resource definition change");
    case Why::storage_lost:
      return Output::make(msg::scheduler::storage_lost, "loss of storage access");
    case Why::device_changed:
      return Output::make(msg::scheduler::device_parameters_changed, "Device parameters changed");
    case Why::failed:
      if (because.node == no_entry || because.task == Task::milestone)
        return Output::make(msg::scheduler::resource_failure, "its failure");
      return Output::make(msg::scheduler::operation_failure, "its failed {} on {}", operation_name(because.task),
                          node_name(plan, because.node));
    case Why::needs_restart:
      return Output::make(msg::scheduler::required_action, "required {} {}", resource(), action_word(because.task));
    case Why::needs_missing:
      return Output::make(msg::scheduler::unrunnable_action, "unrunnable {} {}", resource(), action_word(because.task));
    case Why::node_lost:
      return Output::make(msg::scheduler::node_lost, "the loss of {}", node());
    case Why::node_standby:
      return Output::make(msg::scheduler::node_standby, "{} being in standby", node());
    case Why::node_leaves:
      return Output::make(msg::scheduler::node_shutdown, "{} shutting down", node());
    case Why::no_quorum:
      return Output::make(msg::scheduler::no_quorum, "no quorum");
    case Why::no_fence_device:
      return Output::make(msg::scheduler::no_fence_device, "the lack of a fence device");
    case Why::quorum_freeze:
      return Output::make(msg::scheduler::quorum_freeze, "quorum freeze");
    case Why::together_with:
      return Output::make(msg::scheduler::colocation, "colocation with {}", resource());
    case Why::active_twice:
      return Output::make(msg::scheduler::multiple_active, "being multiply active");
    case Why::unmanaged:
      return Output::make(msg::scheduler::unmanaged, "being unmanaged");
    case Why::maintenance:
      return Output::make(msg::scheduler::maintenance, "maintenance");
    case Why::guarded:
      return Output::make(msg::scheduler::guard_time, "guard time after losing {}", node());
    case Why::locked:
      return Output::make(msg::scheduler::shutdown_lock, "its shutdown lock on {}", node());
    case Why::unknown_state:
      return because.subject == no_entry
                 ? Output::make(msg::scheduler::unknown_state_on_joining_node, "its unknown state on a joining node")
                 : Output::make(msg::scheduler::unknown_state, "its unknown state on {}", node());
    case Why::removed:
      return Output::make(msg::scheduler::resource_removed, "its removal from the configuration");
    case Why::expired_failure:
      return Output::make(msg::scheduler::failure_expired, "an expired failure");
    case Why::cannot_stop:
      return Output::make(msg::scheduler::cannot_stop, "{}, which cannot be stopped", resource());
    case Why::cannot_fence:
      return Output::make(msg::scheduler::cannot_fence, "{}, which cannot be fenced", node());
    case Why::peer_gone:
      return Output::make(msg::scheduler::peer_left, "peer is no longer part of the cluster");
    case Why::process_gone:
      return Output::make(msg::scheduler::peer_process_lost, "peer process is no longer available");
    case Why::join_refused:
      return Output::make(msg::scheduler::peer_join_refused, "peer failed Pacemaker membership criteria");
    case Why::never_seen:
      return because.subject == no_entry
                 ? Output::make(msg::scheduler::peer_never_seen, "peer has not been seen by the cluster")
                 : Output::make(msg::scheduler::peer_join_timeout,
                                "peer pending timed out on joining the process group");
    case Why::asked_to_terminate:
      return Output::make(msg::scheduler::termination_requested, "termination was requested");
    case Why::quorum_panic:
      return Output::make(msg::scheduler::cluster_without_quorum, "cluster does not have quorum");
    case Why::active_there:
      return Output::make(msg::scheduler::resource_may_be_active, "{} is thought to be active there", resource());
    case Why::failed_there:
      return Output::make(msg::scheduler::resource_failed_on_target, "{} failed there", resource());
    case Why::ticket_lost:
      return Output::make(msg::scheduler::ticket_lost, "deadman ticket was lost");
    case Why::connection_lost:
      return Output::make(msg::scheduler::remote_connection_lost, "remote connection is unrecoverable");
    case Why::guest_unclean:
      return Output::make(msg::scheduler::guest_unclean, "guest is unclean");
    case Why::unfencing:
      return Output::make(msg::scheduler::unfencing_required, "required by {} monitor", resource());
    case Why::loop:
      return Output::make(msg::scheduler::ordering_cycle, "an ordering cycle");
  }
  return {};
}

}  // namespace

const std::string& node_name(const Plan& plan, std::uint32_t node) {
  static const std::string no_node;
  return node < plan.nodes.size() ? plan.nodes[node].name : no_node;
}

const PlannedResource& resource_at(const Plan& plan, std::uint32_t resource) {
  static const PlannedResource no_resource{};
  return resource < plan.resources.size() ? plan.resources[resource] : no_resource;
}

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
  if (action.expected_rc != model::ocf_ok) meta("op_target_rc", std::to_string(action.expected_rc));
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

std::string_view word(Verdict verdict) { return verdict_name(verdict).text; }

std::string details(const Plan& plan, const Placement& placement) {
  return describe_details<FixedOutput>(plan, placement);
}

std::string text_of(const Plan& plan, const Because& because) { return describe_reason<FixedOutput>(plan, because); }

UserMessage verdict_message(Verdict verdict) { return verdict_name(verdict).code(); }

UserMessage details_message(const Plan& plan, const Placement& placement) {
  return describe_details<MessageOutput>(plan, placement);
}

UserMessage reason_message(const Plan& plan, const Because& because) {
  return describe_reason<MessageOutput>(plan, because);
}

UserMessage reason_message(const Plan& plan, const Action& action) {
  const Hold* hold = find_hold(plan, action);
  return hold != nullptr ? hold->reason : reason_message(plan, action.because);
}

UserMessage reason_message(const Plan& plan, const Placement& placement) {
  const Hold* hold = find_hold(plan, placement);
  return hold != nullptr ? hold->reason : reason_message(plan, placement.because);
}

}  // namespace relevo::scheduler
