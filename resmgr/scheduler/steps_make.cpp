// Implements make_steps(). Creates the resource operations, probes, history cleanups and node shutdowns, and blocks
// starts during the guard time.
#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/step_parts.hpp"
#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
// ---- start, stop, promote, demote, migrate, reload

namespace {

/// Creates the operations of one instance and orders them among themselves.
class PathMaker {
 public:
  PathMaker(const Decided& d, Steps& steps) : d_(d), steps_(steps) {}
  void make(InstanceIndex i);

 private:
  /// Returns the action that stops or demotes the instance on a node. On a node that is fenced, that is the fence
  /// action. Returns `no_entry` for an offline guest or bundle node, where no operation can run.
  ActionId end(Task task, InstanceIndex i, NodeIndex n, const Because& because);
  void migrate(InstanceIndex i, Path& path);
  void stop_arriving(InstanceIndex i, const Record& record, ActionId source_stop, Path& path);
  void take_down(InstanceIndex i, Path& path);

  const Decided& d_;
  Steps& steps_;
};

ActionId PathMaker::end(Task task, InstanceIndex i, NodeIndex n, const Because& because) {
  if (steps_.fences[n] != no_entry) return steps_.fences[n];
  if (d_.facts.nodes[n].container && !d_.facts.nodes[n].online) return no_entry;
  return steps_.add(action(task, i, n, because));
}

/// Adds a live migration: migrate_to on the source, migrate_from on the target, then a stop on the source.
/// If the history shows that migrate_to has succeeded, it is not repeated.
void PathMaker::migrate(InstanceIndex i, Path& path) {
  const Instance& instance = d_.facts.instances[i];
  const NodeIndex target = *d_.places.places[i].wanted;
  const NodeIndex source =
      instance.migration ? instance.migration->source : d_.facts.records[instance.active.front()].node;
  const Because because = d_.courses[running_state(i)].because;
  if (!instance.migration) {
    path.migrate_to = steps_.add(action(Task::migrate_to, i, source, because));
    steps_.actions[path.migrate_to].peer = target.value;
  }
  path.migrate_from = steps_.add(action(Task::migrate_from, i, target, because));
  steps_.actions[path.migrate_from].peer = source.value;
  const ActionId stop = end(Task::stop, i, source, because);
  if (stop != no_entry) path.stops.push_back(stop);
  steps_.wait(steps_.unfences[target], path.migrate_to != no_entry ? path.migrate_to : path.migrate_from);
  steps_.wait(path.migrate_to, path.migrate_from);
  steps_.wait(path.migrate_from, stop);
}

/// A live migration that has no result yet may have reached its target, so the resource is stopped there too.
void PathMaker::stop_arriving(InstanceIndex i, const Record& record, ActionId source_stop, Path& path) {
  const std::optional<NodeIndex> target = pending_migration_target(d_.facts, record);
  if (!target || (!d_.facts.nodes[*target].online && steps_.fences[*target] == no_entry)) return;
  const auto& active = d_.facts.instances[i].active;
  if (std::any_of(active.begin(), active.end(), [&](RecordIndex r) { return d_.facts.records[r].node == *target; }))
    return;
  const ActionId stop = end(Task::stop, i, *target, d_.courses[running_state(i)].because);
  if (stop == no_entry) return;
  path.stops.push_back(stop);
  // The migration can still arrive until the source has stopped.
  if (steps_.actions[stop].task == Task::stop && steps_.actions[source_stop].task == Task::stop)
    steps_.wait(source_stop, stop);
}

/// Adds the demotes and stops. All demotes come before the first stop.
void PathMaker::take_down(InstanceIndex i, Path& path) {
  const Need& need = d_.needs[i];
  const Course &run = d_.courses[running_state(i)], &lead = d_.courses[promoted_state(i)];
  const std::vector<RecordIndex>& active = d_.facts.instances[i].active;
  const auto leaves = [&](const Record& record) {
    return may_run(record) && (run.ends || (need.extra && record.node != d_.places.places[i].wanted));
  };
  // If a resource is active on several nodes and promoted on one, its role on the others is in doubt.
  const bool any_promoted = std::any_of(active.begin(), active.end(),
                                        [&](RecordIndex r) { return d_.facts.records[r].role == Role::promoted; });
  for (const RecordIndex r : active) {
    const Record& record = d_.facts.records[r];
    if (!(any_promoted && leaves(record)) && !(record.role == Role::promoted && lead.ends)) continue;
    const ActionId demote = end(Task::demote, i, record.node, lead.because);
    if (demote != no_entry) path.demotes.push_back(demote);
  }
  for (const RecordIndex r : active) {
    const Record& record = d_.facts.records[r];
    const ActionId stop = leaves(record) ? end(Task::stop, i, record.node, run.because) : no_entry;
    if (stop == no_entry) continue;
    if (steps_.actions[stop].task != Task::fence)
      for (const ActionId demote : path.demotes) steps_.wait(demote, stop);
    path.stops.push_back(stop);
    // After a change to an unfencing device, the resource stops before the node is unfenced again.
    if (need.because.why == Why::device_changed) steps_.wait(stop, steps_.unfences[record.node]);
    stop_arriving(i, record, stop, path);
  }
}

void PathMaker::make(InstanceIndex i) {
  const Instance& instance = d_.facts.instances[i];
  const Place& place = d_.places.places[i];
  const Need& need = d_.needs[i];
  const Course &run = d_.courses[running_state(i)], &lead = d_.courses[promoted_state(i)];
  Path& path = steps_.paths[i];
  if (run.moves) return migrate(i, path);
  take_down(i, path);
  if (run.begins) {
    path.start = steps_.add(action(Task::start, i, *place.wanted, run.because));
    // A start waits for all stops of the instance. Three kinds of resources need not wait for the fencing of their old
    // node: fence devices, anonymous clones that do not require fencing, and connections to remote nodes.
    const Resource& resource = d_.facts.resources[instance.resource];
    const bool is_copy = copied_by(d_.facts, instance.resource) && !resource.copies.unique &&
                         resource.options.requires_ < Requires::fencing;
    const bool may_run_twice =
        resource.is_fence_device() || is_copy || (instance.makes && !d_.facts.nodes[*instance.makes].container);
    for (const ActionId stop : path.stops)
      if (!may_run_twice || steps_.actions[stop].task != Task::fence) steps_.wait(stop, path.start);
    // A connection starts only after the node that it connects to has been fenced.
    if (instance.makes) steps_.wait(steps_.fences[*instance.makes], path.start);
    steps_.wait(steps_.unfences[*place.wanted], path.start);
  } else if (need.reload && run.holds && !run.ends) {
    path.reload = steps_.add(action(Task::reload, i, *place.wanted, need.because));
  }
  if (lead.begins) {
    path.promote = steps_.add(action(Task::promote, i, *place.wanted, lead.because));
    steps_.wait(path.start, path.promote);
    steps_.wait(steps_.unfences[*place.wanted], path.promote);
    for (const ActionId demote : path.demotes) steps_.wait(demote, path.promote);
  }
}

}  // namespace

void add_paths(const Decided& d, Steps& steps) {
  PathMaker maker(d, steps);
  std::vector<bool> made(d.facts.instances.size(), false);
  const auto make = [&](InstanceIndex i) {
    if (!made[i.value]) maker.make(i);
    made[i.value] = true;
  };
  // Containers and connections come first. If a guest is lost, it gets a fence action between the stop and the start of
  // its container. That action replaces all stops and demotes inside the guest, so it must exist before they are made.
  for (const NodeIndex n : d.facts.nodes.indexes()) {
    const Node& node = d.facts.nodes[n];
    if (!node.container || !node.connection) continue;
    make(*node.container);
    make(*node.connection);
    if (!d.needs[*node.connection].lost) continue;
    const ActionId fence = steps.fences[n] =
        steps.add(action(Task::fence, n, {Why::guest_unclean, Task::start, node.container->value, no_entry}));
    const Path &around = steps.paths[*node.container], &link = steps.paths[*node.connection];
    for (const ActionId stop : around.stops.empty() ? link.stops : around.stops) steps.wait(stop, fence);
    steps.wait(fence, around.start);
    steps.wait(fence, link.start);
  }
  for (const InstanceIndex i : d.facts.instances.indexes()) make(i);
}

// ---- probes

namespace {

/// Returns true if probes can run on the node in this plan.
bool can_be_asked(const Decided& d, NodeIndex n) {
  const Node& node = d.facts.nodes[n];
  if (node.pending || d.places.fates[n].fence) return false;
  if (node.kind == NodeKind::member) return node.online && !node.unclean;
  // A remote node is probed as soon as it is connected. A guest that this plan creates cannot have active resources.
  if (!node.probes || !is_reachable(d, n)) return false;
  if (d.places.places[*node.connection].outcome == Outcome::no_quorum) return false;  // It is being disconnected.
  const Course& connection = d.courses[running_state(*node.connection)];
  if (!node.container) return true;
  if (node.kind == NodeKind::guest && d.needs[*node.connection].lost) return false;
  // The container must be active before and after the plan. If it restarts or moves, a guest node is probed only if it
  // stays on its host and was not connected before. A bundle node is probed in either case.
  const Course& around = d.courses[running_state(*node.container)];
  if (!around.holds || connection.moves || d.facts.instances[*node.container].active.empty()) return false;
  const Place& place = d.places.places[*node.container];
  const bool is_new = d.facts.instances[*node.connection].active.empty() && place.now == place.wanted;
  return node.kind == NodeKind::inside || is_new || !(around.begins || around.moves);
}

/// Returns false if the instance needs no probe because of its container. A configured resource with the meta attribute
/// `container` is never probed. The connection of a replica is probed only if the container is active after the plan.
bool can_be_found(const Decided& d, const Resource& resource, InstanceIndex i) {
  if (resource.part == Part::none && !resource.options.container.empty()) return false;
  if (resource.part != Part::connection) return true;
  const auto& node = d.facts.instances[i].makes;
  if (!node || d.facts.nodes[*node].kind != NodeKind::inside) return true;
  return d.facts.nodes[*node].container && d.courses[running_state(*d.facts.nodes[*node].container)].holds;
}

/// A start whose failure has expired may have left the resource active. It is probed even where probes are turned off.
bool has_expired_failure(const Facts& facts, const Record* record) {
  return record != nullptr && std::any_of(record->events.begin(), record->events.end(),
                                          [&](EventIndex e) { return facts.events[e].expired; });
}

/// Returns true if the instance could be active on this kind of node, so that a probe makes sense.
bool belongs_there(const Decided& d, const Resource& resource, InstanceIndex i, const Node& node) {
  if (node.kind == NodeKind::member) return resource.part != Part::content;
  if (resource.is_fence_device() || resource.is_connection()) return false;
  if (!resource.options.remote_node.empty() && node.kind != NodeKind::remote) return false;
  // The container and the address of a bundle with a primitive run on guest nodes only in rare cases, and are not
  // probed there.
  if (resource.part != Part::none && resource.part != Part::content)
    return node.kind == NodeKind::remote ||
           (node.kind == NodeKind::guest &&
            d.facts.resources[d.facts.resources[*resource.parent].children[0]].part != Part::content);
  if (node.kind != NodeKind::inside) return resource.part == Part::none;
  // A bundled primitive is probed only on the node of its own replica.
  return resource.part == Part::content && node.container &&
         d.facts.instances[*node.container].copy == d.facts.instances[i].copy &&
         top_of(d.facts, d.facts.instances[*node.container].resource) == top_of(d.facts, d.facts.instances[i].resource);
}

}  // namespace

void add_probes(const Decided& d, Steps& steps) {
  const Discoveries discoveries(d.facts);
  std::vector<NodeIndex> nodes;
  for (const NodeIndex n : d.facts.nodes.indexes())
    if (can_be_asked(d, n)) nodes.push_back(n);
  for (const ResourceIndex r : d.facts.resources.indexes()) {
    const Resource& resource = d.facts.resources[r];
    if (resource.kind != ResourceKind::primitive || resource.orphan || resource.instances.empty()) continue;
    // An anonymous clone needs only one probe per node.
    const bool one_for_all = resource.instances.count > 1 && !resource.copies.unique && resource.part == Part::none;
    for (std::uint32_t k = 0; k < (one_for_all ? 1 : resource.instances.count); ++k) {
      const InstanceIndex copy = resource.instances[k];
      if (!can_be_found(d, resource, copy)) continue;
      for (const NodeIndex n : nodes) {
        const Node& node = d.facts.nodes[n];
        if (!belongs_there(d, resource, copy, node)) continue;
        // resource-discovery restricts neither implicit connections nor probes on bundle nodes.
        const bool anywhere = node.kind == NodeKind::inside || resource.part == Part::connection;
        const Record* record = record_at(d.facts, copy, n);
        const bool is_unknown = record == nullptr || record->role == Role::unknown;
        const bool may_discover = d.facts.options.startup_probes && (anywhere || discoveries.allow(r, n));
        const bool is_required =
            (is_unknown && has_expired_failure(d.facts, record)) || steps.outdated_devices.contains({r, n});
        if (!(is_unknown && may_discover) && !is_required) continue;
        // The probe of an anonymous clone is attributed to the instance that is assigned to the node.
        InstanceIndex asked = copy;
        if (one_for_all)
          for (const InstanceIndex each : resource.instances)
            if (d.places.places[each].wanted == n) asked = each;
        Action probe = action(Task::probe, asked, n, {Why::unknown_state, Task::probe, n.value, no_entry});
        probe.expected_rc = 7;  // "Not running". Any other result leads to a new plan.
        const ActionId id = steps.add(std::move(probe));
        steps.paths[asked].probes.push_back(id);
        // A probe waits for the unfencing of its node and for the node's connection. The probe of a replica's
        // connection also waits for the container.
        steps.wait(steps.unfences[n], id);
        if (node.connection) steps.wait(steps.paths[*node.connection].start, id);
        const auto& makes = d.facts.instances[copy].makes;
        if (makes && d.facts.nodes[*makes].kind == NodeKind::inside && d.facts.nodes[*makes].container)
          steps.wait(steps.paths[*d.facts.nodes[*makes].container].start, id);
      }
    }
  }
}

// ---- fail counts and histories

namespace {

/// Returns true if the parameters of an active resource, or of one of its monitors, have changed. The earlier failures
/// on that node were then failures of another definition.
bool runs_with_old_definition(const Decided& d, InstanceIndex i, const Record& record) {
  if (!is_active(record.role) || record.failed() || d.facts.resources[record.resource].part != Part::none) return false;
  if (change_since_start(d.facts, i, record, d.options.is_saved) != Change::none) return true;
  const Event* started = last_definition(d.facts, record);
  return std::any_of(record.events.begin(), record.events.end(), [&](EventIndex e) {
    const Event& event = d.facts.events[e];
    if (event.interval.count() == 0 || event.result != event.expected || event.text("op-digest").empty()) return false;
    if (started != nullptr && event.call_id < started->call_id) return false;  // it ended with an earlier stop
    const auto operation = find_operation(d.facts, record.resource, event.operation, event.interval);
    return operation && change_of(d.facts, event, i, record.node, operation, d.options.is_saved) != Change::none;
  });
}

/// Returns true if `reconnect_interval` has passed since a connection failed. Its fail count is then cleared, so that
/// the connection is tried again.
bool may_reconnect(const Decided& d, InstanceIndex i, const FailCount& count) {
  if (!d.facts.instances[i].makes || count.last.seconds == 0) return false;
  const auto text = value_of(parameters(d.facts, i, count.node), "reconnect_interval");
  const auto interval = text ? parse_duration(*text) : std::nullopt;
  return interval && interval->count() > 0 && count.last.seconds + interval->count() / 1000 <= d.facts.now.seconds;
}

}  // namespace

void add_clean_up(const Decided& d, Steps& steps) {
  const bool can_act = d.facts.can_fence || !d.facts.options.fencing;
  std::set<std::pair<InstanceIndex, NodeIndex>> cleared;
  const auto clear = [&](InstanceIndex i, NodeIndex n, Why why) {
    if (!can_act || d.places.places[i].is_held() || !cleared.emplace(i, n).second) return;
    const ActionId id = steps.add(action(Task::clear_failures, i, n, {why, Task::start, i.value, no_entry}));
    // If a failed connection requires fencing, the failure is cleared only after the fencing.
    if (const auto& makes = d.facts.instances[i].makes) steps.wait(steps.fences[*makes], id);
    // The fail count of an orphan is cleared before its stop.
    if (d.facts.resources[d.facts.instances[i].resource].orphan)
      for (const ActionId stop : steps.paths[i].stops) steps.wait(id, stop);
  };
  // First, handle expired shutdown locks, and histories whose agent or parameters have changed.
  for (const Record& record : d.facts.records) {
    const Resource& resource = d.facts.resources[record.resource];
    if (resource.instances.empty()) continue;
    const InstanceIndex i = record.instance.value_or(resource.instances[0]);
    // Delete a history whose shutdown lock no longer applies while its node is still offline.
    if (!d.facts.nodes[record.node].online && record.locked_at.seconds != 0 && !d.facts.instances[i].lock)
      steps.add(action(Task::forget, i, record.node, {Why::locked, Task::start, record.node.value, no_entry}));
    if (resource.orphan || !d.facts.nodes[record.node].online) continue;
    const Path& path = steps.paths[i];
    const bool is_down = !is_active(record.role) || (path.start != no_entry && !d.places.fates[record.node].fence);
    if (record.other_agent && is_down) {
      // The history belongs to another agent. It is deleted after the old agent stops and before the new one starts.
      const ActionId forget =
          steps.add(action(Task::forget, i, record.node, {Why::definition_changed, Task::start, i.value, no_entry}));
      for (const ActionId stop : path.stops) steps.wait(stop, forget);
      steps.wait(forget, path.start);
    }
    const auto has_failed = [&] {
      return std::any_of(d.facts.fail_counts.begin(), d.facts.fail_counts.end(), [&](const FailCount& count) {
        return count.resource == record.resource && count.node == record.node;
      });
    };
    if (record.other_agent ? is_down && has_failed() : is_outdated(d.facts, i, record, d.options.is_saved))
      clear(i, record.node, Why::definition_changed);
  }
  // Second, clear the fail counts that have expired, belong to an orphan or an old definition, or delay a reconnection.
  for (const FailCount& count : d.facts.fail_counts) {
    const Resource& resource = d.facts.resources[count.resource];
    if (resource.instances.empty() || !d.facts.nodes[count.node].online) continue;
    InstanceIndex i =
        resource.instances[count.copy.value_or(0) < resource.instances.count ? count.copy.value_or(0) : 0];
    if (!count.copy)
      for (const InstanceIndex each : resource.instances)
        if (d.places.places[each].now == count.node) i = each;
    const Path& path = steps.paths[i];
    const Record* record = record_at(d.facts, i, count.node);
    const bool changed =
        (path.start != no_entry && d.courses[running_state(i)].because.why == Why::definition_changed) ||
        (record != nullptr && runs_with_old_definition(d, i, *record));
    // An expired count is cleared only if the history has timestamps.
    const bool is_dated =
        record != nullptr && std::any_of(record->events.begin(), record->events.end(),
                                         [&](EventIndex e) { return d.facts.events[e].changed_at.seconds != 0; });
    if (!(count.expired && is_dated) && !resource.orphan && !changed && !may_reconnect(d, i, count)) continue;
    clear(i, count.node, changed ? Why::definition_changed : resource.orphan ? Why::removed : Why::expired_failure);
  }
  // Third, delete the histories of orphans once they have stopped.
  for (const ResourceIndex r : d.facts.resources.indexes()) {
    const Resource& resource = d.facts.resources[r];
    if (!resource.orphan || resource.kind != ResourceKind::primitive || !d.facts.options.stop_orphans) continue;
    for (const RecordIndex each : resource.records) {
      const Record& record = d.facts.records[each];
      const Node& node = d.facts.nodes[record.node];
      const bool is_fenced = d.places.fates[record.node].fence;
      if (!node.online || is_fenced || node.standby || node.shutdown || resource.instances.empty()) continue;
      const InstanceIndex i = record.instance.value_or(resource.instances[0]);
      if (d.places.places[i].is_held()) continue;
      const ActionId forget =
          steps.add(action(Task::forget, i, record.node, {Why::removed, Task::start, i.value, no_entry}));
      for (const ActionId stop : steps.paths[i].stops) steps.wait(stop, forget);
      if (const auto& connection = d.facts.nodes[record.node].connection)
        steps.wait(steps.paths[*connection].start, forget);
    }
  }
}

namespace {

/// Returns true if a resource on the node cannot be stopped, so that a shutdown would leave it running unnoticed.
/// Resources in maintenance mode never delay a shutdown. Nor do unmanaged ones, unless a failure has blocked them.
bool is_held_back(const Decided& d, NodeIndex n) {
  if (d.facts.nodes[n].maintenance) return false;
  for (const InstanceIndex i : d.facts.instances.indexes())
    for (const RecordIndex r : d.facts.instances[i].active)
      if (const Record& record = d.facts.records[r];
          record.node == n && !d.facts.resources[record.resource].options.maintenance)
        if (const Outcome why = d.places.places[i].outcome;
            d.courses[running_state(i)].stuck || why == Outcome::stays_blocked ||
            (why == Outcome::stays_unmanaged && (is_managed(d.facts, i) || record.response == OnFail::block)))
          return true;
  return false;
}

}  // namespace

void add_shutdowns(const Decided& d, Steps& steps) {
  std::vector<ActionId> all;
  ActionId last = no_entry;
  for (const NodeIndex n : d.facts.nodes.indexes()) {
    const Node& node = d.facts.nodes[n];
    if (!node.shutdown || !node.online || node.kind != NodeKind::member || d.places.fates[n].fence ||
        is_held_back(d, n))
      continue;
    const ActionId shutdown = steps.add(action(Task::shutdown, n, {}));
    steps.shutdowns[n] = shutdown;
    if (node.coordinator)
      last = shutdown;
    else
      all.push_back(shutdown);
  }
  // The DC executes the plan, so it shuts down after all other shutdowns and all fencing.
  if (last == no_entry) return;
  for (const ActionId shutdown : all) steps.wait(shutdown, last);
  for (const ActionId fence : steps.fences) steps.wait(fence, last);
}

void hold_guarded(const Decided& d, Steps& steps) {
  const auto members = std::count_if(d.facts.nodes.begin(), d.facts.nodes.end(),
                                     [](const Node& node) { return node.kind == NodeKind::member; });
  for (const std::string& name : d.options.guarded_nodes) {
    const auto guarded = find_node(d.facts, name);
    if (!guarded) continue;
    const auto hold = [&](ActionId id) {
      if (id == no_entry || steps.actions[id].node == guarded->value) return;
      steps.actions[id].runnable = false;
      steps.actions[id].because = {Why::guarded, Task::start, guarded->value, no_entry};
    };
    for (const InstanceIndex i : d.facts.instances.indexes()) {
      if (is_known_stopped(d.facts, record_at(d.facts, i, *guarded))) continue;
      // An anonymous clone that may run on all cluster nodes at once can start without waiting. Promotions always wait.
      const Resource& resource = d.facts.resources[d.facts.instances[i].resource];
      const bool is_copy = copied_by(d.facts, d.facts.instances[i].resource).has_value() && !resource.copies.unique &&
                           static_cast<std::ptrdiff_t>(resource.copies.max) >= members;
      if (!is_copy) hold(steps.paths[i].start);
      // migrate_to already moves the resource, so it waits together with migrate_from.
      if (!is_copy) hold(steps.paths[i].migrate_to);
      if (!is_copy) hold(steps.paths[i].migrate_from);
      hold(steps.paths[i].promote);
    }
  }
}

Steps make_steps(const Decided& d) {
  Steps steps;
  steps.paths = Table<InstanceIndex, Path>(d.facts.instances.size());
  steps.gates = Table<ResourceIndex, Gates>(d.facts.resources.size());
  steps.fences = steps.unfences = steps.shutdowns = Table<NodeIndex, ActionId>(d.facts.nodes.size(), no_entry);
  // The order matters, because each function adds dependencies on the actions of the earlier ones.
  add_fences(d, steps);
  add_paths(d, steps);
  add_probes(d, steps);
  add_shutdowns(d, steps);
  add_monitors(d, steps);
  add_clean_up(d, steps);
  add_notices(d, steps);
  add_waits(d, steps);
  hold_guarded(d, steps);
  return steps;
}

}  // namespace relevo::scheduler
