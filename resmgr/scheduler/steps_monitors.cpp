// Recurring monitors: which run, which end, and what they expect.
#include <algorithm>
#include <limits>
#include <set>

#include "resmgr/scheduler/step_parts.hpp"
#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

/// What has just begun has no call-id yet: it is the newest.
constexpr std::int64_t latest_call = std::numeric_limits<std::int64_t>::max();
std::int64_t call_of(const Event& event) {
  return event.status == -1 && event.call_id <= 0 ? latest_call : event.call_id;
}

/// How long after an answer a change of the role may end that was planned without knowing of it: as long as an
/// operation takes at most that has the usual timeout.
constexpr std::int64_t longest_change = usual_timeout.count();

class Watching {
 public:
  Watching(const Decided& d, Steps& steps)
      : d_(d), steps_(steps), ends_unknown_ones_(d.facts.options.is_on("stop-orphan-actions")) {}
  void watch(InstanceIndex i);

 private:
  [[nodiscard]] bool applies(const Resource& resource, const Operation& operation, bool leads) const {
    if (!operation.enabled || operation.interval.count() == 0 || operation.task != AgentTask::monitor) return false;
    // Two with one interval cannot be told apart in a history: neither runs.
    for (const OperationIndex o : resource.operations) {
      const Operation& other = d_.facts.operations[o];
      if (&other != &operation && other.interval == operation.interval && other.name == operation.name) return false;
    }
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
  const bool ends_unknown_ones_;
  std::set<std::pair<NodeIndex, Milliseconds>> cancelled_;  ///< by cancel_before_demote(), for the current instance
};

/// The entry of a failure outlives the monitor that failed.
bool is_of_failure(const Event& event) { return event.text("id").find("_last_failure_") != std::string_view::npos; }

const Event* Watching::last_run(const Record* record, Milliseconds interval) const {
  const Event* last = nullptr;
  if (record != nullptr)
    for (const EventIndex e : record->events)
      if (const Event& event = d_.facts.events[e]; event.task == AgentTask::monitor && event.interval == interval)
        if (last == nullptr || !is_of_failure(event)) last = &event;
  return last;
}

/// The call from which on its monitors belong to what it is now: older ones ended with the role that they watched. Not
/// one that first answered while the role changed: whoever planned that did not know of it, and it goes on.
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

/// Monitors that run and are not configured (any more), or belong to the role that it leaves.
void Watching::cancel_old(InstanceIndex i, const Record& record, bool restarts, bool leads) {
  const Resource& resource = d_.facts.resources[record.resource];
  if (resource.orphan || !ends_unknown_ones_ || !d_.facts.nodes[record.node].online) return;
  const Node& node = d_.facts.nodes[record.node];
  const bool pause = resource.options.maintenance || node.maintenance;
  if ((node.standby || node.shutdown) && !node.maintenance) return;  // what runs there leaves
  if (pause && record.failure && d_.facts.events[*record.failure].task == AgentTask::stop) return;  // ended by the stop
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
    // After a restart only what is not configured at all is left over.
    std::uint32_t wanted = 0, known = 0;
    for (const OperationIndex o : resource.operations) {
      const Operation& operation = d_.facts.operations[o];
      if (operation.interval != event.interval || !operation.enabled) continue;
      ++known;
      // Absence of copies is never watched; and what was asked for in other words is left alone while the role stays.
      const bool stays = applies(resource, operation, leads) ||
                         (operation.role == Role::stopped && copied_by(d_.facts, record.resource)) ||
                         (path.promote == no_entry && path.demotes.empty() &&
                          change_of(d_.facts, event, i, record.node, o, d_.options.is_saved) != Change::none);
      wanted += stays ? 1U : 0U;
    }
    if (known > 1 || (known > 0 && restarts)) wanted = 1;
    if (wanted && !pause) continue;
    Action cancel = action(Task::cancel, i, record.node);
    cancel.interval = event.interval;
    const ActionId id = steps_.add(std::move(cancel));
    for (const ActionId stop : path.stops) steps_.wait(stop, id);
    if (!path.stops.empty()) continue;
    steps_.wait(id, path.promote);
    for (const ActionId demote : path.demotes) steps_.wait(id, demote);
  }
}

/// A monitor that expects the promoted role fails if it runs after the demote, even if a stop follows at once. That
/// failure would count against the node, or with on-fail=fence have it fenced.
void Watching::cancel_before_demote(InstanceIndex i, const Record& record) {
  constexpr int expects_promoted = 8;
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

/// `role=Stopped`: where it does not run. Nothing is done any more with what a failure has blocked.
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
        if (event == nullptr || path.start == no_entry) continue;
        Action cancel = action(Task::cancel, i, n);
        cancel.interval = operation.interval;
        steps_.wait(steps_.add(std::move(cancel)), path.start);
        continue;
      }
      const bool stops_here = std::any_of(path.stops.begin(), path.stops.end(),
                                          [&](ActionId s) { return steps_.actions[s].node == n.value; });
      // Where another copy stays, it would only fail, and be cancelled again. In maintenance none begins.
      if (!stops_here && record != nullptr && may_run(*record)) continue;
      if (resource.options.maintenance || node.maintenance) continue;
      if (event != nullptr && event->status == 0 && !stops_here) continue;
      std::vector<ActionId> after;
      for (const ActionId stop : path.stops)
        if (steps_.actions[stop].node == n.value) after.push_back(stop);
      for (const ActionId probe : path.probes)
        if (steps_.actions[probe].node == n.value) after.push_back(probe);
      begin(i, n, o, 7, after);
    }
  }
}

/// It shall run, though perhaps elsewhere or not yet: what is no longer configured is cleared away.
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
    // Where no copy belongs, the monitors of the promoted role end with it.
    else if (resource.part == Part::content && d_.places.places[i].outcome != Outcome::no_quorum &&
             !path.demotes.empty() && steps_.actions[path.demotes.front()].task == Task::demote)
      cancel_role(i, record);
  }
  const bool waits_for_role = d_.places.places[i].role_wanted == Role::promoted && !leads;
  const Place& place = d_.places.places[i];
  const std::optional<NodeIndex> node = !run.holds || waits_for_role ? std::nullopt
                                        : moved || !place.now        ? place.wanted
                                                                     : place.now;
  if (!node || pause || place.outcome == Outcome::stays_blocked || !is_reachable(d_, *node)) return;
  const Node& home = d_.facts.nodes[*node];
  if (home.maintenance || home.shutdown || (home.kind == NodeKind::member && home.unclean)) return;
  // Who answers over a new connection knows nothing of the monitors that were asked for over the old one.
  const ActionId connected = home.connection ? steps_.paths[*home.connection].start : no_entry;
  std::vector<ActionId> after{connected, path.start, path.promote, path.reload, path.migrate_from};
  const bool alone_again = d_.needs[i].extra && !instance.migration;  // it was disturbed by the other one
  if (run.moves || alone_again) after.insert(after.end(), path.stops.begin(), path.stops.end());
  if (alone_again) after.insert(after.end(), path.probes.begin(), path.probes.end());
  after.insert(after.end(), path.demotes.begin(), path.demotes.end());
  const Record* record = record_at(d_.facts, i, *node);
  for (const OperationIndex o : resource.operations) {
    const Operation& operation = d_.facts.operations[o];
    // What a failure has blocked is left alone until somebody cleans up
    if (!applies(resource, operation, leads) || (record != nullptr && record->response == OnFail::block)) continue;
    const bool anew = moved || alone_again || connected != no_entry || is_cancelled(*node, operation.interval);
    const Event* event = anew ? nullptr : last_run(record, operation.interval);
    const bool runs = event != nullptr && event->call_id >= last_turn(*record) && event->status != 1 &&
                      !event->expired && event->status != -1 && path.reload == no_entry &&
                      change_of(d_.facts, *event, i, *node, o, d_.options.is_saved) == Change::none;
    if (!runs) begin(i, *node, o, leads ? 8 : 0, after);
  }
}

}  // namespace

void add_monitors(const Decided& d, Steps& steps) {
  Watching watching(d, steps);
  for (const InstanceIndex i : d.facts.instances.indexes()) watching.watch(i);
}

}  // namespace relevo::scheduler
