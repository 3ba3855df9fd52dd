// Creates the fence and unfence actions for cluster nodes and remote nodes, and applies priority-fencing-delay.
#include <algorithm>
#include <array>
#include <set>

#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/step_parts.hpp"
#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

/// Translates a FenceCause into the reason that the plan reports. The array is indexed by FenceCause.
Because why_fenced(const Fate& fate, NodeIndex node) {
  // With the node as its subject, Why::never_seen means that the node has exceeded node-pending-timeout.
  if (fate.cause == FenceCause::pending_too_long) return {Why::never_seen, Task::start, node.value, no_entry};
  constexpr std::array in_order_of_causes{
      Why::peer_gone,    Why::peer_gone,       Why::process_gone, Why::join_refused,       Why::never_seen,
      Why::never_seen,   Why::active_there,    Why::failed_there, Why::asked_to_terminate, Why::ticket_lost,
      Why::quorum_panic, Why::connection_lost, Why::guest_unclean};
  static_assert(in_order_of_causes.size() == static_cast<std::size_t>(FenceCause::guest_unclean) + 1);
  return {in_order_of_causes[static_cast<std::size_t>(fate.cause)], Task::start,
          fate.subject ? fate.subject->value : no_entry, no_entry};
}

/// Returns true if a fence device fences this node. Guest and bundle nodes are fenced by stopping their container.
bool is_fenced_by_device(const Node& node) { return node.kind == NodeKind::member || node.kind == NodeKind::remote; }

/// Returns true if the node's history shows the device with other parameters than the configuration has now.
bool has_old_parameters(const Decided& d, InstanceIndex device, const Record& record) {
  if (may_run(record)) {
    // Only a restart or reload records the new parameters. Without one, every plan would unfence the node again.
    const Course& course = d.courses[running_state(device)];
    return (course.ends || course.moves || d.needs[device].reload) &&
           change_since_start(d.facts, device, record, d.options.is_saved) != Change::none;
  }
  // Where the device does not run, its last probe or stop tells which parameters the node has seen.
  const Event* last = nullptr;
  for (const EventIndex e : record.events)
    if (d.facts.events[e].interval.count() == 0) last = &d.facts.events[e];
  // Only a completed operation (op-status 0) counts.
  if (last == nullptr || last->status != 0 || last->text("op-digest").empty()) return false;
  if (last->task != AgentTask::monitor && last->task != AgentTask::stop) return false;
  const auto operation = find_operation(d.facts, record.resource, last->operation, Milliseconds{0});
  return change_of(d.facts, *last, device, record.node, operation, d.options.is_saved) != Change::none;
}

/// Returns why an already unfenced node must be unfenced again: a device is new to it, or has other parameters.
std::optional<Because> why_unfenced_again(const Decided& d, const std::vector<ResourceIndex>& devices,
                                          const Discoveries& discoveries, NodeIndex n, Steps& steps) {
  std::optional<Because> because;
  if (d.facts.nodes[n].kind != NodeKind::member) return because;  // Remote nodes have no history of fence devices.
  for (const ResourceIndex device : devices) {
    const InstanceIndex first = d.facts.resources[device].instances[0];
    const Record* record = record_at(d.facts, first, n);
    if (record == nullptr) {
      // The probe that follows the unfencing creates the history, so this happens once.
      if (!because && d.facts.options.startup_probes && discoveries.allow(device, n))
        because = Because{Why::unfencing, Task::start, first.value, no_entry};
    } else if (has_old_parameters(d, record->instance.value_or(first), *record)) {
      because = Because{Why::device_changed, Task::start, first.value, no_entry};
      if (!may_run(*record)) steps.outdated_devices.emplace(device, n);
    }
  }
  return because;
}

/// Unfences each node that has not been unfenced since it joined, or not by the devices as they are configured now.
/// One action covers all devices: the fencer runs `on` on each of them, whatever the fencing levels say.
void add_unfences(const Decided& d, Steps& steps) {
  const std::vector<ResourceIndex> devices = unfencing_devices(d.facts);
  if (devices.empty()) return;
  const Discoveries discoveries(d.facts);
  const Because first_time{Why::unfencing, Task::start, d.facts.resources[devices.front()].instances[0].value,
                           no_entry};
  const std::uint32_t how = steps.add(Attributes{{"stonith_action", "on"}});
  for (const NodeIndex n : d.facts.nodes.indexes()) {
    const Node& node = d.facts.nodes[n];
    if (!is_reachable(d, n) || node.pending || node.unclean || d.places.fates[n].fence || !is_fenced_by_device(node))
      continue;
    const bool is_unfenced = value_of(node.attributes, "#node-unfenced").value_or("0") != "0";
    const std::optional<Because> again = why_unfenced_again(d, devices, discoveries, n, steps);
    if (is_unfenced && !again) continue;
    steps.unfences[n] = steps.add(action(Task::unfence, n, is_unfenced ? *again : first_time));
    steps.actions[steps.unfences[n]].meta = how;
  }
}

/// Returns the priority of each cluster node: the sum over the resources that are active on it, plus 1 for each
/// promoted instance that has a priority. What runs in a guest or bundle counts for the host of the container.
Table<NodeIndex, std::int64_t> node_priorities(const Facts& facts) {
  Table<NodeIndex, std::int64_t> priorities(facts.nodes.size());
  for (const Instance& instance : facts.instances) {
    const Resource& resource = facts.resources[instance.resource];
    const int priority = resource.options.priority;
    // The connection of a guest and the parts of a bundle inherit a priority, which must not count twice.
    if (priority == 0 || (resource.part != Part::none && resource.part != Part::content)) continue;
    for (const RecordIndex r : instance.active) {
      const Record& record = facts.records[r];
      const std::int64_t value = std::int64_t{priority} + (record.role == Role::promoted ? 1 : 0);
      priorities[record.node] += value;
      if (const auto container = facts.nodes[record.node].container)
        for (const RecordIndex host : facts.instances[*container].active) priorities[facts.records[host].node] += value;
    }
  }
  return priorities;
}

/// Returns the `priority-fencing-delay` in seconds for fencing each node, or an empty list if the option is not set.
///
/// In a split without a majority both sides fence each other. The delay lets the side with the most important
/// resources win: it applies to a lost node with the highest priority, unless all nodes have the same priority.
std::vector<std::string> delays_of(const Facts& facts) {
  const auto delay = std::chrono::duration_cast<std::chrono::seconds>(facts.options.duration("priority-fencing-delay"));
  if (delay.count() <= 0) return {};
  std::vector<std::string> delays(facts.nodes.size(), "0");
  const Table<NodeIndex, std::int64_t> priorities = node_priorities(facts);
  std::vector<NodeIndex> members, lost;
  std::set<std::int64_t> distinct;
  for (const NodeIndex n : facts.nodes.indexes()) {
    if (facts.nodes[n].kind != NodeKind::member) continue;
    members.push_back(n);
    distinct.insert(priorities[n]);
    if (!facts.nodes[n].online) lost.push_back(n);
  }
  const bool has_majority = 2 * lost.size() < members.size();
  if (has_majority || distinct.size() < 2) return delays;
  for (const NodeIndex n : lost)
    if (priorities[n] == *distinct.rbegin()) delays[n.value] = std::to_string(delay.count());
  return delays;
}

}  // namespace

void add_fences(const Decided& d, Steps& steps) {
  std::vector<ActionId> all;
  ActionId last = no_entry;  // The fence action for the DC.
  const std::string_view word = d.facts.options.text("stonith-action");
  const Attributes how{{"stonith_action", word == "poweroff" ? "off" : std::string(word)}};
  const std::vector<std::string> delays = delays_of(d.facts);
  for (const NodeIndex n : d.facts.nodes.indexes()) {
    if (!d.places.fates[n].fence || !is_fenced_by_device(d.facts.nodes[n])) continue;
    const ActionId fence = steps.add(action(Task::fence, n, why_fenced(d.places.fates[n], n)));
    Attributes meta = how;
    if (!delays.empty()) meta.insert(meta.begin(), {"priority_fencing_delay", delays[n.value]});
    steps.actions[fence].meta = steps.add(std::move(meta));
    steps.fences[n] = fence;
    if (d.facts.nodes[n].coordinator)
      last = fence;
    else
      all.push_back(fence);
  }
  // Without concurrent-fencing, nodes are fenced one at a time. The DC is always last, because it executes the plan.
  if (!d.facts.options.concurrent_fencing)
    for (std::size_t i = 1; i < all.size(); ++i) steps.wait(all[i - 1], all[i]);
  if (last != no_entry)
    for (const ActionId fence : all) steps.wait(fence, last);
  add_unfences(d, steps);
}

}  // namespace relevo::scheduler
