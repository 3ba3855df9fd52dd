// Creates the fence and unfence actions for cluster nodes and remote nodes, and applies priority-fencing-delay.
#include <algorithm>
#include <set>

#include "resmgr/scheduler/actions/action_helpers.hpp"
#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/discovery_rules.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::scheduler {
namespace {

/// Translates a FenceCause into the reason that the plan reports.
Why fence_reason(FenceCause cause) {
  switch (cause) {
    case FenceCause::controller_down:
      return Why::process_gone;
    case FenceCause::banned:
      return Why::join_refused;
    case FenceCause::pending_too_long:
    case FenceCause::never_seen:
      return Why::never_seen;
    case FenceCause::may_be_active:
      return Why::active_there;
    case FenceCause::resource_failed:
      return Why::failed_there;
    case FenceCause::requested:
      return Why::asked_to_terminate;
    case FenceCause::ticket_lost:
      return Why::ticket_lost;
    case FenceCause::no_quorum:
      return Why::quorum_panic;
    case FenceCause::connection_lost:
      return Why::connection_lost;
    case FenceCause::guest_unclean:
      return Why::guest_unclean;
    case FenceCause::none:
    case FenceCause::left_membership:
      break;
  }
  return Why::peer_gone;
}

/// Returns the reason why the node is fenced, with the instance or node that the reason refers to.
Because why_fenced(const NodeDecision& decision, NodeIndex node) {
  // With the node as its subject, Why::never_seen means that the node has exceeded node-pending-timeout.
  if (decision.cause == FenceCause::pending_too_long) return {Why::never_seen, Task::start, node.value, no_entry};
  return {fence_reason(decision.cause), Task::start, decision.subject ? decision.subject->value : no_entry, no_entry};
}

/// Returns true if a fence device fences this node. Guest and bundle nodes are fenced by stopping their container.
bool is_fenced_by_device(const Node& node) { return node.kind == NodeKind::cluster || node.kind == NodeKind::remote; }

/// Returns true if the node's history shows the device with other parameters than the configuration has now.
bool has_old_parameters(const SchedulingContext& ctx, InstanceIndex device, const ResourceHistory& history) {
  if (may_run(history)) {
    // Only a restart or reload records the new parameters. Without one, every plan would unfence the node again.
    const StateChange& change = ctx.changes[running_state(device)];
    return (change.ends || change.migrates || ctx.diffs[device].reload) &&
           change_since_start(ctx.cluster, device, history, ctx.options.is_saved) != ParameterChange::none;
  }
  // Where the device does not run, its last probe or stop tells which parameters the node has seen.
  const HistoryEntry* last = nullptr;
  for (const EntryIndex e : history.entries)
    if (ctx.cluster.entries[e].interval.count() == 0) last = &ctx.cluster.entries[e];
  // Only a completed operation counts.
  if (last == nullptr || !last->is_done() || last->text("op-digest").empty()) return false;
  if (last->task != AgentTask::monitor && last->task != AgentTask::stop) return false;
  const auto operation = find_operation(ctx.cluster, history.resource, last->operation, Milliseconds{0});
  return parameter_change(ctx.cluster, *last, device, history.node, operation, ctx.options.is_saved) !=
         ParameterChange::none;
}

/// Returns why an already unfenced node must be unfenced again: a device is new to it, or has other parameters.
std::optional<Because> why_unfenced_again(const SchedulingContext& ctx, const std::vector<ResourceIndex>& devices,
                                          const DiscoveryRules& discovery_rules, NodeIndex n, ActionGraph& graph) {
  std::optional<Because> because;
  if (ctx.cluster.nodes[n].kind != NodeKind::cluster) return because;  // Remote nodes have no history of fence devices.
  for (const ResourceIndex device : devices) {
    const InstanceIndex first = ctx.cluster.resources[device].instances[0];
    const ResourceHistory* history = history_at(ctx.cluster, first, n);
    if (history == nullptr) {
      // The probe that follows the unfencing creates the history, so this happens once.
      if (!because && ctx.cluster.options.startup_probes && discovery_rules.allows_probe(device, n))
        because = Because{Why::unfencing, Task::start, first.value, no_entry};
    } else if (!defers_device_changes(ctx.cluster.nodes[n]) &&
               has_old_parameters(ctx, history->instance.value_or(first), *history)) {
      because = Because{Why::device_changed, Task::start, first.value, no_entry};
      if (!may_run(*history)) graph.outdated_devices.emplace(device, n);
    }
  }
  return because;
}

/// Unfences each node that has not been unfenced since it joined, or not by the devices as they are configured now.
/// One action covers all devices: the fencer runs `on` on each of them, whatever the fencing levels say.
void add_unfences(const SchedulingContext& ctx, ActionGraph& graph) {
  const std::vector<ResourceIndex> devices = unfencing_devices(ctx.cluster);
  if (devices.empty()) return;
  const DiscoveryRules discovery_rules(ctx.cluster);
  const Because first_time{Why::unfencing, Task::start, ctx.cluster.resources[devices.front()].instances[0].value,
                           no_entry};
  const std::uint32_t fence_meta = graph.add(Attributes{{"stonith_action", "on"}});
  for (const NodeIndex n : ctx.cluster.nodes.indexes()) {
    const Node& node = ctx.cluster.nodes[n];
    if (!is_reachable(ctx, n) || node.pending || node.unclean || ctx.placement.nodes[n].fence ||
        !is_fenced_by_device(node))
      continue;
    const std::optional<Because> again = why_unfenced_again(ctx, devices, discovery_rules, n, graph);
    if (is_unfenced(node) && !again) continue;
    graph.unfences[n] = graph.add(action(Task::unfence, n, is_unfenced(node) ? *again : first_time));
    graph.actions[graph.unfences[n]].meta = fence_meta;
    if (awaits_storage_status(node)) graph.actions[graph.unfences[n]].runnable = false;
  }
}

/// Returns the priority of each cluster node: the sum over the resources that are active on it, plus 1 for each
/// promoted instance that has a priority. What runs in a guest or bundle counts for the host of the container.
Table<NodeIndex, std::int64_t> node_priorities(const ClusterState& cluster) {
  Table<NodeIndex, std::int64_t> priorities(cluster.nodes.size());
  for (const Instance& instance : cluster.instances) {
    const Resource& resource = cluster.resources[instance.resource];
    const int priority = resource.options.priority;
    // The connection of a guest and the parts of a bundle inherit a priority, which must not count twice.
    if (priority == 0 || (resource.part != BundlePart::none && resource.part != BundlePart::content)) continue;
    for (const HistoryIndex r : instance.active) {
      const ResourceHistory& history = cluster.histories[r];
      const std::int64_t value = std::int64_t{priority} + (history.role == Role::promoted ? 1 : 0);
      priorities[history.node] += value;
      if (const auto container = cluster.nodes[history.node].container)
        for (const HistoryIndex host : cluster.instances[*container].active)
          priorities[cluster.histories[host].node] += value;
    }
  }
  return priorities;
}

/// Returns the `priority-fencing-delay` in seconds for fencing each node, or an empty list if the option is not set.
///
/// In a split without a majority both sides fence each other. The delay lets the side with the most important
/// resources win: it applies to a lost node with the highest priority, unless all nodes have the same priority.
std::vector<std::string> fencing_delays(const ClusterState& cluster) {
  const auto delay =
      std::chrono::duration_cast<std::chrono::seconds>(cluster.options.duration("priority-fencing-delay"));
  if (delay.count() <= 0) return {};
  std::vector<std::string> delays(cluster.nodes.size(), "0");
  const Table<NodeIndex, std::int64_t> priorities = node_priorities(cluster);
  std::vector<NodeIndex> members, lost;
  std::set<std::int64_t> distinct;
  for (const NodeIndex n : cluster.nodes.indexes()) {
    if (cluster.nodes[n].kind != NodeKind::cluster) continue;
    members.push_back(n);
    distinct.insert(priorities[n]);
    if (!cluster.nodes[n].online) lost.push_back(n);
  }
  const bool has_majority = 2 * lost.size() < members.size();
  if (has_majority || distinct.size() < 2) return delays;
  for (const NodeIndex n : lost)
    if (priorities[n] == *distinct.rbegin()) delays[n.value] = std::to_string(delay.count());
  return delays;
}

}  // namespace

void add_fences(const SchedulingContext& ctx, ActionGraph& graph) {
  std::vector<ActionId> all;
  ActionId last = no_entry;  // The fence action for the DC.
  const std::string_view word = ctx.cluster.options.text("stonith-action");
  const Attributes fence_meta{{"stonith_action", word == "poweroff" ? "off" : std::string(word)}};
  const std::vector<std::string> delays = fencing_delays(ctx.cluster);
  for (const NodeIndex n : ctx.cluster.nodes.indexes()) {
    if (!ctx.placement.nodes[n].fence || !is_fenced_by_device(ctx.cluster.nodes[n])) continue;
    const ActionId fence = graph.add(action(Task::fence, n, why_fenced(ctx.placement.nodes[n], n)));
    Attributes meta = fence_meta;
    if (!delays.empty()) meta.insert(meta.begin(), {"priority_fencing_delay", delays[n.value]});
    graph.actions[fence].meta = graph.add(std::move(meta));
    graph.fences[n] = fence;
    if (ctx.cluster.nodes[n].is_dc)
      last = fence;
    else
      all.push_back(fence);
  }
  // Without concurrent-fencing, nodes are fenced one at a time. The DC is always last, because it executes the plan.
  if (!ctx.cluster.options.concurrent_fencing)
    for (std::size_t i = 1; i < all.size(); ++i) graph.add_dependency(all[i - 1], all[i]);
  if (last != no_entry)
    for (const ActionId fence : all) graph.add_dependency(fence, last);
  add_unfences(ctx, graph);
}

}  // namespace relevo::scheduler
