// Compares each instance with its placement and its configured parameters, and decides whether it needs a recovery,
// restart, reload or move. Also defines the history queries of steps_past.hpp.
#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "resmgr/model/digest.hpp"
#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"
#include "resmgr/scheduler/unfencing.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the digest of the parameters. A non-empty `list` selects the parameters that it names, or all others if
/// `listed` is false.
std::string digest_of(const std::vector<Attribute>& parameters, Milliseconds interval, Milliseconds timeout,
                      std::string_view list = {}, bool listed = true) {
  std::map<std::string, std::string> chosen;
  for (const Attribute& each : parameters)
    if (each.value != "#default" && (list.empty() || has_word(list, each.name) == listed))
      chosen.emplace(each.name, each.value);
  return model::operation_digest(chosen, interval, timeout);
}

}  // namespace

std::optional<OperationIndex> find_operation(const Facts& facts, ResourceIndex resource, std::string_view name,
                                             Milliseconds interval) {
  for (const OperationIndex o : facts.resources[resource].operations)
    if (const Operation& each = facts.operations[o]; each.name == name && each.interval == interval && each.enabled)
      return o;
  return std::nullopt;
}

bool has_word(std::string_view list, std::string_view word) {
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(' '), list.size());
    if (list.substr(0, end) == word) return true;
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return false;
}

Change change_of(const Facts& facts, const Event& event, InstanceIndex instance, NodeIndex node,
                 std::optional<OperationIndex> operation, bool is_saved) {
  // An implicit resource whose parameters cannot be generated has nothing to compare, and counts as unchanged.
  const Part part = facts.resources[facts.instances[instance].resource].part;
  const std::vector<Attribute> now =
      operation ? parameters(facts, instance, node, *operation) : parameters(facts, instance, node);
  if (part != Part::none && part != Part::content && now.empty()) return Change::none;
  const Milliseconds timeout = operation ? facts.operations[*operation].timeout : Milliseconds{0};
  const std::string_view digest = event.text("op-digest");
  if (digest == digest_of(now, event.interval, timeout)) return Change::none;
  const std::string_view secure_digest = event.text("op-secure-digest");
  if (is_saved && !secure_digest.empty()) {
    // op-secure-digest covers the parameters that are not private. If the entry does not list the private ones, the
    // usual password names are assumed. The pcmk_* parameters are meant for the fencer and do not count.
    std::vector<Attribute> open = now;
    const Resource& resource = facts.resources[facts.instances[instance].resource];
    if (resource.is_fence_device()) std::erase_if(open, [](const Attribute& a) { return a.name.starts_with("pcmk_"); });
    const std::string_view given = event.text("op-secure-params");
    const std::string_view hidden = given.empty() ? "passwd password" : given;
    if (secure_digest == digest_of(open, Milliseconds{0}, timeout, hidden, false)) return Change::none;
  }
  // op-force-restart lists the parameters that cannot be reloaded, and op-restart-digest covers only those. A reload is
  // enough if that digest still matches.
  const std::string_view listed = event.text("op-force-restart"), of_listed = event.text("op-restart-digest");
  if (digest.empty() || of_listed.empty()) return Change::restart;
  // A reload passes only the resource's parameters to the agent, so it cannot apply those of the start operation.
  if (operation && event.interval == Milliseconds{0} &&
      digest_of(now, event.interval, timeout) != digest_of(parameters(facts, instance, node), event.interval, timeout))
    return Change::restart;
  const bool same = of_listed == digest_of(now, event.interval, timeout, listed, true);
  return same ? Change::reload : Change::restart;
}

bool is_known_stopped(const Facts& facts, const Record* record) {
  bool stopped = false;
  if (record != nullptr)
    for (const EventIndex e : record->events) {
      const Event& event = facts.events[e];
      if (event.interval.count() != 0 || event.task == AgentTask::notify) continue;
      // op-status 0 is "done". Exit code 0 is success, and 7 is "not running".
      const bool done = event.status == 0;
      stopped = done && ((event.task == AgentTask::stop && event.result == 0) ||
                         (event.task == AgentTask::monitor && event.result == 7));
    }
  return stopped;
}

bool is_outdated(const Facts& facts, InstanceIndex i, const Record& record, bool is_saved) {
  if (facts.resources[record.resource].part != Part::none || record.response == OnFail::block) return false;
  for (const EventIndex e : record.events) {
    const Event& event = facts.events[e];
    if (event.result == event.expected && event.status == 0) continue;  // op-status 0 is "done".
    if (event.text("id").find("_last_failure_") == std::string_view::npos || event.text("op-digest").empty()) continue;
    if (event.operation != "monitor" && event.operation != "start") continue;
    const auto operation = find_operation(facts, record.resource, event.operation, event.interval);
    if (change_of(facts, event, i, record.node, operation, is_saved) == Change::restart) return true;
  }
  return false;
}

const Event* last_definition(const Facts& facts, const Record& record) {
  const Event* last = nullptr;
  for (const EventIndex e : record.events) {
    const Event& event = facts.events[e];
    // Skip recurring and cancelled (op-status 1) entries. A probe counts if it returned 0 (running) or 8 (promoted).
    if (event.interval.count() != 0 || event.status == 1) continue;
    const bool begins = event.task == AgentTask::start || event.task == AgentTask::promote ||
                        event.task == AgentTask::migrate_from || event.task == AgentTask::reload ||
                        (event.task == AgentTask::monitor && (event.result == 0 || event.result == 8));
    if (begins) last = &event;
  }
  return last;
}

Change change_since_start(const Facts& facts, InstanceIndex instance, const Record& record, bool is_saved) {
  const Event* event = last_definition(facts, record);
  if (event == nullptr) return Change::none;
  const auto start = find_operation(facts, record.resource, "start", Milliseconds{0});
  return change_of(facts, *event, instance, record.node, start, is_saved);
}

std::optional<NodeIndex> pending_migration_target(const Facts& facts, const Record& record) {
  if (record.pending != AgentTask::migrate_to) return std::nullopt;
  // op-status -1 marks the pending entry.
  for (const EventIndex e : record.events)
    if (const Event& event = facts.events[e]; event.task == AgentTask::migrate_to && event.status == -1)
      return find_node(facts, event.text("migrate_target"));
  return std::nullopt;
}

namespace {

/// Computes the Need of single instances.
class Comparing {
 public:
  Comparing(const Facts& facts, const Places& places, bool is_saved)
      : facts_(facts), places_(places), is_saved_(is_saved) {}
  Need need(InstanceIndex i) const;

 private:
  void compare_here(InstanceIndex i, const Record& record, Need& need) const;
  [[nodiscard]] bool may_move_alive(InstanceIndex i, const Record& record) const;

  const Facts& facts_;
  const Places& places_;
  bool is_saved_;
};

/// Returns true if the instance can leave the record's node by live migration instead of a stop and a start.
bool Comparing::may_move_alive(InstanceIndex i, const Record& record) const {
  const Resource& resource = facts_.resources[facts_.instances[i].resource];
  const Node& node = facts_.nodes[record.node];
  // A pending migration can be repeated, but not redirected. A pending stop leaves nothing to migrate.
  const auto target = pending_migration_target(facts_, record);
  if ((target && target != places_.places[i].wanted) || record.pending == AgentTask::stop) return false;
  // Only a healthy instance on a reachable node can migrate. Its own history must show it as active: the role can also
  // come from an unfinished migration to this node.
  return resource.options.allow_migrate && !record.failed() && node.online && !places_.fates[record.node].fence &&
         record.pending != AgentTask::start && is_active(record.role) && !is_known_stopped(facts_, &record);
}

/// Returns the reason for a recovery, with the failed operation and its node.
Because failure_of(const Facts& facts, const Record& record, InstanceIndex i) {
  constexpr std::array in_order_of_agent_tasks{Task::milestone, Task::start,     Task::stop,       Task::promote,
                                               Task::demote,    Task::monitor,   Task::migrate_to, Task::migrate_from,
                                               Task::milestone, Task::milestone, Task::milestone};
  static_assert(in_order_of_agent_tasks.size() == static_cast<std::size_t>(AgentTask::other) + 1);
  const auto task = static_cast<std::size_t>(facts.events[*record.failure].task);
  return {Why::failed, in_order_of_agent_tasks[task], i.value, no_entry, record.node.value};
}

/// Handles an instance that is active only on its assigned node. In order of precedence, it checks for a failure, a
/// changed agent, a pending operation and changed parameters.
void Comparing::compare_here(InstanceIndex i, const Record& record, Need& need) const {
  if (record.failed()) {
    need.failed = true;
    need.because = failure_of(facts_, record, i);
    if (record.response == OnFail::demote)
      need.promoted = Renewal::needed;
    else
      need.running = Renewal::needed;
    return;
  }
  if (record.other_agent) {
    need.running = Renewal::needed;
    need.because = {Why::definition_changed, Task::start, i.value, no_entry};
    return;
  }
  need.again = record.pending == AgentTask::start;
  // A pending demote cannot be called off. It is repeated, and the role is restored afterwards.
  if (record.pending == AgentTask::demote) need.promoted = Renewal::needed;
  const Change change = change_since_start(facts_, i, record, is_saved_);
  if (change == Change::none) return;
  // With no-quorum-policy=freeze, the change is deferred, because the resource could not start again without quorum.
  const bool frozen = !facts_.quorum && facts_.options.no_quorum == QuorumPolicy::freeze;
  if (frozen && facts_.resources[facts_.instances[i].resource].options.requires_ != Requires::nothing) return;
  need.because = {Why::definition_changed, Task::start, i.value, no_entry};
  // A resource whose start is still pending cannot be reloaded.
  if (change == Change::reload && !need.again)
    need.reload = true;
  else
    need.running = Renewal::wished;
}

Need Comparing::need(InstanceIndex i) const {
  const Instance& instance = facts_.instances[i];
  const Place& place = places_.places[i];
  Need need;
  for (const RecordIndex r : instance.active) need.failed |= facts_.records[r].failed();
  const bool runs = std::any_of(instance.active.begin(), instance.active.end(),
                                [&](RecordIndex r) { return may_run(facts_.records[r]); });
  // Plain starts and stops need nothing here. They follow from State::now and State::later.
  if (!runs || !place.wanted || place.is_held()) return need;
  const Record* here = nullptr;
  for (const RecordIndex r : instance.active)
    if (facts_.records[r].node == *place.wanted) here = &facts_.records[r];
  if (instance.migration) {
    // An unfinished live migration continues if the target is still the assigned node and nothing has failed.
    // Otherwise the resource is stopped on both nodes.
    const bool carried_on = place.wanted == instance.migration->target && !need.failed;
    if (!carried_on) {
      need.running = Renewal::needed;
      need.because = {Why::active_twice, Task::start, i.value, no_entry};
    } else if (instance.migration->half_way) {
      need.running = Renewal::wished;
      need.live = true;
    } else {
      need.extra = true;
    }
    return need;
  }
  if (instance.active.size() > 1) {
    const Resource& resource = facts_.resources[instance.resource];
    const bool is_extra = resource.options.multiple_active == MultipleActive::stop_unexpected;
    // With stop_unexpected, the instance on the assigned node keeps running. So does a fence device if another node on
    // which it is active is being fenced. In all other cases, the resource is stopped everywhere and started again.
    const bool keeps = is_extra || (resource.is_fence_device() &&
                                    std::any_of(instance.active.begin(), instance.active.end(), [&](RecordIndex r) {
                                      return places_.fates[facts_.records[r].node].fence;
                                    }));
    if (keeps && here != nullptr && !here->failed()) {
      need.extra = is_extra;
      if (is_extra) need.because = {Why::active_twice, Task::start, i.value, no_entry};
      need.again = here->pending == AgentTask::start;
      return need;
    }
    need.running = Renewal::needed;
    need.because = {Why::active_twice, Task::start, i.value, no_entry};
    return need;
  }
  if (here != nullptr) {
    compare_here(i, *here, need);
    return need;
  }
  // The instance moves. If it only prefers the other node, the move is dropped when it could not start there.
  const Record& there = facts_.records[instance.active.front()];
  need.live = may_move_alive(i, there);
  const Node& node = facts_.nodes[there.node];
  const bool must = there.failed() || places_.fates[there.node].fence || !places_.fates[there.node].takes_resources ||
                    !node.online || place.must_leave || there.pending == AgentTask::stop;
  need.running = must ? Renewal::needed : Renewal::wished;
  const Why why = !node.online    ? Why::node_lost
                  : node.standby  ? Why::node_standby
                  : node.shutdown ? Why::node_leaves
                                  : Why::better_place;
  need.because = there.failed() ? failure_of(facts_, there, i) : Because{why, Task::start, there.node.value, no_entry};
  return need;
}

/// Finds the guest and bundle nodes whose state is unknown, and schedules a restart of their containers.
/// Stopping the container counts as fencing the node, so all resources in it must start again.
void find_lost_guests(const Facts& facts, const Places& places, Needs& needs) {
  std::vector<bool> inhabited(facts.nodes.size(), false);
  std::vector<bool> must_fence(facts.nodes.size(), false);  // After a failed stop in the guest, or on-fail=fence.
  for (const InstanceIndex i : facts.instances.indexes())
    for (const RecordIndex r : facts.instances[i].active) {
      const Record& record = facts.records[r];
      inhabited[record.node.value] = true;
      if (record.fence && is_managed(facts, i)) must_fence[record.node.value] = true;
    }
  const auto renew = [&](InstanceIndex i, InstanceIndex because_of) {
    if (facts.instances[i].active.empty() || !places.places[i].wanted || places.places[i].is_held()) return;
    needs[i].running = Renewal::needed;
    needs[i].live = false;
    needs[i].because = {Why::guest_unclean, Task::start, because_of.value, no_entry};
  };
  for (const NodeIndex n : facts.nodes.indexes()) {
    const Node& node = facts.nodes[n];
    if (!node.container || !node.connection || places.places[*node.container].is_held()) continue;
    const std::vector<RecordIndex>& around = facts.instances[*node.container].active;
    const bool host_lost = std::any_of(around.begin(), around.end(),
                                       [&](RecordIndex r) { return places.fates[facts.records[r].node].fence; });
    const bool gone = inhabited[n.value] && (!node.online || around.empty());
    needs[*node.container].failed |= must_fence[n.value];
    needs[*node.connection].lost =
        host_lost || gone || places.fates[n].fence || needs[*node.container].failed || needs[*node.connection].failed;
    if (needs[*node.connection].lost) renew(*node.container, *node.connection);
  }
  for (const InstanceIndex i : needs.indexes())
    for (const RecordIndex r : facts.instances[i].active) {
      const auto& connection = facts.nodes[facts.records[r].node].connection;
      if (connection && needs[*connection].lost) renew(i, *connection);
    }
}

/// When the parameters of an unfencing device change, its node is unfenced again. Resources there that require fencing
/// are stopped before that and started afterwards.
void restart_for_unfencing(const Facts& facts, const Places& places, InstanceIndex device, Needs& needs) {
  if (needs[device].because.why != Why::definition_changed) return;
  for (const InstanceIndex i : needs.indexes()) {
    const Place& place = places.places[i];
    const bool relies = facts.resources[facts.instances[i].resource].options.requires_ >= Requires::fencing;
    if (!relies || !place.now || place.now != places.places[device].now) continue;
    if (place.wanted != place.now || place.is_held() || needs[i].running != Renewal::none) continue;
    needs[i].running = Renewal::needed;
    needs[i].because = {Why::device_changed, Task::start, device.value, no_entry};
  }
}

}  // namespace

std::vector<ResourceIndex> unfencing_devices(const Facts& facts) {
  std::vector<ResourceIndex> devices;
  if (!facts.options.fencing) return devices;
  for (const ResourceIndex r : facts.resources.indexes()) {
    const Resource& resource = facts.resources[r];
    if (!resource.is_fence_device() || resource.instances.empty() || resource.orphan) continue;
    if (provides_unfencing(facts, r)) devices.push_back(r);
  }
  return devices;
}

Needs find_needs(const Facts& facts, const Places& places, bool is_saved) {
  Needs needs(facts.instances.size());
  const Comparing comparing(facts, places, is_saved);
  for (const InstanceIndex i : needs.indexes()) needs[i] = comparing.need(i);
  find_lost_guests(facts, places, needs);
  for (const ResourceIndex device : unfencing_devices(facts))
    for (const InstanceIndex i : facts.resources[device].instances) restart_for_unfencing(facts, places, i, needs);
  // Apply on-fail=restart-container.
  for (const Record& record : facts.records) {
    if (!record.failed() || record.response != OnFail::restart_container || !record.instance) continue;
    const auto container = find_resource(facts, facts.resources[record.resource].options.container);
    if (!container || facts.resources[*container].instances.empty()) continue;
    const InstanceIndex around = facts.resources[*container].instances[0];
    if (facts.instances[around].active.empty() || places.places[around].is_held()) continue;
    needs[around].running = Renewal::needed;
    needs[around].live = false;
    needs[around].because = {Why::guest_unclean, Task::start, record.instance->value, no_entry};
  }
  return needs;
}

}  // namespace relevo::scheduler
