// Replays operation histories to find the role and the failures of each resource, and their effects on nodes.
// The rules are those of Pacemaker Explained, "Handling Resource Failure" and "OCF exit codes".
#include "resmgr/scheduler/past.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "resmgr/scheduler/reading.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

/// The OCF exit codes.
struct Code {
  enum : int {
    ok = 0,
    error = 1,
    bad_arguments = 2,
    unimplemented = 3,
    no_permission = 4,
    not_installed = 5,
    not_configured = 6,
    not_running = 7,
    promoted = 8,
    failed_promoted = 9,
    degraded = 190,
    degraded_promoted = 191
  };
};

/// Whether a history entry carries no information, is still pending, or has a result.
enum class Kind { nothing, pending, result };

/// The outcome of a history entry. `code` is an OCF exit code, and `good` means that the operation succeeded.
struct Meaning {
  Kind kind = Kind::result;
  int code = 0;
  bool good = false;
};

/// Combines the execution status (`op-status`) and the exit code of an entry into one outcome.
Meaning meaning_of(const Event& event) {
  switch (event.status) {
    case -1:  // pending
      return {Kind::pending};
    case 1:   // cancelled
    case 12:  // 12 and 13 are not values of executor::OpStatus. They are ignored like a cancelled operation.
    case 13:
      return {Kind::nothing};
    // These statuses mean that the agent cannot work on this node.
    case 5:   // hard error
    case 7:   // not installed
    case 10:  // no fence device
    case 11:  // secrets not available
      return {Kind::result, Code::not_installed, false};
    case 6:  // fatal error: the agent cannot work on any node
      return {Kind::result, Code::not_configured, false};
    // These statuses are failures even if the exit code indicates success.
    case 2:  // timed out
    case 3:  // not supported
    case 8:  // not connected
    case 9:  // invalid request
      return {Kind::result, event.result == Code::ok || event.result == event.expected ? Code::error : event.result,
              false};
    default:  // 0 (done) and 4 (error): the exit code decides.
      break;
  }
  // A degraded result counts as success for a monitor, but not for any other operation.
  int code = event.result;
  if (event.task == AgentTask::monitor && code == Code::degraded) code = Code::ok;
  if (event.task == AgentTask::monitor && code == Code::degraded_promoted) code = Code::promoted;
  return {Kind::result, code, code == event.expected};
}

/// Returns the severity of an on-fail response. Of several unresolved failures, the most severe one applies.
std::ptrdiff_t weight(OnFail response) {
  constexpr std::array least_first{OnFail::ignore,  OnFail::demote, OnFail::restart, OnFail::restart_container,
                                   OnFail::standby, OnFail::fence,  OnFail::stop,    OnFail::block};
  return std::find(least_first.begin(), least_first.end(), response) - least_first.begin();
}

/// Replays the history of one record from the oldest entry to the newest.
class Past {
 public:
  Past(Facts& facts, Record& record)
      : facts_(facts),
        record_(record),
        resource_(facts.resources[record.resource]),
        running_(resource_.has_roles() ? Role::unpromoted : Role::started) {}

  void read() {
    for (const auto at : record_.events) take(at);
    // Of equally severe failures, the newest is reported.
    for (const auto& [at, response] : failures_) {
      if (record_.failure && weight(response) < weight(record_.response)) continue;
      record_.failure = at;
      record_.response = response;
    }
    for (const auto& [at, response] : failures_) {
      record_.stay_down |= response == OnFail::stop;
      record_.fence |= response == OnFail::fence;
      record_.standby |= response == OnFail::standby;
    }
  }

 private:
  void take(EventIndex at);
  void succeed(EventIndex at, int code);
  void fail(EventIndex at, int code);
  void take_pending(const Event& event);
  void expire(Event& event);
  [[nodiscard]] bool has_fail_count(std::string_view operation) const;
  /// Sets the role. A new role supersedes an earlier failed demote.
  void be(Role role) {
    record_.role = role;
    record_.demote_failed = false;
  }
  /// Resolves the earlier failures. Those with on-fail=stop, fence or standby stay in effect until cleanup.
  void heal() {
    std::erase_if(failures_, [](const auto& f) {
      return f.second != OnFail::stop && f.second != OnFail::fence && f.second != OnFail::standby;
    });
  }
  [[nodiscard]] bool is_probe(const Event& e) const {
    return e.task == AgentTask::monitor && e.interval == Milliseconds(0);
  }
  [[nodiscard]] OnFail response_to(const Event& event) const;
  [[nodiscard]] OnFail configured_response_to(const Event& event) const;
  [[nodiscard]] bool is_expired(const Event& event) const;

  Facts& facts_;
  Record& record_;
  const Resource& resource_;
  Role running_;                                         ///< The role after a successful start.
  std::vector<std::pair<EventIndex, OnFail>> failures_;  ///< The unresolved failures, oldest first.
};

/// Returns the response to a failed entry.
OnFail Past::response_to(const Event& event) const {
  const OnFail response = configured_response_to(event);
  if (response != OnFail::restart_container) return response;
  // Restarting a container proves that the resource has stopped only if there is a container to restart. The member
  // of a group can inherit `container` and name itself.
  const auto container = find_resource(facts_, resource_.options.container);
  if (container && container != record_.resource) return response;
  return event.task != AgentTask::stop ? OnFail::restart : facts_.options.fencing ? OnFail::fence : OnFail::block;
}

/// Returns the on-fail of the `op` with the entry's name and interval, or that of op_defaults if there is no `op`.
OnFail Past::configured_response_to(const Event& event) const {
  for (const auto o : resource_.operations) {
    const auto& op = facts_.operations[o];
    if (op.name == event.operation && op.interval == event.interval) return op.on_fail;
  }
  return unwritten_operation(facts_, resource_, event.operation, event.interval).on_fail;
}

/// Returns true if a failure is older than failure-timeout. One with an explicit on-fail=block never expires.
bool Past::is_expired(const Event& event) const {
  const auto timeout = resource_.options.failure_timeout;
  const bool blocks = std::any_of(resource_.operations.begin(), resource_.operations.end(), [&](OperationIndex o) {
    const auto& op = facts_.operations[o];
    return op.blocks && op.name == event.operation && op.interval == event.interval;
  });
  return timeout > Milliseconds(0) && !blocks &&
         event.changed_at.seconds + timeout.count() / 1000 <= facts_.now.seconds;
}

/// Applies one history entry to the record. The results of notifications are ignored.
void Past::take(EventIndex at) {
  auto& event = facts_.events[at];
  if (event.task == AgentTask::notify) return;
  const auto meaning = meaning_of(event);
  if (event.task == AgentTask::other) {
    // A failure that is reported from outside (`crm_resource --fail`) can have any operation name. Custom recurring
    // operations never fail the resource.
    if (meaning.kind == Kind::result && !meaning.good && event.interval == Milliseconds(0)) fail(at, meaning.code);
    return;
  }
  if (meaning.kind == Kind::nothing) {
    // After a cancelled start or probe, the state is unknown and the resource must be probed again.
    if (event.task == AgentTask::start || is_probe(event)) be(Role::unknown);
    return;
  }
  if (meaning.kind == Kind::pending) return take_pending(event);
  if (event.interval == Milliseconds(0)) record_.pending = AgentTask::none;
  if (meaning.good)
    succeed(at, meaning.code);
  else
    fail(at, meaning.code);
}

/// An operation without a result may have taken effect, or may not. The role becomes the higher of the two.
void Past::take_pending(const Event& event) {
  const AgentTask task = event.task, earlier = record_.pending;
  // A recurring monitor that was requested in the meantime does not end the pending operation.
  if (event.interval > Milliseconds(0) && earlier != AgentTask::none) return;
  // Only a start or a monitor is ever requested for a resource that is known to be stopped.
  const bool may_run = earlier == AgentTask::start || (task != AgentTask::start && task != AgentTask::monitor);
  if ((may_run && !is_active(record_.role)) || (task == AgentTask::start && record_.role == Role::promoted))
    be(running_);
  // No other instance may be promoted until this one has been demoted.
  if ((task == AgentTask::promote && earlier != AgentTask::start) || task == AgentTask::demote) be(Role::promoted);
  record_.pending = task;
  if (task == AgentTask::start && record_.role == Role::unknown) be(Role::stopped);
}

/// Applies an operation that returned the expected exit code.
void Past::succeed(EventIndex at, int code) {
  const auto& event = facts_.events[at];
  switch (event.task) {
    case AgentTask::start:
    case AgentTask::migrate_from:
      heal();
      record_.sent.reset();
      be(code == Code::not_running ? Role::stopped : running_);
      record_.cannot_run_here = record_.cannot_run = false;
      break;
    case AgentTask::stop:
      heal();
      // A stop ends a failed migration. After a successful migrate_to it is the last step, so `sent` is kept.
      if (record_.sent && facts_.events[*record_.sent].result != Code::ok) record_.sent.reset();
      be(Role::stopped);
      break;
    case AgentTask::promote:
      heal();  // The promotion implies a successful start, whose history entry it may have replaced.
      be(Role::promoted);
      break;
    case AgentTask::demote:
      // A demote resolves only failures with on-fail=demote, and failures of a promote or demote.
      std::erase_if(failures_, [&](const auto& f) {
        return f.second == OnFail::demote || facts_.events[f.first].task == AgentTask::promote ||
               facts_.events[f.first].task == AgentTask::demote;
      });
      be(running_);
      break;
    case AgentTask::migrate_to:
      record_.sent = at;
      if (!is_active(record_.role)) be(running_);
      break;
    case AgentTask::monitor:
      // A monitor resolves only earlier failures of the monitor with the same interval.
      std::erase_if(failures_, [&](const auto& f) {
        const auto& old = facts_.events[f.first];
        const bool lasts = f.second == OnFail::stop || f.second == OnFail::fence || f.second == OnFail::standby;
        return old.task == AgentTask::monitor && old.interval == event.interval && !lasts;
      });
      if (code == Code::not_running) {
        // A probe that finds the resource stopped leaves nothing to recover. Only on-fail=stop stays in effect.
        if (is_probe(event)) std::erase_if(failures_, [](const auto& f) { return f.second != OnFail::stop; });
        be(Role::stopped);
      } else if (code == Code::promoted) {
        be(Role::promoted);
      } else if (!is_active(record_.role)) {
        be(running_);
      }
      break;
    default:
      break;
  }
}

/// Applies an operation that did not return the expected exit code.
void Past::fail(EventIndex at, int code) {
  auto& event = facts_.events[at];
  const bool probe = is_probe(event);
  // An unexpected probe result is not a failure if it reports a valid state. The resource is adopted in that state.
  if (probe && code == Code::ok) return be(running_);
  if (probe && code == Code::promoted) return be(Role::promoted);
  if (probe && code == Code::not_running) return succeed(at, code);
  // An unmanaged resource may be stopped outside the cluster, so this is not a failure either.
  if (event.task == AgentTask::monitor && code == Code::not_running && !resource_.options.managed)
    return be(Role::stopped);
  auto response = response_to(event);
  // With op-status 5 (hard error), 6 (fatal error), 7 (not installed), 10 (no fence device) or 11 (no secrets), the
  // operation could not be executed. on-fail=ignore does not apply, because the resource cannot be assumed to work.
  // 8 (not connected) and 9 (invalid request) are ordinary failures.
  const bool not_even_tried = event.status >= 5 && event.status != 8 && event.status != 9;
  if (response == OnFail::ignore && not_even_tried) response = OnFail::restart;
  if (is_expired(event)) return expire(event);
  if (response != OnFail::ignore) {
    // A failed stop or a hard error bans this node, and "not configured" bans all nodes. "Unimplemented" is a hard
    // error only for a non-recurring operation.
    const bool stop = event.task == AgentTask::stop && response != OnFail::restart_container;
    record_.cannot_run_here |= stop || code == Code::bad_arguments || code == Code::no_permission ||
                               code == Code::not_installed ||
                               (code == Code::unimplemented && event.interval == Milliseconds(0));
    record_.cannot_run |= code == Code::not_configured;
  }
  // A probe with one of these errors shows that the resource cannot be running here, so no stop is needed.
  if (probe && (code == Code::bad_arguments || code == Code::not_installed)) return be(Role::stopped);
  if (event.task == AgentTask::migrate_to) record_.sent = at;
  // A failed stop counts as stopped if it is ignored, or if the restart of the container will stop the resource.
  // Any other failure leaves the resource active. It is promoted if a promote failed or the exit code says so.
  if ((response == OnFail::ignore || response == OnFail::restart_container) && event.task == AgentTask::stop)
    be(Role::stopped);
  else if (event.task == AgentTask::promote || code == Code::promoted || code == Code::failed_promoted)
    be(Role::promoted);
  else if (event.task == AgentTask::demote || !is_active(record_.role))
    be(running_);
  if (response != OnFail::ignore) {
    // The entry of a failed stop replaces that of the failed demote before it. The fail count still shows the demote.
    const bool stop_after_demote = event.task == AgentTask::stop && resource_.has_roles() && has_fail_count("demote");
    record_.demote_failed |= event.task == AgentTask::demote || stop_after_demote;
    // No stop follows a blocked demote, so the instance is shown and treated as promoted.
    if (event.task == AgentTask::demote && response == OnFail::block) be(Role::promoted);
  }
  failures_.emplace_back(at, response);
}

/// An expired failure no longer needs recovery. It does not prove that the operation had no effect.
void Past::expire(Event& event) {
  event.expired = true;
  if (event.task == AgentTask::start || is_probe(event))
    be(Role::unknown);
  else if (event.task == AgentTask::promote || event.task == AgentTask::demote)
    be(Role::promoted);
  else if (event.interval == Milliseconds(0) && !is_active(record_.role))
    be(running_);
}

/// Returns true if this resource has a fail count above 0 for the operation on this node.
bool Past::has_fail_count(std::string_view operation) const {
  return std::any_of(facts_.fail_counts.begin(), facts_.fail_counts.end(), [&](const FailCount& count) {
    return count.resource == record_.resource && count.node == record_.node && count.operation == operation &&
           count.count > Score(0);
  });
}

/// Discards the state of a resource on an unreachable node. Without fencing, such a node is assumed to run nothing.
void forget(Record& record) {
  record.failure.reset();
  record.role = Role::unknown;
  record.pending = AgentTask::none;
  record.cannot_run = record.cannot_run_here = record.fence = record.standby = false;
}

Record* record_of(Facts& facts, ResourceIndex resource, NodeIndex node) {
  for (const auto r : facts.resources[resource].records)
    if (facts.records[r].node == node) return &facts.records[r];
  return nullptr;
}

/// The outcome of a live migration according to the history of its target.
///
/// `unknown`: the target has no entry since the migration. `no_history`: the target has no entries at all.
/// `gone`: a later entry exists, and the resource is not active on the target.
enum class Arrival { unknown, no_history, in_progress, arrived, failed, gone };

/// Returns the outcome of the migration that the migrate_to entry `sent` began. Call IDs of different nodes are not
/// comparable, so entries are compared by time.
Arrival arrival_of(const Facts& facts, const Event& sent, const Record* target) {
  if (!target || target->events.empty()) return Arrival::no_history;
  std::optional<Arrival> last;
  for (const auto e : target->events) {
    const auto& event = facts.events[e];
    if (event.interval != Milliseconds(0) || event.task == AgentTask::notify) continue;
    const bool comes = event.task == AgentTask::migrate_from &&
                       equals_ignoring_case(event.text("migrate_source"), sent.text("migrate_source"));
    const bool newer = sent.changed_at.seconds > 0 && event.changed_at > sent.changed_at;
    // op-status -1 is pending, 0 is done, and higher values are failures or a cancellation.
    if (comes && event.changed_at >= sent.changed_at)
      last = event.status == -1                              ? Arrival::in_progress
             : event.result == Code::ok && event.status <= 0 ? Arrival::arrived
                                                             : Arrival::failed;
    else if (newer || last)
      last = is_active(target->role) ? Arrival::arrived : Arrival::gone;
  }
  return last.value_or(Arrival::unknown);
}

}  // namespace

void conclude(Facts& facts, RecordIndex at) {
  auto& record = facts.records[at];
  Past(facts, record).read();
  const auto& node = facts.nodes[record.node];
  if (node.kind != NodeKind::member || node.online || node.pending) return;
  // The rest applies to cluster nodes that are offline.
  if (record.may_be_promoted()) record.role = Role::promoted;  // Fencing must also imply the demote.
  // Failures there need no recovery of their own. Fencing the node recovers all its resources.
  record.failure.reset();
  record.response = OnFail::ignore;
  record.fence = record.standby = false;
  if (!facts.options.fencing) forget(record);
}

void forget_disconnected(Facts& facts) {
  if (facts.options.fencing) return;
  std::vector<bool> is_connected(facts.nodes.size());
  for (const auto& record : facts.records) {
    const auto& resource = facts.resources[record.resource];
    if (!resource.is_connection() || !is_active(record.role)) continue;
    if (const auto node = find_node(facts, resource.id)) is_connected[node->value] = true;
  }
  for (auto& record : facts.records)
    if (facts.nodes[record.node].kind == NodeKind::remote && !is_connected[record.node.value]) forget(record);
}

void complete_migrations(Facts& facts) {
  const auto fail = [](Record& record, EventIndex because) {
    if (record.failure) return;
    record.failure = because;
    record.response = OnFail::restart;
  };
  for (auto& source : facts.records) {
    // Instances of an anonymous clone share one history name, so the target's history may be that of another instance.
    const bool is_copy = copied_by(facts, source.resource) && !facts.resources[source.resource].copies.unique;
    if (!source.sent) continue;
    const auto& sent = facts.events[*source.sent];
    const auto node = find_node(facts, sent.text("migrate_target"));
    const bool left = sent.result == Code::ok;
    // If the target is no longer in the cluster, the resource was lost with it. Here and below, op-status -1 means that
    // migrate_to is still pending.
    if (!node && left && sent.status != -1 && is_active(source.role)) fail(source, *source.sent);
    if (sent.status == -1 || !node || *node == source.node || is_copy) continue;
    auto* target = record_of(facts, source.resource, *node);
    const auto arrival = arrival_of(facts, sent, target);
    const bool lost = !facts.nodes[*node].online && facts.nodes[*node].kind == NodeKind::member;
    if (arrival == Arrival::unknown || arrival == Arrival::in_progress) {
      // The target has reported no result since the migration, so the resource may be active there.
      if (!lost && (left || arrival == Arrival::unknown)) {
        target->role = std::max(source.role, Role::started);
        if (!left || source.role == Role::unknown) fail(*target, *source.sent);  // Its state there is uncertain.
      }
    } else if (arrival == Arrival::gone && left) {
      // The migration was completed, and the resource has since been stopped on the target.
      const bool had_arrived = std::any_of(target->events.begin(), target->events.end(), [&](EventIndex e) {
        return facts.events[e].task == AgentTask::migrate_from && facts.events[e].result == Code::ok;
      });
      if (had_arrived) source.role = Role::stopped;
    }
    // If the migration cannot be completed, the source needs a stop as well.
    const bool comes_to_nothing =
        arrival == Arrival::failed || arrival == Arrival::gone || (lost && arrival != Arrival::arrived);
    if (is_active(source.role) && comes_to_nothing) fail(source, *source.sent);
  }
}

void find_migrations(Facts& facts) {
  for (auto& instance : facts.instances) {
    if (instance.active.size() > 2) continue;  // It is also active on a third node, so multiple-active applies.
    for (const auto r : instance.active) {
      const auto& source = facts.records[r];
      // Only a migrate_to that has succeeded counts. op-status -1 means that it is still pending.
      if (!source.sent || source.failed() || facts.events[*source.sent].result != Code::ok ||
          facts.events[*source.sent].status == -1)
        continue;
      const auto& sent = facts.events[*source.sent];
      const auto node = find_node(facts, sent.text("migrate_target"));
      const auto* target = node ? record_of(facts, source.resource, *node) : nullptr;
      if (!target || !is_active(target->role) || *node == source.node) continue;
      if (target->instance != source.instance) continue;  // Another instance is active on the target.
      instance.migration = Migration{source.node, *node, arrival_of(facts, sent, target) != Arrival::arrived};
    }
  }
}

std::optional<WallTime> reconnects_at(const Facts& facts, InstanceIndex connection) {
  // Find the newest failure of a recurring operation. Pending entries (op-status -1) have no result.
  std::optional<WallTime> lost;
  for (const auto r : facts.resources[facts.instances[connection].resource].records)
    for (const auto e : facts.records[r].events) {
      const auto& event = facts.events[e];
      if (event.interval > Milliseconds(0) && event.status != -1 && event.result != event.expected)
        lost = std::max(lost, std::optional(event.changed_at));
    }
  const auto& makes = facts.instances[connection].makes;
  if (!lost || !makes) return std::nullopt;
  const auto text = value_of(parameters(facts, connection, *makes), "reconnect_interval");
  const auto interval = text ? parse_duration(*text) : std::nullopt;
  if (!interval || *interval <= Milliseconds(0)) return std::nullopt;
  return WallTime{lost->seconds + interval->count() / 1000};
}

bool never_connected(const Facts& facts, RecordIndex connection) {
  const Record& record = facts.records[connection];
  if (!record.failed() || record.fence) return false;
  const Event& failure = facts.events[*record.failure];
  const bool is_probe = failure.operation == "monitor" && failure.interval == Milliseconds(0);
  return failure.task == AgentTask::start || is_probe;
}

void judge_nodes(Facts& facts) {
  const bool fencing = facts.options.fencing;
  // With no-quorum-policy=fence, a partition that has lost quorum fences all its own nodes.
  if (fencing && !facts.quorum && facts.had_quorum && facts.options.no_quorum == QuorumPolicy::fence)
    for (auto& node : facts.nodes)
      if (node.kind == NodeKind::member && node.online && !node.unclean) accuse(node, FenceCause::no_quorum);
  // Two passes are needed, because a connection can run on a node that itself depends on a connection.
  for (int depth = 0; depth < 2; ++depth)
    for (auto& node : facts.nodes) {
      if (!node.connection) continue;
      const auto& active = facts.instances[*node.connection].active;
      // An unmanaged connection puts its node in maintenance mode. A bundle node exists only while it is connected.
      const bool exists = node.kind != NodeKind::inside || !active.empty();
      node.maintenance |= exists && !is_managed(facts, *node.connection);
      // A remote node stays online if the host of its connection is lost. A guest node is lost with its host.
      node.online = std::any_of(active.begin(), active.end(), [&](RecordIndex r) {
        return !facts.records[r].failed() && is_active(facts.records[r].role) &&
               (node.kind == NodeKind::remote || facts.nodes[facts.records[r].node].online);
      });
      // A failed connection requires fencing. With reconnect_interval this applies until the status section records
      // the fencing, even if the connection has been stopped in the meantime.
      const bool failed =
          std::any_of(active.begin(), active.end(),
                      [&](RecordIndex r) { return facts.records[r].failed() && !never_connected(facts, r); }) ||
          (active.empty() && node.fenced == false && reconnects_at(facts, *node.connection));
      if (node.kind == NodeKind::remote && failed && fencing && !node.fenced.value_or(false))
        accuse(node, FenceCause::connection_lost, node.connection);
    }
  for (const auto& record : facts.records) {
    auto& node = facts.nodes[record.node];
    const auto& options = facts.resources[record.resource].options;
    const auto& instances = facts.resources[record.resource].instances;
    const bool is_host = node.kind == NodeKind::member || node.kind == NodeKind::remote;
    // Apply on-fail=standby and on-fail=fence. Failures of unmanaged resources have no effect on the node.
    if (options.managed && !node.maintenance && (node.kind == NodeKind::member || node.online)) {
      if (record.standby && !node.standby) node.standby = node.standby_by_failure = true;
      // A guest is fenced by restarting its container: see find_lost_guests().
      if (record.fence && fencing && is_host && !node.unclean)
        accuse(node, FenceCause::failed_there,
               record.instance || instances.empty() ? record.instance : std::optional(instances[0]));
    }
    // A node that is offline must be fenced if its history shows a managed resource as active.
    if (!may_run(record) || !record.instance || !options.managed || node.maintenance) continue;
    if (is_host && !node.online && !node.pending && !node.unclean && fencing) {
      // A remote node is not unclean yet: it can be probed after reconnecting, unless a connection attempt has failed.
      const auto has_failed = [&](InstanceIndex connection) {
        const auto& active = facts.instances[connection].active;
        return std::any_of(active.begin(), active.end(), [&](RecordIndex r) { return facts.records[r].failed(); });
      };
      node.unclean = !node.connection || (has_failed(*node.connection) && !node.fenced.value_or(false));
      node.fence_cause = FenceCause::thought_active;
      node.fence_subject = record.instance;
    }
  }
}

}  // namespace relevo::scheduler
