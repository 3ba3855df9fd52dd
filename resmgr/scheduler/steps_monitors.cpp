// Starts and cancels recurring monitors, so that each instance has the monitors that are configured for its role.
#include <algorithm>
#include <limits>
#include <set>

#include "resmgr/scheduler/step_parts.hpp"
#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

/// The call ID that stands for a pending entry (op-status -1) that has none yet. It sorts after all real ones.
constexpr std::int64_t latest_call = std::numeric_limits<std::int64_t>::max();
std::int64_t call_of(const Event& event) {
  return event.status == -1 && event.call_id <= 0 ? latest_call : event.call_id;
}

/// The time in seconds after a monitor's first result within which a promote or demote counts as concurrent with it.
/// This is the default operation timeout. See last_turn().
constexpr std::int64_t longest_change = usual_timeout.count();

/// Builds the monitor and cancel actions, one instance at a time.
class Watching {
 public:
  Watching(const Decided& d, Steps& steps)
      : d_(d), steps_(steps), ends_unknown_ones_(d.facts.options.is_on("stop-orphan-actions")) {}
  void watch(InstanceIndex i);

 private:
  /// Returns true if the resource has another operation with the same name and interval, even a disabled one.
  /// As in Pacemaker, that is a configuration error: neither monitor is started, and crm_verify reports it.
  [[nodiscard]] bool is_duplicate(const Resource& resource, const Operation& operation) const {
    for (const OperationIndex o : resource.operations) {
      const Operation& other = d_.facts.operations[o];
      if (&other != &operation && other.interval == operation.interval && other.name == operation.name) return true;
    }
    return false;
  }
  /// Returns true if the operation is an enabled recurring monitor for the role. `leads` means promoted.
  /// A monitor without a role does not run on a promoted instance.
  [[nodiscard]] static bool applies(const Resource& resource, const Operation& operation, bool leads) {
    if (!operation.enabled || operation.interval.count() == 0 || operation.task != AgentTask::monitor) return false;
    const Role usual = resource.copies.promotable ? Role::unpromoted : Role::started;
    return operation.role.value_or(usual) == (leads ? Role::promoted : usual);
  }
  [[nodiscard]] const Event* last_run(const Record* record, Milliseconds interval) const;
  [[nodiscard]] std::int64_t last_turn(const Record& record, WallTime answered = {}) const;
  void begin(InstanceIndex i, NodeIndex n, OperationIndex o, int expected, const std::vector<ActionId>& after);
  void cancel_old(InstanceIndex i, const Record& record, bool restarts, bool leads);
  void cancel_role(InstanceIndex i, const Record& record);
  void cancel_before_demote(InstanceIndex i, const Record& record);
  [[nodiscard]] bool is_cancelled(NodeIndex n, Milliseconds interval) const {
    return cancelled_.contains({n, interval});
  }
  [[nodiscard]] bool goes_on(InstanceIndex i) const;
  void watch_absence(InstanceIndex i);

  const Decided& d_;
  Steps& steps_;
  const bool ends_unknown_ones_;                            ///< The cluster option stop-orphan-actions.
  std::set<std::pair<NodeIndex, Milliseconds>> cancelled_;  ///< By cancel_before_demote(), for the current instance.
};

/// Returns true for a `last_failure` entry. It outlives the failed monitor, so it does not show that one is running.
bool is_of_failure(const Event& event) { return event.text("id").find("_last_failure_") != std::string_view::npos; }

/// Returns the newest entry of the monitor with this interval, or null. A `last_failure` entry is used only if there is
/// no other.
const Event* Watching::last_run(const Record* record, Milliseconds interval) const {
  const Event* last = nullptr;
  if (record != nullptr)
    for (const EventIndex e : record->events)
      if (const Event& event = d_.facts.events[e]; event.task == AgentTask::monitor && event.interval == interval)
        if (last == nullptr || !is_of_failure(event)) last = &event;
  return last;
}

/// Returns the call ID of the last start, migrate_from, promote or demote. Older monitors ended with the previous role.
///
/// `answered` is the time of a monitor's first result. A promote or demote that completed (op-status 0) no more than
/// `longest_change` later is skipped. It may have been planned before the monitor was known, so the monitor may still
/// run.
std::int64_t Watching::last_turn(const Record& record, WallTime answered) const {
  std::int64_t last = 0;
  for (const EventIndex e : record.events) {
    const Event& event = d_.facts.events[e];
    const bool is_late =
        answered.seconds > 0 && event.status == 0 && event.changed_at.seconds <= answered.seconds + longest_change;
    const bool changes_role = event.task == AgentTask::promote || event.task == AgentTask::demote;
    const bool comes = event.task == AgentTask::start || event.task == AgentTask::migrate_from;
    if ((changes_role && !is_late) || comes) last = std::max(last, call_of(event));
  }
  return last;
}

/// Adds a recurring monitor that expects the exit code `expected` and starts after the actions in `after`.
void Watching::begin(InstanceIndex i, NodeIndex n, OperationIndex o, int expected, const std::vector<ActionId>& after) {
  const Operation& operation = d_.facts.operations[o];
  Action monitor = action(Task::monitor, i, n);
  monitor.interval = operation.interval;
  monitor.timeout = operation.timeout;
  monitor.start_delay = operation.start_delay;
  monitor.expected_rc = static_cast<std::int16_t>(expected);
  const ActionId id = steps_.add(std::move(monitor));
  steps_.paths[i].monitors.push_back(id);
  for (const ActionId first : after) steps_.wait(first, id);
}

/// Cancels the running monitors that are no longer configured or do not apply to the new role. In maintenance mode, it
/// cancels all of them. `restarts` means that the instance leaves or restarts on this node. `leads` means promoted.
void Watching::cancel_old(InstanceIndex i, const Record& record, bool restarts, bool leads) {
  const Resource& resource = d_.facts.resources[record.resource];
  if (resource.orphan || !d_.facts.nodes[record.node].online) return;
  const Node& node = d_.facts.nodes[record.node];
  const bool pause = resource.options.maintenance || node.maintenance;
  // A stop ends all monitors, so no cancel is needed on a node that is being vacated, or after a failed stop.
  if ((node.standby || node.shutdown) && !node.maintenance) return;
  if (pause && record.failure && d_.facts.events[*record.failure].task == AgentTask::stop) return;
  std::vector<Milliseconds> seen;
  for (const EventIndex e : record.events) {
    const Event& event = d_.facts.events[e];
    if (is_of_failure(event) || is_cancelled(record.node, event.interval)) continue;
    const std::int64_t since = last_turn(record, event.changed_at);
    const bool is_old = since == latest_call || call_of(event) < since;
    if (event.interval.count() == 0 || is_old || std::find(seen.begin(), seen.end(), event.interval) != seen.end())
      continue;
    seen.push_back(event.interval);
    const Path& path = steps_.paths[i];
    // `known` counts the enabled operations with this interval, and `wanted` those that need no cancel. If the instance
    // restarts, the stop ends its monitors, so only one that is no longer configured is cancelled.
    std::uint32_t wanted = 0, known = 0;
    for (const OperationIndex o : resource.operations) {
      const Operation& operation = d_.facts.operations[o];
      if (operation.interval != event.interval || !operation.enabled) continue;
      ++known;
      // A monitor of a clone with role=Stopped is never started, so it needs no cancel. While the role stays the same,
      // neither does a monitor whose parameters have changed.
      const bool stays = applies(resource, operation, leads) ||
                         (operation.role == Role::stopped && copied_by(d_.facts, record.resource)) ||
                         (path.promote == no_entry && path.demotes.empty() &&
                          change_of(d_.facts, event, i, record.node, o, d_.options.is_saved) != Change::none);
      wanted += stays ? 1U : 0U;
    }
    if (known > 1 || (known > 0 && restarts)) wanted = 1;
    // stop-orphan-actions=false keeps only the monitors that are removed or disabled, and not in maintenance mode.
    if (known == 0 && !ends_unknown_ones_) wanted = 1;
    if (wanted && !pause) continue;
    Action cancel = action(Task::cancel, i, record.node);
    cancel.interval = event.interval;
    const ActionId id = steps_.add(std::move(cancel));
    // The cancel follows a stop. Without one, it precedes the role change, so that the monitor does not see the new
    // role.
    for (const ActionId stop : path.stops) steps_.wait(stop, id);
    if (!path.stops.empty()) continue;
    steps_.wait(id, path.promote);
    for (const ActionId demote : path.demotes) steps_.wait(id, demote);
  }
}

/// A monitor that expects the promoted role fails if it runs after the demote, even if a stop follows at once. That
/// failure would count against the node, or with on-fail=fence have it fenced.
void Watching::cancel_before_demote(InstanceIndex i, const Record& record) {
  constexpr int expects_promoted = 8;  // The OCF exit code for "running, promoted".
  for (const ActionId demote : steps_.paths[i].demotes) {
    if (steps_.actions[demote].task != Task::demote || steps_.actions[demote].node != record.node.value) continue;
    for (const EventIndex e : record.events) {
      const Event& event = d_.facts.events[e];
      if (event.interval.count() == 0 || event.expected != expects_promoted || is_of_failure(event)) continue;
      if (event.task != AgentTask::monitor || !cancelled_.emplace(record.node, event.interval).second) continue;
      Action cancel = action(Task::cancel, i, record.node);
      cancel.interval = event.interval;
      steps_.wait(steps_.add(std::move(cancel)), demote);
    }
  }
}

/// Cancels the configured monitors of the promoted role that have a history entry, before the instance is demoted.
void Watching::cancel_role(InstanceIndex i, const Record& record) {
  for (const OperationIndex o : d_.facts.resources[record.resource].operations) {
    const Operation& operation = d_.facts.operations[o];
    if (operation.role != Role::promoted || last_run(&record, operation.interval) == nullptr) continue;
    if (is_cancelled(record.node, operation.interval)) continue;
    Action cancel = action(Task::cancel, i, record.node);
    cancel.interval = operation.interval;
    const ActionId id = steps_.add(std::move(cancel));
    for (const ActionId demote : steps_.paths[i].demotes) steps_.wait(id, demote);
  }
}

/// Handles monitors with role=Stopped, which run on each online cluster node where the resource is not active.
/// They are not supported for clones and bundles. A blocked resource, or one on an unreachable node, is left alone.
void Watching::watch_absence(InstanceIndex i) {
  const Resource& resource = d_.facts.resources[d_.facts.instances[i].resource];
  if (resource.instances.count != 1 || copied_by(d_.facts, d_.facts.instances[i].resource)) return;
  const Place& place = d_.places.places[i];
  if (place.outcome == Outcome::stays_blocked || place.outcome == Outcome::stays_pending) return;
  for (const OperationIndex o : resource.operations) {
    const Operation& operation = d_.facts.operations[o];
    if (!operation.enabled || operation.interval.count() == 0 || operation.role != Role::stopped) continue;
    for (const NodeIndex n : d_.facts.nodes.indexes()) {
      const Node& node = d_.facts.nodes[n];
      if (node.kind != NodeKind::member || !node.online || d_.places.fates[n].fence) continue;
      const Record* record = record_at(d_.facts, i, n);
      const Event* event = last_run(record, operation.interval);
      const Path& path = steps_.paths[i];
      const bool here = d_.courses[running_state(i)].holds && d_.places.places[i].wanted == n;
      if (here) {
        // The resource starts on this node, so the monitor is cancelled first.
        if (event == nullptr || path.start == no_entry) continue;
        Action cancel = action(Task::cancel, i, n);
        cancel.interval = operation.interval;
        steps_.wait(steps_.add(std::move(cancel)), path.start);
        continue;
      }
      const bool stops_here = std::any_of(path.stops.begin(), path.stops.end(),
                                          [&](ActionId s) { return steps_.actions[s].node == n.value; });
      // Where the resource remains active, the monitor would only fail. No monitor starts in maintenance mode.
      if (!stops_here && record != nullptr && may_run(*record)) continue;
      if (resource.options.maintenance || node.maintenance) continue;
      // With op-status 0 (done), the monitor is already running.
      if (event != nullptr && event->status == 0 && !stops_here) continue;
      std::vector<ActionId> after;
      for (const ActionId stop : path.stops)
        if (steps_.actions[stop].node == n.value) after.push_back(stop);
      for (const ActionId probe : path.probes)
        if (steps_.actions[probe].node == n.value) after.push_back(probe);
      begin(i, n, o, 7, after);  // Expect exit code 7, "not running".
    }
  }
}

/// Returns true if the instance is meant to run, even if elsewhere or later. Its obsolete monitors are then cancelled.
bool Watching::goes_on(InstanceIndex i) const {
  if (d_.places.places[i].wanted) return true;
  const Resource& resource = d_.facts.resources[d_.facts.instances[i].resource];
  return resource.part == Part::connection && resource.options.target_role != Role::stopped &&
         std::any_of(d_.places.fates.begin(), d_.places.fates.end(), [](const Fate& f) { return f.takes_resources; });
}

void Watching::watch(InstanceIndex i) {
  const Instance& instance = d_.facts.instances[i];
  const Resource& resource = d_.facts.resources[instance.resource];
  const Course& run = d_.courses[running_state(i)];
  const Path& path = steps_.paths[i];
  watch_absence(i);
  const bool leads = d_.courses[promoted_state(i)].holds;
  const bool pause = resource.options.maintenance;
  const bool moved = run.begins || run.moves || run.ends;
  cancelled_.clear();
  for (const RecordIndex r : instance.active) {
    const Record& record = d_.facts.records[r];
    if (d_.options.cancel_before_every_demote) cancel_before_demote(i, record);
    if (goes_on(i) && (run.holds || run.ends) && steps_.fences[record.node] == no_entry)
      cancel_old(i, record, run.ends || record.node != d_.places.places[i].wanted, leads);
    // A bundled primitive that is stopped for good has the monitors of its promoted role cancelled before the demote.
    else if (resource.part == Part::content && d_.places.places[i].outcome != Outcome::no_quorum &&
             !path.demotes.empty() && steps_.actions[path.demotes.front()].task == Task::demote)
      cancel_role(i, record);
  }
  // The rest starts the missing monitors. An instance whose promotion is blocked gets none in this plan.
  const bool waits_for_role = d_.places.places[i].role_wanted == Role::promoted && !leads;
  const Place& place = d_.places.places[i];
  const std::optional<NodeIndex> node = !run.holds || waits_for_role ? std::nullopt
                                        : moved || !place.now        ? place.wanted
                                                                     : place.now;
  if (!node || pause || place.outcome == Outcome::stays_blocked || !is_reachable(d_, *node)) return;
  const Node& home = d_.facts.nodes[*node];
  if (home.maintenance || home.shutdown || (home.kind == NodeKind::member && home.unclean)) return;
  // Monitors on a remote or guest node do not survive a new connection, so they are started again after it.
  const ActionId connected = home.connection ? steps_.paths[*home.connection].start : no_entry;
  std::vector<ActionId> after{connected, path.start, path.promote, path.reload, path.migrate_from};
  const bool alone_again = d_.needs[i].extra && !instance.migration;  // multiple-active=stop_unexpected applies.
  if (run.moves || alone_again) after.insert(after.end(), path.stops.begin(), path.stops.end());
  if (alone_again) after.insert(after.end(), path.probes.begin(), path.probes.end());
  after.insert(after.end(), path.demotes.begin(), path.demotes.end());
  const Record* record = record_at(d_.facts, i, *node);
  for (const OperationIndex o : resource.operations) {
    const Operation& operation = d_.facts.operations[o];
    if (!applies(resource, operation, leads) || is_duplicate(resource, operation)) continue;
    // A resource that a failure has blocked is not monitored until cleanup.
    if (record != nullptr && record->response == OnFail::block) continue;
    const bool anew = moved || alone_again || connected != no_entry || is_cancelled(*node, operation.interval);
    const Event* event = anew ? nullptr : last_run(record, operation.interval);
    // The monitor is running if its entry is newer than the last role change, has the current parameters, and is
    // neither cancelled (op-status 1), pending (op-status -1) nor expired. A reload restarts it.
    const bool runs = event != nullptr && event->call_id >= last_turn(*record) && event->status != 1 &&
                      !event->expired && event->status != -1 && path.reload == no_entry &&
                      change_of(d_.facts, *event, i, *node, o, d_.options.is_saved) == Change::none;
    if (!runs) begin(i, *node, o, leads ? 8 : 0, after);  // Expect exit code 8 (promoted) or 0 (running).
  }
}

}  // namespace

void add_monitors(const Decided& d, Steps& steps) {
  Watching watching(d, steps);
  for (const InstanceIndex i : d.facts.instances.indexes()) watching.watch(i);
}

}  // namespace relevo::scheduler
