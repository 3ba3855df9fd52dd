// Compares each instance with its placement and its configured parameters, and decides whether it needs a recovery,
// restart, reload or move.
#include <algorithm>
#include <map>
#include <string>

#include "resmgr/cib/attributes/arrival.hpp"
#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::scheduler {
namespace {

/// Computes the InstanceDiff of single instances.
class InstanceComparer {
 public:
  InstanceComparer(const ClusterState& cluster, const PlacementResult& placement, const PlanOptions& options)
      : cluster_(cluster), placement_(placement), options_(options) {}
  InstanceDiff diff(InstanceIndex i) const;

 private:
  void compare_on_assigned_node(InstanceIndex i, const ResourceHistory& history, InstanceDiff& diff) const;
  [[nodiscard]] bool can_live_migrate(InstanceIndex i, const ResourceHistory& history) const;
  [[nodiscard]] std::optional<Migration> find_detour(InstanceIndex i) const;

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const PlanOptions& options_;
};

/// Returns true if the instance can leave the record's node by live migration instead of a stop and a start.
bool InstanceComparer::can_live_migrate(InstanceIndex i, const ResourceHistory& history) const {
  const Resource& resource = cluster_.resources[cluster_.instances[i].resource];
  const Node& node = cluster_.nodes[history.node];
  // A pending migration can be repeated, but not redirected. A pending stop leaves nothing to migrate.
  const auto target = pending_migration_target(cluster_, history);
  if ((target && target != placement_.assignments[i].assigned) || history.pending == AgentTask::stop ||
      history.lost_source)
    return false;
  // Only a healthy instance on a reachable node can migrate. Its own history must show it as active: the role can also
  // come from an unfinished migration to this node.
  return resource.options.allow_migrate && !history.failed() && node.online && !placement_.nodes[history.node].fence &&
         history.pending != AgentTask::start && is_active(history.role) && !is_known_stopped(cluster_, &history);
}

/// Returns the migration in progress if the instance is no longer assigned to its target and both nodes can finish it.
/// If the target goes into standby or shuts down, the instance then migrates a second time instead of restarting.
std::optional<Migration> InstanceComparer::find_detour(InstanceIndex i) const {
  const Instance& instance = cluster_.instances[i];
  if (!cluster_.resources[instance.resource].options.allow_migrate || enclosing_clone(cluster_, instance.resource) ||
      instance.remote_node)
    return std::nullopt;
  const auto assigned = placement_.assignments[i].assigned;
  auto migration = instance.migration;
  // A resource that should stay on the source can wait for the result of migrate_to, unless the target is being
  // emptied. The resources that it needs there would then stop too early.
  const ResourceHistory& first = cluster_.histories[instance.active.front()];
  if (const auto target = pending_migration_target(cluster_, first);
      target && instance.active.size() == 1 && (first.node != assigned || !placement_.nodes[*target].available))
    migration = Migration{first.node, *target, true};
  if (!migration || migration->target == assigned) return std::nullopt;
  if (migration->incomplete && options_.may_complete_migration &&
      !options_.may_complete_migration(std::string(cluster_.nodes[migration->target].name),
                                       std::string(cluster_.resources[instance.resource].id)))
    return std::nullopt;
  for (const NodeIndex n : {migration->source, migration->target})
    if (!cluster_.nodes[n].online || cluster_.nodes[n].maintenance || placement_.nodes[n].fence) return std::nullopt;
  // A pending stop means that an earlier plan has given up the migration, unless it is the last step on the source.
  const bool is_abandoned = std::ranges::any_of(instance.active, [&](HistoryIndex r) {
    const ResourceHistory& history = cluster_.histories[r];
    return history.failed() ||
           (history.pending == AgentTask::stop && (migration->incomplete || history.node == migration->target));
  });
  return is_abandoned ? std::nullopt : migration;
}

/// Returns the task that the plan names for a failed agent action. Task::milestone means that it names none.
Task failed_task(AgentTask task) {
  switch (task) {
    case AgentTask::start:
      return Task::start;
    case AgentTask::stop:
      return Task::stop;
    case AgentTask::promote:
      return Task::promote;
    case AgentTask::demote:
      return Task::demote;
    case AgentTask::monitor:
      return Task::monitor;
    case AgentTask::migrate_to:
      return Task::migrate_to;
    case AgentTask::migrate_from:
      return Task::migrate_from;
    case AgentTask::none:
    case AgentTask::notify:
    case AgentTask::reload:
    case AgentTask::other:
      break;
  }
  return Task::milestone;
}

Why reason_to_leave(const Node& node) {
  if (!node.online) return Why::node_lost;
  if (node.standby) return Why::node_standby;
  return node.shutdown ? Why::node_leaves : Why::better_place;
}

/// Returns the reason for a recovery, with the failed operation and its node.
Because failure_of(const ClusterState& cluster, const ResourceHistory& history, InstanceIndex i) {
  return {Why::failed, failed_task(cluster.entries[*history.failure].task), i.value, no_entry, history.node.value};
}

/// Handles an instance that is active only on its assigned node. In order of precedence, it checks for a failure, a
/// changed agent, a pending operation and changed parameters.
void InstanceComparer::compare_on_assigned_node(InstanceIndex i, const ResourceHistory& history,
                                                InstanceDiff& diff) const {
  if (history.failed()) {
    diff.failed = true;
    diff.because = failure_of(cluster_, history, i);
    if (history.response == OnFail::demote)
      diff.promoted = RestartNeed::required;
    else
      diff.running = RestartNeed::required;
    return;
  }
  if (history.lost_source) {
    diff.running = RestartNeed::required;
    diff.because = {Why::node_lost, Task::start, history.lost_source->value, no_entry};
    return;
  }
  if (history.agent_changed) {
    diff.running = RestartNeed::required;
    diff.because = {Why::definition_changed, Task::start, i.value, no_entry};
    return;
  }
  diff.repeat = history.pending == AgentTask::start;
  // A pending demote cannot be called off. It is repeated, and the role is restored afterwards.
  if (history.pending == AgentTask::demote) diff.promoted = RestartNeed::required;
  const ParameterChange change = change_since_start(cluster_, i, history, options_.is_saved);
  if (change == ParameterChange::none) return;
  // With no-quorum-policy=freeze, the change is deferred, because the resource could not start again without quorum.
  const bool frozen = !cluster_.quorum && cluster_.options.no_quorum == QuorumPolicy::freeze;
  if (frozen && cluster_.resources[cluster_.instances[i].resource].options.requires_ != Requires::nothing) return;
  // The old parameters stay in the history, so that a later plan unfences the node.
  diff.is_change_deferred =
      defers_device_changes(cluster_.nodes[history.node]) && provides_unfencing(cluster_, history.resource);
  if (diff.is_change_deferred) return;
  diff.because = {Why::definition_changed, Task::start, i.value, no_entry};
  // A resource whose start is still pending cannot be reloaded.
  if (change == ParameterChange::reload && !diff.repeat)
    diff.reload = true;
  else
    diff.running = RestartNeed::optional;
}

InstanceDiff InstanceComparer::diff(InstanceIndex i) const {
  const Instance& instance = cluster_.instances[i];
  const Assignment& assignment = placement_.assignments[i];
  InstanceDiff diff;
  for (const HistoryIndex r : instance.active) diff.failed |= cluster_.histories[r].failed();
  const bool runs = std::any_of(instance.active.begin(), instance.active.end(),
                                [&](HistoryIndex r) { return may_run(cluster_.histories[r]); });
  // Plain starts and stops need nothing here. They follow from State::now and State::later.
  if (!runs || !assignment.assigned || assignment.is_held()) return diff;
  const ResourceHistory* here = nullptr;
  for (const HistoryIndex r : instance.active)
    if (cluster_.histories[r].node == *assignment.assigned) here = &cluster_.histories[r];
  diff.detour = find_detour(i);
  if (diff.detour) {
    diff.running = RestartNeed::required;
    diff.can_migrate = true;
    diff.because = {reason_to_leave(cluster_.nodes[diff.detour->target]), Task::start, diff.detour->target.value,
                    no_entry};
    return diff;
  }
  if (instance.migration) {
    // An unfinished live migration continues if the target is still the assigned node and nothing has failed.
    // Otherwise the resource is stopped on both nodes.
    const bool continues = assignment.assigned == instance.migration->target && !diff.failed;
    if (!continues) {
      diff.running = RestartNeed::required;
      diff.because = {Why::active_twice, Task::start, i.value, no_entry};
    } else if (instance.migration->incomplete) {
      diff.running = RestartNeed::optional;
      diff.can_migrate = true;
    } else {
      diff.stop_extra = true;
    }
    return diff;
  }
  if (instance.incumbent && here == &cluster_.histories[*instance.incumbent]) {
    // A probe often fails on a node that has just booted and lacks its disks. The stop there removes the doubt.
    diff.stop_extra = true;
    diff.repeat = here->pending == AgentTask::start;
    const ResourceHistory& other = cluster_.histories[instance.active.back()];
    diff.because = other.failed() ? failure_of(cluster_, other, i)
                                  : Because{Why::node_lost, Task::start, other.node.value, no_entry};
    return diff;
  }
  if (instance.active.size() > 1) {
    const Resource& resource = cluster_.resources[instance.resource];
    const bool is_extra = resource.options.multiple_active == MultipleActive::stop_unexpected;
    // With stop_unexpected, the instance on the assigned node keeps running. So does a fence device if another node on
    // which it is active is being fenced. In all other cases, the resource is stopped everywhere and started again.
    const bool keeps = is_extra || (resource.is_fence_device() &&
                                    std::any_of(instance.active.begin(), instance.active.end(), [&](HistoryIndex r) {
                                      return placement_.nodes[cluster_.histories[r].node].fence;
                                    }));
    if (keeps && here != nullptr && !here->failed()) {
      diff.stop_extra = is_extra;
      if (is_extra) diff.because = {Why::active_twice, Task::start, i.value, no_entry};
      diff.repeat = here->pending == AgentTask::start;
      return diff;
    }
    diff.running = RestartNeed::required;
    diff.because = {Why::active_twice, Task::start, i.value, no_entry};
    return diff;
  }
  if (here != nullptr) {
    compare_on_assigned_node(i, *here, diff);
    return diff;
  }
  // The instance moves. If it only prefers the other node, the move is dropped when it could not start there.
  const ResourceHistory& there = cluster_.histories[instance.active.front()];
  const Node& node = cluster_.nodes[there.node];
  // A migration waits for the disk of its target. A node whose shutdown timed out in that wait would be fenced.
  const bool would_wait = node.shutdown && value_of(cluster_.nodes[*assignment.assigned].attributes,
                                                    attributes::unrecorded_arrival_attribute());
  diff.can_migrate = !would_wait && can_live_migrate(i, there);
  const bool must_move = there.failed() || placement_.nodes[there.node].fence ||
                         !placement_.nodes[there.node].available || !node.online || assignment.must_leave ||
                         there.pending == AgentTask::stop;
  diff.running = must_move ? RestartNeed::required : RestartNeed::optional;
  diff.because = there.failed() ? failure_of(cluster_, there, i)
                                : Because{reason_to_leave(node), Task::start, there.node.value, no_entry};
  return diff;
}

/// Finds the guest and bundle nodes whose state is unknown, and schedules a restart of their containers.
/// Stopping the container counts as fencing the node, so all resources in it must start again.
void find_lost_guests(const ClusterState& cluster, const PlacementResult& placement, InstanceDiffs& diffs) {
  std::vector<bool> has_resources(cluster.nodes.size(), false);
  std::vector<bool> must_fence(cluster.nodes.size(), false);  // After a failed stop in the guest, or on-fail=fence.
  for (const InstanceIndex i : cluster.instances.indexes())
    for (const HistoryIndex r : cluster.instances[i].active) {
      const ResourceHistory& history = cluster.histories[r];
      has_resources[history.node.value] = true;
      if (history.fence && is_managed(cluster, i)) must_fence[history.node.value] = true;
    }
  const auto require_restart = [&](InstanceIndex i, InstanceIndex because_of) {
    if (cluster.instances[i].active.empty() || !placement.assignments[i].assigned || placement.assignments[i].is_held())
      return;
    diffs[i].running = RestartNeed::required;
    diffs[i].can_migrate = false;
    diffs[i].because = {Why::guest_unclean, Task::start, because_of.value, no_entry};
  };
  for (const NodeIndex n : cluster.nodes.indexes()) {
    const Node& node = cluster.nodes[n];
    if (!node.container || !node.connection || placement.assignments[*node.container].is_held()) continue;
    const std::vector<HistoryIndex>& outer = cluster.instances[*node.container].active;
    const bool host_lost = std::any_of(
        outer.begin(), outer.end(), [&](HistoryIndex r) { return placement.nodes[cluster.histories[r].node].fence; });
    const bool gone = has_resources[n.value] && (!node.online || outer.empty());
    diffs[*node.container].failed |= must_fence[n.value];
    diffs[*node.connection].guest_lost = host_lost || gone || placement.nodes[n].fence ||
                                         diffs[*node.container].failed || diffs[*node.connection].failed;
    if (diffs[*node.connection].guest_lost) require_restart(*node.container, *node.connection);
  }
  for (const InstanceIndex i : diffs.indexes())
    for (const HistoryIndex r : cluster.instances[i].active) {
      const auto& connection = cluster.nodes[cluster.histories[r].node].connection;
      if (connection && diffs[*connection].guest_lost) require_restart(i, *connection);
    }
}

/// When the parameters of an unfencing device change, its node is unfenced again. Resources there that require fencing
/// are stopped before that and started afterwards.
void restart_for_unfencing(const ClusterState& cluster, const PlacementResult& placement, InstanceIndex device,
                           InstanceDiffs& diffs) {
  if (diffs[device].because.why != Why::definition_changed) return;
  for (const InstanceIndex i : diffs.indexes()) {
    const Assignment& assignment = placement.assignments[i];
    const bool requires_fencing =
        cluster.resources[cluster.instances[i].resource].options.requires_ >= Requires::fencing;
    if (!requires_fencing || !assignment.current || assignment.current != placement.assignments[device].current)
      continue;
    if (assignment.assigned != assignment.current || assignment.is_held() || diffs[i].running != RestartNeed::none)
      continue;
    diffs[i].running = RestartNeed::required;
    diffs[i].because = {Why::device_changed, Task::start, device.value, no_entry};
  }
}

/// Stops the copies that may have stale data, so that their node can be unfenced. They must not migrate either.
void restart_stale_copies(const ClusterState& cluster, const PlacementResult& placement, InstanceDiffs& diffs) {
  const auto forbid_migration = [](InstanceDiff& diff) {
    diff.can_migrate = diff.stop_extra = false;
    diff.detour.reset();
  };
  for (const ResourceHistory& copy : cluster.histories) {
    if (!is_stale_copy(cluster, copy)) continue;
    const Assignment& assignment = placement.assignments[*copy.instance];
    if (!assignment.assigned || assignment.is_held()) continue;
    InstanceDiff& diff = diffs[*copy.instance];
    if (!diff.failed) diff.because = {Why::storage_lost, Task::start, copy.node.value, no_entry};
    diff.running = RestartNeed::required;
    forbid_migration(diff);
  }
  // A migration to that node would wait for the unfencing, and the stops before the unfencing for the migration.
  for (const InstanceIndex i : diffs.indexes())
    if (const auto node = placement.assignments[i].assigned;
        node && diffs[i].can_migrate && has_lost_storage(cluster.nodes[*node]))
      forbid_migration(diffs[i]);
}

}  // namespace

InstanceDiffs diff_instances(const ClusterState& cluster, const PlacementResult& placement,
                             const PlanOptions& options) {
  InstanceDiffs diffs(cluster.instances.size());
  const InstanceComparer comparer(cluster, placement, options);
  for (const InstanceIndex i : diffs.indexes()) diffs[i] = comparer.diff(i);
  find_lost_guests(cluster, placement, diffs);
  const std::vector<ResourceIndex> devices = unfencing_devices(cluster);
  for (const ResourceIndex device : devices)
    for (const InstanceIndex i : cluster.resources[device].instances)
      restart_for_unfencing(cluster, placement, i, diffs);
  if (!devices.empty()) restart_stale_copies(cluster, placement, diffs);
  // Apply on-fail=restart-container.
  for (const ResourceHistory& history : cluster.histories) {
    if (!history.failed() || history.response != OnFail::restart_container || !history.instance) continue;
    const auto container = find_resource(cluster, cluster.resources[history.resource].options.container);
    if (!container || cluster.resources[*container].instances.empty()) continue;
    const InstanceIndex outer = cluster.resources[*container].instances[0];
    if (cluster.instances[outer].active.empty() || placement.assignments[outer].is_held()) continue;
    diffs[outer].running = RestartNeed::required;
    diffs[outer].can_migrate = false;
    diffs[outer].because = {Why::guest_unclean, Task::start, history.instance->value, no_entry};
  }
  return diffs;
}

}  // namespace relevo::scheduler
