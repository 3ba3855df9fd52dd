// Implements build_actions(). Creates the resource operations, probes, history cleanups and node shutdowns, and blocks
// starts during the guard time.
#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/actions/action_helpers.hpp"
#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/discovery_rules.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::scheduler {
// ---- start, stop, promote, demote, migrate, reload

namespace {

/// Creates the operations of one instance and orders them among themselves.
class InstanceActionBuilder {
 public:
  InstanceActionBuilder(const SchedulingContext& ctx, ActionGraph& graph) : ctx_(ctx), graph_(graph) {}
  void make(InstanceIndex i);

 private:
  /// Returns the action that stops or demotes the instance on a node. On a node that is fenced, that is the fence
  /// action. Returns `no_entry` for an offline guest or bundle node, where no operation can run.
  ActionId add_stop_or_demote(Task task, InstanceIndex i, NodeIndex n, const Because& because);
  struct MigrationSteps {
    ActionId migrate_to = no_entry, migrate_from = no_entry, stop = no_entry;
  };
  MigrationSteps add_migration(InstanceIndex i, const Migration& migration, bool has_begun);
  void migrate(InstanceIndex i, InstanceActions& actions);
  void stop_on_migration_target(InstanceIndex i, const ResourceHistory& history, ActionId source_stop,
                                InstanceActions& actions);
  void add_demotes_and_stops(InstanceIndex i, InstanceActions& actions);

  const SchedulingContext& ctx_;
  ActionGraph& graph_;
};

ActionId InstanceActionBuilder::add_stop_or_demote(Task task, InstanceIndex i, NodeIndex n, const Because& because) {
  if (graph_.fences[n] != no_entry) return graph_.fences[n];
  if (ctx_.cluster.nodes[n].container && !ctx_.cluster.nodes[n].online) return no_entry;
  return graph_.add(action(task, i, n, because));
}

/// Adds the steps of a live migration: migrate_to on the source, migrate_from on the target, then a stop on the source.
/// With `has_begun`, migrate_to has succeeded and is not repeated.
InstanceActionBuilder::MigrationSteps InstanceActionBuilder::add_migration(InstanceIndex i, const Migration& migration,
                                                                           bool has_begun) {
  const Because because = ctx_.changes[running_state(i)].because;
  MigrationSteps steps;
  if (!has_begun) {
    steps.migrate_to = graph_.add(action(Task::migrate_to, i, migration.source, because));
    graph_.actions[steps.migrate_to].peer = migration.target.value;
  }
  if (migration.incomplete) {
    steps.migrate_from = graph_.add(action(Task::migrate_from, i, migration.target, because));
    graph_.actions[steps.migrate_from].peer = migration.source.value;
  }
  steps.stop = add_stop_or_demote(Task::stop, i, migration.source, because);
  graph_.add_dependency(graph_.unfences[migration.target], has_begun ? steps.migrate_from : steps.migrate_to);
  graph_.add_dependency(steps.migrate_to, steps.migrate_from);
  graph_.add_dependency(steps.migrate_from, steps.stop);
  return steps;
}

/// Moves the instance to its assigned node by live migration.
void InstanceActionBuilder::migrate(InstanceIndex i, InstanceActions& actions) {
  const Instance& instance = ctx_.cluster.instances[i];
  const auto& detour = ctx_.diffs[i].detour;
  const bool has_begun = instance.migration.has_value();
  const auto detour_steps = detour ? add_migration(i, *detour, has_begun) : MigrationSteps{};
  const NodeIndex source = detour               ? detour->target
                           : instance.migration ? instance.migration->source
                                                : ctx_.cluster.histories[instance.active.front()].node;
  const auto steps = add_migration(i, {source, *ctx_.placement.assignments[i].assigned, true}, has_begun && !detour);
  graph_.add_dependency(detour_steps.stop, steps.migrate_to);
  actions.detour = detour_steps.migrate_to;
  actions.migrate_to = steps.migrate_to;
  actions.migrate_from = steps.migrate_from;
  if (steps.stop != no_entry) actions.stops.push_back(steps.stop);
}

/// A live migration that has no result yet may have reached its target, so the resource is stopped there too.
void InstanceActionBuilder::stop_on_migration_target(InstanceIndex i, const ResourceHistory& history,
                                                     ActionId source_stop, InstanceActions& actions) {
  const std::optional<NodeIndex> target = pending_migration_target(ctx_.cluster, history);
  if (!target) return;
  // A target whose resource manager has vanished during its shutdown is offline, but has not been fenced yet. Its stop
  // cannot run, which blocks the start elsewhere.
  const Node& node = ctx_.cluster.nodes[*target];
  if (!node.online && graph_.fences[*target] == no_entry && !(node.shutdown && ctx_.cluster.options.fencing)) return;
  const auto& active = ctx_.cluster.instances[i].active;
  if (std::any_of(active.begin(), active.end(),
                  [&](HistoryIndex r) { return ctx_.cluster.histories[r].node == *target; }))
    return;
  const ActionId stop = add_stop_or_demote(Task::stop, i, *target, ctx_.changes[running_state(i)].because);
  if (stop == no_entry) return;
  if (!node.online && graph_.fences[*target] == no_entry) {
    graph_.actions[stop].runnable = false;
    graph_.actions[stop].because = {Why::guarded, Task::start, target->value, no_entry};
  }
  actions.stops.push_back(stop);
  // The migration can still arrive until the source has stopped.
  if (graph_.actions[stop].task == Task::stop && graph_.actions[source_stop].task == Task::stop)
    graph_.add_dependency(source_stop, stop);
}

/// Adds the demotes and stops. All demotes come before the first stop.
void InstanceActionBuilder::add_demotes_and_stops(InstanceIndex i, InstanceActions& actions) {
  const InstanceDiff& diff = ctx_.diffs[i];
  const StateChange &run = ctx_.changes[running_state(i)], &promotion = ctx_.changes[promoted_state(i)];
  const std::vector<HistoryIndex>& active = ctx_.cluster.instances[i].active;
  const auto leaves = [&](const ResourceHistory& history) {
    return may_run(history) &&
           (run.ends || (diff.stop_extra && history.node != ctx_.placement.assignments[i].assigned));
  };
  // If a resource is active on several nodes and promoted on one, its role on the others is in doubt.
  const bool any_promoted = std::any_of(
      active.begin(), active.end(), [&](HistoryIndex r) { return ctx_.cluster.histories[r].role == Role::promoted; });
  for (const HistoryIndex r : active) {
    const ResourceHistory& history = ctx_.cluster.histories[r];
    // A failed demote is followed by the stop. A pending demote counts as promoted, so two nodes that repeated theirs
    // would keep each other's role in doubt without end. Pacemaker repeats it.
    const bool is_in_doubt = any_promoted && !(history.demote_failed && ctx_.options.holds);
    if (!(is_in_doubt && leaves(history)) && !(history.role == Role::promoted && promotion.ends)) continue;
    const ActionId demote = add_stop_or_demote(Task::demote, i, history.node, promotion.because);
    if (demote != no_entry) actions.demotes.push_back(demote);
  }
  for (const HistoryIndex r : active) {
    const ResourceHistory& history = ctx_.cluster.histories[r];
    const ActionId stop = leaves(history) ? add_stop_or_demote(Task::stop, i, history.node, run.because) : no_entry;
    if (stop == no_entry) continue;
    if (graph_.actions[stop].task != Task::fence)
      for (const ActionId demote : actions.demotes) graph_.add_dependency(demote, stop);
    actions.stops.push_back(stop);
    // After a change to an unfencing device, the resource stops before the node is unfenced again.
    if (diff.because.why == Why::device_changed) graph_.add_dependency(stop, graph_.unfences[history.node]);
    // The device itself stops afterward. Its stop records the new parameters, so a plan that was interrupted between
    // the two would be followed by one without the unfencing.
    if (diff.because.why == Why::definition_changed && provides_unfencing(ctx_.cluster, history.resource))
      graph_.add_dependency(graph_.unfences[history.node], stop);
    stop_on_migration_target(i, history, stop, actions);
  }
}

void InstanceActionBuilder::make(InstanceIndex i) {
  const Instance& instance = ctx_.cluster.instances[i];
  const Assignment& assignment = ctx_.placement.assignments[i];
  const InstanceDiff& diff = ctx_.diffs[i];
  const StateChange &run = ctx_.changes[running_state(i)], &promotion = ctx_.changes[promoted_state(i)];
  InstanceActions& actions = graph_.instances[i];
  if (run.migrates) return migrate(i, actions);
  add_demotes_and_stops(i, actions);
  if (run.begins) {
    actions.start = graph_.add(action(Task::start, i, *assignment.assigned, run.because));
    // A start waits for all stops of the instance. Three kinds of resources need not wait for the fencing of their old
    // node: fence devices, anonymous clones that do not require fencing, and connections to remote nodes.
    const Resource& resource = ctx_.cluster.resources[instance.resource];
    const bool is_anonymous = enclosing_clone(ctx_.cluster, instance.resource) && !resource.clone.unique &&
                              resource.options.requires_ < Requires::fencing;
    const bool may_run_twice = resource.is_fence_device() || is_anonymous ||
                               (instance.remote_node && !ctx_.cluster.nodes[*instance.remote_node].container);
    for (const ActionId stop : actions.stops)
      if (!may_run_twice || graph_.actions[stop].task != Task::fence) graph_.add_dependency(stop, actions.start);
    // A connection starts only after the node that it connects to has been fenced.
    if (instance.remote_node) graph_.add_dependency(graph_.fences[*instance.remote_node], actions.start);
    graph_.add_dependency(graph_.unfences[*assignment.assigned], actions.start);
  } else if (diff.reload && run.holds && !run.ends) {
    actions.reload = graph_.add(action(Task::reload, i, *assignment.assigned, diff.because));
    if (provides_unfencing(ctx_.cluster, instance.resource))
      graph_.add_dependency(graph_.unfences[*assignment.assigned], actions.reload);
  }
  if (promotion.begins) {
    actions.promote = graph_.add(action(Task::promote, i, *assignment.assigned, promotion.because));
    graph_.add_dependency(actions.start, actions.promote);
    graph_.add_dependency(graph_.unfences[*assignment.assigned], actions.promote);
    for (const ActionId demote : actions.demotes) graph_.add_dependency(demote, actions.promote);
  }
}

}  // namespace

void add_instance_actions(const SchedulingContext& ctx, ActionGraph& graph) {
  InstanceActionBuilder builder(ctx, graph);
  std::vector<bool> made(ctx.cluster.instances.size(), false);
  const auto make = [&](InstanceIndex i) {
    if (!made[i.value]) builder.make(i);
    made[i.value] = true;
  };
  // Containers and connections come first. If a guest is lost, it gets a fence action between the stop and the start of
  // its container. That action replaces all stops and demotes inside the guest, so it must exist before they are made.
  for (const NodeIndex n : ctx.cluster.nodes.indexes()) {
    const Node& node = ctx.cluster.nodes[n];
    if (!node.container || !node.connection) continue;
    make(*node.container);
    make(*node.connection);
    if (!ctx.diffs[*node.connection].guest_lost) continue;
    const ActionId fence = graph.fences[n] =
        graph.add(action(Task::fence, n, {Why::guest_unclean, Task::start, node.container->value, no_entry}));
    const InstanceActions &container = graph.instances[*node.container],
                          &connection_actions = graph.instances[*node.connection];
    for (const ActionId stop : container.stops.empty() ? connection_actions.stops : container.stops)
      graph.add_dependency(stop, fence);
    graph.add_dependency(fence, container.start);
    graph.add_dependency(fence, connection_actions.start);
  }
  for (const InstanceIndex i : ctx.cluster.instances.indexes()) make(i);
}

// ---- probes

namespace {

/// Returns true if probes can run on the node in this plan.
bool can_probe_node(const SchedulingContext& ctx, NodeIndex n) {
  const Node& node = ctx.cluster.nodes[n];
  if (node.pending || ctx.placement.nodes[n].fence) return false;
  if (node.kind == NodeKind::cluster) return node.online && !node.unclean;
  // A remote node is probed as soon as it is connected. A guest that this plan creates cannot have active resources.
  if (!node.probes || !is_reachable(ctx, n)) return false;
  if (ctx.placement.assignments[*node.connection].outcome == Outcome::no_quorum)
    return false;  // It is being disconnected.
  const StateChange& connection = ctx.changes[running_state(*node.connection)];
  if (!node.container) return true;
  if (node.kind == NodeKind::guest && ctx.diffs[*node.connection].guest_lost) return false;
  // The container must be active before and after the plan. If it restarts or moves, a guest node is probed only if it
  // stays on its host and was not connected before. A bundle node is probed in either case.
  const StateChange& container = ctx.changes[running_state(*node.container)];
  if (!container.holds || connection.migrates || ctx.cluster.instances[*node.container].active.empty()) return false;
  const Assignment& assignment = ctx.placement.assignments[*node.container];
  const bool is_new =
      ctx.cluster.instances[*node.connection].active.empty() && assignment.current == assignment.assigned;
  return node.kind == NodeKind::bundle || is_new || !(container.begins || container.migrates);
}

/// Returns false if the instance needs no probe because of its container. A configured resource with the meta attribute
/// `container` is never probed. The connection of a replica is probed only if the container is active after the plan.
bool can_probe_instance(const SchedulingContext& ctx, const Resource& resource, InstanceIndex i) {
  if (resource.part == BundlePart::none && !resource.options.container.empty()) return false;
  if (resource.part != BundlePart::connection) return true;
  const auto& node = ctx.cluster.instances[i].remote_node;
  if (!node || ctx.cluster.nodes[*node].kind != NodeKind::bundle) return true;
  return ctx.cluster.nodes[*node].container && ctx.changes[running_state(*ctx.cluster.nodes[*node].container)].holds;
}

/// A start whose failure has expired may have left the resource active. It is probed even where probes are turned off.
bool has_expired_failure(const ClusterState& cluster, const ResourceHistory* history) {
  return history != nullptr && std::any_of(history->entries.begin(), history->entries.end(),
                                           [&](EntryIndex e) { return cluster.entries[e].expired; });
}

/// Returns true if the instance could be active on this kind of node, so that a probe makes sense.
bool can_be_active_on(const SchedulingContext& ctx, const Resource& resource, InstanceIndex i, const Node& node) {
  if (node.kind == NodeKind::cluster) return resource.part != BundlePart::content;
  if (resource.is_fence_device() || resource.is_connection()) return false;
  if (!resource.options.remote_node.empty() && node.kind != NodeKind::remote) return false;
  // The container and the address of a bundle with a primitive run on guest nodes only in rare cases, and are not
  // probed there.
  if (resource.part != BundlePart::none && resource.part != BundlePart::content)
    return node.kind == NodeKind::remote ||
           (node.kind == NodeKind::guest &&
            ctx.cluster.resources[ctx.cluster.resources[*resource.parent].children[0]].part != BundlePart::content);
  if (node.kind != NodeKind::bundle) return resource.part == BundlePart::none;
  // A bundled primitive is probed only on the node of its own replica.
  return resource.part == BundlePart::content && node.container &&
         ctx.cluster.instances[*node.container].number == ctx.cluster.instances[i].number &&
         top_of(ctx.cluster, ctx.cluster.instances[*node.container].resource) ==
             top_of(ctx.cluster, ctx.cluster.instances[i].resource);
}

/// The result of a running monitor can arrive between a refresh and its probe. Only the probe tells the node which
/// parameters the DC now takes for those of the running resource.
bool has_only_monitors(const ClusterState& cluster, const ResourceHistory& history) {
  return std::ranges::all_of(history.entries, [&](EntryIndex e) { return cluster.entries[e].interval.count() > 0; });
}

}  // namespace

void add_probes(const SchedulingContext& ctx, ActionGraph& graph) {
  const DiscoveryRules discovery_rules(ctx.cluster);
  std::vector<NodeIndex> nodes;
  for (const NodeIndex n : ctx.cluster.nodes.indexes())
    if (can_probe_node(ctx, n)) nodes.push_back(n);
  std::set<NodeIndex> probed_before_unfencing;
  for (const NodeIndex n : nodes)
    // The starts on other nodes wait for these probes, so they cannot wait for an unfencing that keeps failing.
    if (graph.unfences[n] != no_entry &&
        (may_run_any_resource(ctx.cluster.nodes[n]) || is_passed_over(ctx.cluster, ctx.cluster.nodes[n])))
      probed_before_unfencing.insert(n);
  for (const ResourceIndex r : ctx.cluster.resources.indexes()) {
    const Resource& resource = ctx.cluster.resources[r];
    if (resource.kind != ResourceKind::primitive || resource.orphan || resource.instances.empty()) continue;
    // An anonymous clone needs only one probe per node.
    const bool one_probe_per_node =
        resource.instances.count > 1 && !resource.clone.unique && resource.part == BundlePart::none;
    for (std::uint32_t k = 0; k < (one_probe_per_node ? 1 : resource.instances.count); ++k) {
      const InstanceIndex instance = resource.instances[k];
      if (!can_probe_instance(ctx, resource, instance)) continue;
      for (const NodeIndex n : nodes) {
        const Node& node = ctx.cluster.nodes[n];
        if (!can_be_active_on(ctx, resource, instance, node)) continue;
        // resource-discovery restricts neither implicit connections nor probes on bundle nodes.
        const bool anywhere = node.kind == NodeKind::bundle || resource.part == BundlePart::connection;
        const ResourceHistory* history = history_at(ctx.cluster, instance, n);
        const bool is_unknown = history == nullptr || history->role == Role::unknown;
        const bool may_discover =
            ctx.cluster.options.startup_probes && (anywhere || discovery_rules.allows_probe(r, n));
        const bool is_required =
            (is_unknown && (has_expired_failure(ctx.cluster, history) || has_unknown_resources(node))) ||
            (is_unknown && !may_discover && has_erased_history(node, ctx.cluster.instances[instance])) ||
            graph.outdated_devices.contains({r, n}) ||
            (history != nullptr && has_only_monitors(ctx.cluster, *history) &&
             has_erased_history(node, ctx.cluster.instances[instance]));
        if (!(is_unknown && may_discover) && !is_required) continue;
        // The probe of an anonymous clone is attributed to the instance that is assigned to the node.
        InstanceIndex probed = instance;
        if (one_probe_per_node)
          for (const InstanceIndex each : resource.instances)
            if (ctx.placement.assignments[each].assigned == n) probed = each;
        Action probe = action(Task::probe, probed, n, {Why::unknown_state, Task::probe, n.value, no_entry});
        probe.expected_rc = model::ocf_not_running;  // Any other result leads to a new plan.
        const ActionId id = graph.add(std::move(probe));
        graph.instances[probed].probes.push_back(id);
        // A probe waits for the unfencing of its node, unless that could give storage access to an unknown copy.
        const bool comes_first =
            probed_before_unfencing.contains(n) || (history != nullptr && is_inconclusive(*history));
        if (resource.is_fence_device() || !comes_first)
          graph.add_dependency(graph.unfences[n], id);
        else
          graph.add_dependency(id, graph.unfences[n], Strength::mandatory);
        // It also waits for the node's connection. The probe of a replica's connection waits for the container.
        if (node.connection) graph.add_dependency(graph.instances[*node.connection].start, id);
        const auto& remote_node = ctx.cluster.instances[instance].remote_node;
        if (remote_node && ctx.cluster.nodes[*remote_node].kind == NodeKind::bundle &&
            ctx.cluster.nodes[*remote_node].container)
          graph.add_dependency(graph.instances[*ctx.cluster.nodes[*remote_node].container].start, id);
      }
    }
  }
}

// ---- fail counts and histories

namespace {

/// Returns true if the parameters of an active resource, or of one of its monitors, have changed. The earlier failures
/// on that node were then failures of another definition.
bool runs_with_old_definition(const SchedulingContext& ctx, InstanceIndex i, const ResourceHistory& history) {
  if (!is_active(history.role) || history.failed() || ctx.cluster.resources[history.resource].part != BundlePart::none)
    return false;
  if (change_since_start(ctx.cluster, i, history, ctx.options.is_saved) != ParameterChange::none) return true;
  const HistoryEntry* started = last_parameters_entry(ctx.cluster, history);
  return std::any_of(history.entries.begin(), history.entries.end(), [&](EntryIndex e) {
    const HistoryEntry& entry = ctx.cluster.entries[e];
    if (entry.interval.count() == 0 || entry.result != entry.expected || entry.text("op-digest").empty()) return false;
    if (started != nullptr && entry.call_id < started->call_id) return false;  // it ended with an earlier stop
    const auto operation = find_operation(ctx.cluster, history.resource, entry.operation, entry.interval);
    return operation && parameter_change(ctx.cluster, entry, i, history.node, operation, ctx.options.is_saved) !=
                            ParameterChange::none;
  });
}

/// Returns true if `reconnect_interval` has passed since a connection failed. Its fail count is then cleared, so that
/// the connection is tried again.
bool may_reconnect(const SchedulingContext& ctx, InstanceIndex i, const FailCount& count) {
  if (!ctx.cluster.instances[i].remote_node || count.last.seconds == 0) return false;
  const auto text = value_of(parameters(ctx.cluster, i, count.node), "reconnect_interval");
  const auto interval = text ? parse_duration(*text) : std::nullopt;
  return interval && interval->count() > 0 && count.last.seconds + interval->count() / 1000 <= ctx.cluster.now.seconds;
}

}  // namespace

void add_cleanups(const SchedulingContext& ctx, ActionGraph& graph) {
  const bool can_act = ctx.cluster.can_fence || !ctx.cluster.options.fencing;
  std::set<std::pair<InstanceIndex, NodeIndex>> cleared;
  const auto clear = [&](InstanceIndex i, NodeIndex n, Why why) {
    if (!can_act || ctx.placement.assignments[i].is_held() || !cleared.emplace(i, n).second) return;
    const ActionId id = graph.add(action(Task::clear_failures, i, n, {why, Task::start, i.value, no_entry}));
    // If a failed connection requires fencing, the failure is cleared only after the fencing.
    if (const auto& remote_node = ctx.cluster.instances[i].remote_node)
      graph.add_dependency(graph.fences[*remote_node], id);
    // The fail count of an orphan is cleared before its stop.
    if (ctx.cluster.resources[ctx.cluster.instances[i].resource].orphan)
      for (const ActionId stop : graph.instances[i].stops) graph.add_dependency(id, stop);
  };
  // First, handle expired shutdown locks, and histories whose agent or parameters have changed.
  for (const ResourceHistory& history : ctx.cluster.histories) {
    const Resource& resource = ctx.cluster.resources[history.resource];
    if (resource.instances.empty()) continue;
    const InstanceIndex i = history.instance.value_or(resource.instances[0]);
    // Delete a history whose shutdown lock no longer applies while its node is still offline.
    if (!ctx.cluster.nodes[history.node].online && history.locked_at.seconds != 0 && !ctx.cluster.instances[i].lock)
      graph.add(action(Task::forget, i, history.node, {Why::locked, Task::start, history.node.value, no_entry}));
    if (resource.orphan || !ctx.cluster.nodes[history.node].online) continue;
    const InstanceActions& actions = graph.instances[i];
    const bool is_down =
        !is_active(history.role) || (actions.start != no_entry && !ctx.placement.nodes[history.node].fence);
    if (history.agent_changed && is_down) {
      // The history belongs to another agent. It is deleted after the old agent stops and before the new one starts.
      const ActionId forget =
          graph.add(action(Task::forget, i, history.node, {Why::definition_changed, Task::start, i.value, no_entry}));
      for (const ActionId stop : actions.stops) graph.add_dependency(stop, forget);
      graph.add_dependency(forget, actions.start);
    }
    const auto has_failed = [&] {
      return std::any_of(ctx.cluster.fail_counts.begin(), ctx.cluster.fail_counts.end(), [&](const FailCount& count) {
        return count.resource == history.resource && count.node == history.node;
      });
    };
    if (history.agent_changed ? is_down && has_failed()
                              : is_failure_outdated(ctx.cluster, i, history, ctx.options.is_saved))
      clear(i, history.node, Why::definition_changed);
  }
  // Second, clear the fail counts that have expired, belong to an orphan or an old definition, or delay a reconnection.
  for (const FailCount& count : ctx.cluster.fail_counts) {
    const Resource& resource = ctx.cluster.resources[count.resource];
    if (resource.instances.empty() || !ctx.cluster.nodes[count.node].online) continue;
    InstanceIndex i =
        resource.instances[count.number.value_or(0) < resource.instances.count ? count.number.value_or(0) : 0];
    if (!count.number)
      for (const InstanceIndex each : resource.instances)
        if (ctx.placement.assignments[each].current == count.node) i = each;
    const InstanceActions& actions = graph.instances[i];
    const ResourceHistory* history = history_at(ctx.cluster, i, count.node);
    const bool changed =
        (actions.start != no_entry && ctx.changes[running_state(i)].because.why == Why::definition_changed) ||
        (history != nullptr && runs_with_old_definition(ctx, i, *history));
    // An expired count is cleared only if the history has timestamps.
    const bool has_timestamps =
        history != nullptr && std::any_of(history->entries.begin(), history->entries.end(),
                                          [&](EntryIndex e) { return ctx.cluster.entries[e].changed_at.seconds != 0; });
    if (!(count.expired && has_timestamps) && !resource.orphan && !changed && !may_reconnect(ctx, i, count)) continue;
    clear(i, count.node, changed ? Why::definition_changed : resource.orphan ? Why::removed : Why::expired_failure);
  }
  // Third, delete the histories of orphans once they have stopped.
  for (const ResourceIndex r : ctx.cluster.resources.indexes()) {
    const Resource& resource = ctx.cluster.resources[r];
    if (!resource.orphan || resource.kind != ResourceKind::primitive || !ctx.cluster.options.stop_orphans) continue;
    for (const HistoryIndex each : resource.histories) {
      const ResourceHistory& history = ctx.cluster.histories[each];
      const Node& node = ctx.cluster.nodes[history.node];
      const bool is_fenced = ctx.placement.nodes[history.node].fence;
      if (!node.online || is_fenced || node.standby || node.shutdown || resource.instances.empty()) continue;
      const InstanceIndex i = history.instance.value_or(resource.instances[0]);
      if (ctx.placement.assignments[i].is_held()) continue;
      const ActionId forget =
          graph.add(action(Task::forget, i, history.node, {Why::removed, Task::start, i.value, no_entry}));
      for (const ActionId stop : graph.instances[i].stops) graph.add_dependency(stop, forget);
      if (const auto& connection = ctx.cluster.nodes[history.node].connection)
        graph.add_dependency(graph.instances[*connection].start, forget);
    }
  }
}

namespace {

/// Returns true if a resource on the node cannot be stopped, so that a shutdown would leave it running unnoticed.
/// Resources in maintenance mode never delay a shutdown. Nor do unmanaged ones, unless a failure has blocked them.
bool is_shutdown_blocked(const SchedulingContext& ctx, NodeIndex n) {
  if (ctx.cluster.nodes[n].maintenance) return false;
  for (const InstanceIndex i : ctx.cluster.instances.indexes())
    for (const HistoryIndex r : ctx.cluster.instances[i].active)
      if (const ResourceHistory& history = ctx.cluster.histories[r];
          history.node == n && !ctx.cluster.resources[history.resource].options.maintenance)
        if (const Outcome why = ctx.placement.assignments[i].outcome;
            ctx.changes[running_state(i)].end_blocked || why == Outcome::held_blocked ||
            (why == Outcome::held_unmanaged && (is_managed(ctx.cluster, i) || history.response == OnFail::block)))
          return true;
  return false;
}

}  // namespace

void add_shutdowns(const SchedulingContext& ctx, ActionGraph& graph) {
  std::vector<ActionId> all;
  ActionId last = no_entry;
  for (const NodeIndex n : ctx.cluster.nodes.indexes()) {
    const Node& node = ctx.cluster.nodes[n];
    if (!node.shutdown || !node.online || node.kind != NodeKind::cluster || ctx.placement.nodes[n].fence ||
        is_shutdown_blocked(ctx, n))
      continue;
    const ActionId shutdown = graph.add(action(Task::shutdown, n, {}));
    graph.shutdowns[n] = shutdown;
    if (node.is_dc)
      last = shutdown;
    else
      all.push_back(shutdown);
  }
  // The DC executes the plan, so it shuts down after all other shutdowns and all fencing.
  if (last == no_entry) return;
  for (const ActionId shutdown : all) graph.add_dependency(shutdown, last);
  for (const ActionId fence : graph.fences) graph.add_dependency(fence, last);
}

void block_during_guard_time(const SchedulingContext& ctx, ActionGraph& graph) {
  if (!ctx.options.holds) return;
  const auto members = std::count_if(ctx.cluster.nodes.begin(), ctx.cluster.nodes.end(),
                                     [](const Node& node) { return node.kind == NodeKind::cluster; });
  const auto& unobserved = ctx.options.holds->unobserved_nodes;
  auto names = ctx.options.holds->guarded_nodes;
  names.insert(unobserved.begin(), unobserved.end());
  for (const std::string& name : names) {
    const auto guarded = find_node(ctx.cluster, name);
    if (!guarded) continue;
    const auto block = [&](ActionId id) {
      if (id == no_entry || graph.actions[id].node == guarded->value) return;
      graph.actions[id].runnable = false;
      graph.actions[id].because = {Why::guarded, Task::start, guarded->value, no_entry};
    };
    const bool has_current_history = !unobserved.contains(name);
    for (const InstanceIndex i : ctx.cluster.instances.indexes()) {
      if (has_current_history && is_known_stopped(ctx.cluster, history_at(ctx.cluster, i, *guarded))) continue;
      // An anonymous clone that may run on all cluster nodes at once can start without waiting. Promotions always wait.
      const Resource& resource = ctx.cluster.resources[ctx.cluster.instances[i].resource];
      const bool is_anonymous = enclosing_clone(ctx.cluster, ctx.cluster.instances[i].resource).has_value() &&
                                !resource.clone.unique && static_cast<std::ptrdiff_t>(resource.clone.max) >= members;
      if (!is_anonymous) block(graph.instances[i].start);
      // migrate_to already moves the resource, so it waits together with migrate_from.
      if (!is_anonymous) block(graph.instances[i].migrate_to);
      if (!is_anonymous) block(graph.instances[i].migrate_from);
      block(graph.instances[i].promote);
    }
  }
}

ActionGraph build_actions(const SchedulingContext& ctx) {
  ActionGraph graph;
  graph.instances = Table<InstanceIndex, InstanceActions>(ctx.cluster.instances.size());
  graph.notify_phases = Table<ResourceIndex, NotifyPhases>(ctx.cluster.resources.size());
  graph.fences = graph.unfences = graph.shutdowns = Table<NodeIndex, ActionId>(ctx.cluster.nodes.size(), no_entry);
  // The order matters, because each function adds dependencies on the actions of the earlier ones.
  add_fences(ctx, graph);
  add_instance_actions(ctx, graph);
  add_probes(ctx, graph);
  add_shutdowns(ctx, graph);
  add_monitors(ctx, graph);
  add_cleanups(ctx, graph);
  add_notifications(ctx, graph);
  add_dependencies(ctx, graph);
  block_during_guard_time(ctx, graph);
  return graph;
}

}  // namespace relevo::scheduler
