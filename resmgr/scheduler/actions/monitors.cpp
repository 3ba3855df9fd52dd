// Starts and cancels recurring monitors, so that each instance has the monitors that are configured for its role.
#include <algorithm>
#include <limits>
#include <set>

#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/actions/action_helpers.hpp"
#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"

namespace relevo::scheduler {
namespace {

/// Returns true if a live migration from the record's node has succeeded or is still running.
bool has_migrated_away(const ClusterState& cluster, const ResourceHistory& history) {
  return history.pending == AgentTask::migrate_to ||
         (history.migrate_to && cluster.entries[*history.migrate_to].result == model::ocf_ok);
}

/// A running monitor keeps the on-fail with which it was started, and that decides whether its failures are counted.
bool has_current_on_fail(const HistoryEntry& entry, const Operation& operation) {
  const auto ignores = entry.text("ignores-failures");
  return ignores.empty() || (ignores == "true") == (operation.on_fail == OnFail::ignore);
}

/// The call ID that stands for a pending entry that has none yet. It sorts after all real ones.
constexpr std::int64_t latest_call = std::numeric_limits<std::int64_t>::max();
std::int64_t call_of(const HistoryEntry& entry) { return entry.awaits_call_id() ? latest_call : entry.call_id; }

/// The time in seconds after a monitor's first result within which a promote or demote counts as concurrent with it.
/// This is the default operation timeout. See last_role_change().
constexpr std::int64_t role_change_window = default_timeout.count();

/// Builds the monitor and cancel actions, one instance at a time.
class MonitorBuilder {
 public:
  MonitorBuilder(const SchedulingContext& ctx, ActionGraph& graph)
      : ctx_(ctx), graph_(graph), stop_orphan_actions_(ctx.cluster.options.is_on("stop-orphan-actions")) {}
  void update_monitors(InstanceIndex i);

 private:
  /// Returns true if the resource has another operation with the same name and interval, even a disabled one.
  /// As in Pacemaker, that is a configuration error: neither monitor is started, and crm_verify reports it.
  [[nodiscard]] bool is_duplicate(const Resource& resource, const Operation& operation) const {
    for (const OperationIndex o : resource.operations) {
      const Operation& other = ctx_.cluster.operations[o];
      if (&other != &operation && other.interval == operation.interval && other.name == operation.name) return true;
    }
    return false;
  }
  /// Returns true if the operation is an enabled recurring monitor for the role. `promoted` means promoted.
  /// A monitor without a role does not run on a promoted instance.
  [[nodiscard]] static bool applies(const Resource& resource, const Operation& operation, bool promoted) {
    if (!operation.enabled || operation.interval.count() == 0 || operation.task != AgentTask::monitor) return false;
    const Role default_role = resource.clone.promotable ? Role::unpromoted : Role::started;
    return operation.role.value_or(default_role) == (promoted ? Role::promoted : default_role);
  }
  [[nodiscard]] const HistoryEntry* last_monitor_entry(const ResourceHistory* history, Milliseconds interval) const;
  [[nodiscard]] std::int64_t last_role_change(const ResourceHistory& history, WallTime first_result = {}) const;
  void add_monitor(InstanceIndex i, NodeIndex n, OperationIndex o, int expected, const std::vector<ActionId>& after);
  void cancel_obsolete(InstanceIndex i, const ResourceHistory& history, bool restarts, bool promoted);
  void cancel_promoted_monitors(InstanceIndex i, const ResourceHistory& history);
  void cancel_before_demote(InstanceIndex i, const ResourceHistory& history);
  [[nodiscard]] bool is_cancelled(NodeIndex n, Milliseconds interval) const {
    return cancelled_.contains({n, interval});
  }
  [[nodiscard]] bool should_run(InstanceIndex i) const;
  void cancel_obsolete_stopped_monitors(InstanceIndex i);
  void update_stopped_monitors(InstanceIndex i);

  const SchedulingContext& ctx_;
  ActionGraph& graph_;
  const bool stop_orphan_actions_;                          ///< The cluster option stop-orphan-actions.
  std::set<std::pair<NodeIndex, Milliseconds>> cancelled_;  ///< By cancel_before_demote(), for the current instance.
};

/// Returns the newest entry of the monitor with this interval, or null. A `last_failure` entry is used only if there is
/// no other. It outlives the failed monitor, so it does not show that one is running.
const HistoryEntry* MonitorBuilder::last_monitor_entry(const ResourceHistory* history, Milliseconds interval) const {
  const HistoryEntry* last = nullptr;
  if (history != nullptr)
    for (const EntryIndex e : history->entries)
      if (const HistoryEntry& entry = ctx_.cluster.entries[e];
          entry.task == AgentTask::monitor && entry.interval == interval)
        if (last == nullptr || !entry.has_failure_id()) last = &entry;
  return last;
}

/// Returns the call ID of the last start, migrate_from, promote or demote. Older monitors ended with the previous role.
///
/// `first_result` is the time of a monitor's first result. A promote or demote that completed no more
/// than `role_change_window` later is skipped. It may have been planned before the monitor was known, so the monitor
/// may still run.
std::int64_t MonitorBuilder::last_role_change(const ResourceHistory& history, WallTime first_result) const {
  std::int64_t last = 0;
  for (const EntryIndex e : history.entries) {
    const HistoryEntry& entry = ctx_.cluster.entries[e];
    const bool is_concurrent = first_result.seconds > 0 && entry.is_done() &&
                               entry.changed_at.seconds <= first_result.seconds + role_change_window;
    const bool changes_role = entry.task == AgentTask::promote || entry.task == AgentTask::demote;
    const bool is_start = entry.task == AgentTask::start || entry.task == AgentTask::migrate_from;
    if ((changes_role && !is_concurrent) || is_start) last = std::max(last, call_of(entry));
  }
  return last;
}

/// Adds a recurring monitor that expects the exit code `expected` and starts after the actions in `after`.
void MonitorBuilder::add_monitor(InstanceIndex i, NodeIndex n, OperationIndex o, int expected,
                                 const std::vector<ActionId>& after) {
  const Operation& operation = ctx_.cluster.operations[o];
  Action monitor = action(Task::monitor, i, n);
  monitor.interval = operation.interval;
  monitor.timeout = operation.timeout;
  monitor.start_delay = operation.start_delay;
  monitor.expected_rc = static_cast<std::int16_t>(expected);
  const ActionId id = graph_.add(std::move(monitor));
  graph_.instances[i].monitors.push_back(id);
  for (const ActionId first : after) graph_.add_dependency(first, id);
}

/// Cancels the running monitors that are no longer configured or do not apply to the new role. In maintenance mode, it
/// cancels all of them. `restarts` means that the instance leaves or restarts on this node. `promoted` means promoted.
void MonitorBuilder::cancel_obsolete(InstanceIndex i, const ResourceHistory& history, bool restarts, bool promoted) {
  const Resource& resource = ctx_.cluster.resources[history.resource];
  if (resource.orphan || !ctx_.cluster.nodes[history.node].online) return;
  const Node& node = ctx_.cluster.nodes[history.node];
  const bool in_maintenance = resource.options.maintenance || node.maintenance;
  // A stop ends all monitors, so no cancel is needed on a node that is being vacated, or after a failed stop.
  if ((node.standby || node.shutdown) && !node.maintenance) return;
  if (in_maintenance && history.failure && ctx_.cluster.entries[*history.failure].task == AgentTask::stop) return;
  std::vector<Milliseconds> seen;
  for (const EntryIndex e : history.entries) {
    const HistoryEntry& entry = ctx_.cluster.entries[e];
    if (entry.has_failure_id() || is_cancelled(history.node, entry.interval)) continue;
    const std::int64_t since = last_role_change(history, entry.changed_at);
    const bool is_old = since == latest_call || call_of(entry) < since;
    if (entry.interval.count() == 0 || is_old || std::find(seen.begin(), seen.end(), entry.interval) != seen.end())
      continue;
    seen.push_back(entry.interval);
    const InstanceActions& actions = graph_.instances[i];
    // `known` counts the enabled operations with this interval, and `wanted` those that need no cancel. If the instance
    // restarts, the stop ends its monitors, so only one that is no longer configured is cancelled.
    std::uint32_t wanted = 0, known = 0;
    for (const OperationIndex o : resource.operations) {
      const Operation& operation = ctx_.cluster.operations[o];
      if (operation.interval != entry.interval || !operation.enabled) continue;
      ++known;
      // A monitor of a clone with role=Stopped is never started, so it needs no cancel. While the role stays the same,
      // neither does a monitor whose parameters have changed.
      const bool stays =
          applies(resource, operation, promoted) ||
          (operation.role == Role::stopped && enclosing_clone(ctx_.cluster, history.resource)) ||
          (actions.promote == no_entry && actions.demotes.empty() &&
           parameter_change(ctx_.cluster, entry, i, history.node, o, ctx_.options.is_saved) != ParameterChange::none);
      wanted += stays ? 1U : 0U;
    }
    if (known > 1 || (known > 0 && restarts)) wanted = 1;
    // stop-orphan-actions=false keeps only the monitors that are removed or disabled, and not in maintenance mode.
    if (known == 0 && !stop_orphan_actions_) wanted = 1;
    if (wanted && !in_maintenance) continue;
    Action cancel = action(Task::cancel, i, history.node);
    cancel.interval = entry.interval;
    const ActionId id = graph_.add(std::move(cancel));
    // The cancel follows a stop. Without one, it precedes the role change, so that the monitor does not see the new
    // role.
    for (const ActionId stop : actions.stops) graph_.add_dependency(stop, id);
    if (!actions.stops.empty()) continue;
    graph_.add_dependency(id, actions.promote);
    for (const ActionId demote : actions.demotes) graph_.add_dependency(id, demote);
  }
}

/// A monitor that expects the promoted role fails if it runs after the demote, even if a stop follows at once. That
/// failure would count against the node, or with on-fail=fence have it fenced.
void MonitorBuilder::cancel_before_demote(InstanceIndex i, const ResourceHistory& history) {
  for (const ActionId demote : graph_.instances[i].demotes) {
    if (graph_.actions[demote].task != Task::demote || graph_.actions[demote].node != history.node.value) continue;
    for (const EntryIndex e : history.entries) {
      const HistoryEntry& entry = ctx_.cluster.entries[e];
      if (entry.interval.count() == 0 || entry.expected != model::ocf_promoted || entry.has_failure_id()) continue;
      if (entry.task != AgentTask::monitor || !cancelled_.emplace(history.node, entry.interval).second) continue;
      Action cancel = action(Task::cancel, i, history.node);
      cancel.interval = entry.interval;
      graph_.add_dependency(graph_.add(std::move(cancel)), demote);
    }
  }
}

/// Cancels the configured monitors of the promoted role that have a history entry, before the instance is demoted.
void MonitorBuilder::cancel_promoted_monitors(InstanceIndex i, const ResourceHistory& history) {
  for (const OperationIndex o : ctx_.cluster.resources[history.resource].operations) {
    const Operation& operation = ctx_.cluster.operations[o];
    if (operation.role != Role::promoted || last_monitor_entry(&history, operation.interval) == nullptr) continue;
    if (is_cancelled(history.node, operation.interval)) continue;
    Action cancel = action(Task::cancel, i, history.node);
    cancel.interval = operation.interval;
    const ActionId id = graph_.add(std::move(cancel));
    for (const ActionId demote : graph_.instances[i].demotes) graph_.add_dependency(id, demote);
  }
}

/// Cancels the monitors with role=Stopped that were removed, disabled or given another role, or are in maintenance
/// mode.
void MonitorBuilder::cancel_obsolete_stopped_monitors(InstanceIndex i) {
  const ResourceIndex primitive = ctx_.cluster.instances[i].resource;
  const Resource& resource = ctx_.cluster.resources[primitive];
  for (const HistoryIndex r : resource.histories) {
    const ResourceHistory& history = ctx_.cluster.histories[r];
    const Node& node = ctx_.cluster.nodes[history.node];
    if (may_run(history) || !node.online || ctx_.placement.nodes[history.node].fence) continue;
    for (const EntryIndex e : history.entries) {
      const HistoryEntry& entry = ctx_.cluster.entries[e];
      if (entry.interval.count() == 0 || entry.expected != model::ocf_not_running || entry.has_failure_id()) continue;
      const auto operation = find_operation(ctx_.cluster, primitive, "monitor", entry.interval);
      // An unmanaged resource may be started outside the cluster, and only that monitor would notice it.
      const bool is_wanted =
          operation ? ctx_.cluster.operations[*operation].role == Role::stopped || !resource.options.managed
                    : !stop_orphan_actions_;
      if (is_wanted && !resource.options.maintenance && !node.maintenance) continue;
      Action cancel = action(Task::cancel, i, history.node);
      cancel.interval = entry.interval;
      const ActionId id = graph_.add(std::move(cancel));
      if (ctx_.placement.assignments[i].assigned == history.node) graph_.add_dependency(id, graph_.instances[i].start);
    }
  }
}

/// Handles monitors with role=Stopped, which run on each online cluster node where the resource is not active.
/// They are not supported for clones and bundles. A blocked resource, or one on an unreachable node, is left alone.
void MonitorBuilder::update_stopped_monitors(InstanceIndex i) {
  const Resource& resource = ctx_.cluster.resources[ctx_.cluster.instances[i].resource];
  if (resource.instances.count != 1 || enclosing_clone(ctx_.cluster, ctx_.cluster.instances[i].resource)) return;
  const Assignment& assignment = ctx_.placement.assignments[i];
  if (assignment.outcome == Outcome::held_blocked || assignment.outcome == Outcome::held_pending) return;
  cancel_obsolete_stopped_monitors(i);
  for (const OperationIndex o : resource.operations) {
    const Operation& operation = ctx_.cluster.operations[o];
    if (!operation.enabled || operation.interval.count() == 0 || operation.role != Role::stopped) continue;
    // Another operation with the same interval would get this one's history entry, and have it cancelled.
    if (find_operation(ctx_.cluster, ctx_.cluster.instances[i].resource, "monitor", operation.interval) != o) continue;
    for (const NodeIndex n : ctx_.cluster.nodes.indexes()) {
      const Node& node = ctx_.cluster.nodes[n];
      if (node.kind != NodeKind::cluster || !node.online || ctx_.placement.nodes[n].fence) continue;
      const ResourceHistory* history = history_at(ctx_.cluster, i, n);
      const HistoryEntry* entry = last_monitor_entry(history, operation.interval);
      const InstanceActions& actions = graph_.instances[i];
      const bool here = ctx_.changes[running_state(i)].holds && ctx_.placement.assignments[i].assigned == n;
      if (here) {
        // The resource starts on this node, so the monitor is cancelled first.
        if (entry == nullptr || actions.start == no_entry) continue;
        Action cancel = action(Task::cancel, i, n);
        cancel.interval = operation.interval;
        graph_.add_dependency(graph_.add(std::move(cancel)), actions.start);
        continue;
      }
      const bool stops_here = std::any_of(actions.stops.begin(), actions.stops.end(),
                                          [&](ActionId s) { return graph_.actions[s].node == n.value; });
      // Where the resource remains active, the monitor would only fail. No monitor starts in maintenance mode.
      if (!stops_here && history != nullptr && may_run(*history)) continue;
      if (resource.options.maintenance || node.maintenance) continue;
      // A monitor that has a result is already running.
      if (entry != nullptr && entry->is_done() && !stops_here) continue;
      std::vector<ActionId> after;
      for (const ActionId stop : actions.stops)
        if (graph_.actions[stop].node == n.value) after.push_back(stop);
      for (const ActionId probe : actions.probes)
        if (graph_.actions[probe].node == n.value) after.push_back(probe);
      add_monitor(i, n, o, model::ocf_not_running, after);
    }
  }
}

/// Returns true if the instance is meant to run, even if elsewhere or later. Its obsolete monitors are then cancelled.
bool MonitorBuilder::should_run(InstanceIndex i) const {
  if (ctx_.placement.assignments[i].assigned) return true;
  const Resource& resource = ctx_.cluster.resources[ctx_.cluster.instances[i].resource];
  return resource.part == BundlePart::connection && resource.options.target_role != Role::stopped &&
         std::any_of(ctx_.placement.nodes.begin(), ctx_.placement.nodes.end(),
                     [](const NodeDecision& f) { return f.available; });
}

void MonitorBuilder::update_monitors(InstanceIndex i) {
  const Instance& instance = ctx_.cluster.instances[i];
  const Resource& resource = ctx_.cluster.resources[instance.resource];
  const StateChange& run = ctx_.changes[running_state(i)];
  const InstanceActions& actions = graph_.instances[i];
  update_stopped_monitors(i);
  const bool promoted = ctx_.changes[promoted_state(i)].holds;
  const bool in_maintenance = resource.options.maintenance;
  const bool moved = run.begins || run.migrates || run.ends;
  cancelled_.clear();
  for (const HistoryIndex r : instance.active) {
    const ResourceHistory& history = ctx_.cluster.histories[r];
    if (ctx_.options.cancel_before_every_demote) cancel_before_demote(i, history);
    if (should_run(i) && (run.holds || run.ends) && graph_.fences[history.node] == no_entry)
      cancel_obsolete(i, history, run.ends || history.node != ctx_.placement.assignments[i].assigned, promoted);
    // A bundled primitive that is stopped for good has the monitors of its promoted role cancelled before the demote.
    else if (resource.part == BundlePart::content && ctx_.placement.assignments[i].outcome != Outcome::no_quorum &&
             !actions.demotes.empty() && graph_.actions[actions.demotes.front()].task == Task::demote)
      cancel_promoted_monitors(i, history);
  }
  // The rest starts the missing monitors. An instance whose promotion is blocked gets none in this plan.
  const bool waits_for_role = ctx_.placement.assignments[i].assigned_role == Role::promoted && !promoted;
  const Assignment& assignment = ctx_.placement.assignments[i];
  const std::optional<NodeIndex> node = !run.holds || waits_for_role   ? std::nullopt
                                        : moved || !assignment.current ? assignment.assigned
                                                                       : assignment.current;
  if (!node || in_maintenance || assignment.outcome == Outcome::held_blocked || !is_reachable(ctx_, *node)) return;
  const Node& host = ctx_.cluster.nodes[*node];
  if (host.maintenance || host.shutdown || (host.kind == NodeKind::cluster && host.unclean)) return;
  // Monitors on a remote or guest node do not survive a new connection, so they are started again after it.
  const ActionId connected = host.connection ? graph_.instances[*host.connection].start : no_entry;
  std::vector<ActionId> after{connected, actions.start, actions.promote, actions.reload, actions.migrate_from};
  const bool stop_unexpected = ctx_.diffs[i].stop_extra && !instance.migration &&
                               !instance.incumbent;  // multiple-active=stop_unexpected applies.
  if (run.migrates || stop_unexpected) after.insert(after.end(), actions.stops.begin(), actions.stops.end());
  if (stop_unexpected) after.insert(after.end(), actions.probes.begin(), actions.probes.end());
  after.insert(after.end(), actions.demotes.begin(), actions.demotes.end());
  const ResourceHistory* history = history_at(ctx_.cluster, i, *node);
  // A monitor would report the resource's absence as a failure.
  if (history != nullptr && !moved && has_migrated_away(ctx_.cluster, *history)) return;
  for (const OperationIndex o : resource.operations) {
    const Operation& operation = ctx_.cluster.operations[o];
    if (!applies(resource, operation, promoted) || is_duplicate(resource, operation)) continue;
    // A resource that a failure has blocked is not monitored until cleanup.
    if (history != nullptr && history->response == OnFail::block) continue;
    const bool must_restart =
        moved || stop_unexpected || connected != no_entry || is_cancelled(*node, operation.interval);
    const HistoryEntry* entry = must_restart ? nullptr : last_monitor_entry(history, operation.interval);
    // The monitor is running if its entry is newer than the last role change, has the current parameters, and is
    // neither cancelled, pending nor expired. A reload restarts it.
    const bool runs =
        entry != nullptr && entry->call_id >= last_role_change(*history) && !entry->is_cancelled() && !entry->expired &&
        !entry->is_pending() && actions.reload == no_entry && has_current_on_fail(*entry, operation) &&
        parameter_change(ctx_.cluster, *entry, i, *node, o, ctx_.options.is_saved) == ParameterChange::none;
    if (!runs) add_monitor(i, *node, o, promoted ? model::ocf_promoted : model::ocf_ok, after);
  }
}

}  // namespace

void add_monitors(const SchedulingContext& ctx, ActionGraph& graph) {
  MonitorBuilder builder(ctx, graph);
  for (const InstanceIndex i : ctx.cluster.instances.indexes()) builder.update_monitors(i);
}

}  // namespace relevo::scheduler
