// Replays operation histories to find the role and the failures of each resource, and their effects on nodes.
// The rules are those of Pacemaker Explained, "Handling Resource Failure" and "OCF exit codes".
#include "resmgr/scheduler/input/op_history.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "resmgr/cib/attributes/arrival.hpp"
#include "resmgr/history/entry.hpp"
#include "resmgr/history/parsed_entry.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/read_context.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the severity of an on-fail response. Of several unresolved failures, the most severe one applies.
std::ptrdiff_t severity(OnFail response) {
  constexpr std::array by_severity{OnFail::ignore,  OnFail::demote, OnFail::restart, OnFail::restart_container,
                                   OnFail::standby, OnFail::fence,  OnFail::stop,    OnFail::block};
  return std::find(by_severity.begin(), by_severity.end(), response) - by_severity.begin();
}

/// Replays the history of one record from the oldest entry to the newest.
class HistoryReplay {
 public:
  HistoryReplay(ClusterState& cluster, ResourceHistory& history)
      : cluster_(cluster),
        history_(history),
        resource_(cluster.resources[history.resource]),
        running_role_(resource_.has_roles() ? Role::unpromoted : Role::started) {}

  void read() {
    for (const auto at : history_.entries) apply(at);
    // Of equally severe failures, the newest is reported.
    for (const auto& [at, response] : failures_) {
      if (history_.failure && severity(response) < severity(history_.response)) continue;
      history_.failure = at;
      history_.response = response;
    }
    for (const auto& [at, response] : failures_) {
      history_.keep_stopped |= response == OnFail::stop;
      history_.fence |= response == OnFail::fence;
      history_.standby |= response == OnFail::standby;
    }
  }

 private:
  void apply(EntryIndex at);
  void apply_success(EntryIndex at, int code);
  void apply_failure(EntryIndex at, int code);
  void apply_pending(const HistoryEntry& entry);
  void expire(HistoryEntry& entry);
  [[nodiscard]] bool has_fail_count(std::string_view operation) const;
  /// Sets the role. A new role supersedes an earlier failed demote.
  void set_role(Role role) {
    history_.role = role;
    history_.demote_failed = false;
  }
  /// Resolves the earlier failures. Those with on-fail=stop, fence or standby stay in effect until cleanup.
  void resolve_failures() {
    std::erase_if(failures_, [](const auto& f) {
      return f.second != OnFail::stop && f.second != OnFail::fence && f.second != OnFail::standby;
    });
  }
  [[nodiscard]] OnFail response_to(const HistoryEntry& entry) const;
  [[nodiscard]] OnFail configured_response_to(const HistoryEntry& entry) const;
  [[nodiscard]] std::optional<WallTime> expiry_of(const HistoryEntry& entry) const;

  ClusterState& cluster_;
  ResourceHistory& history_;
  const Resource& resource_;
  Role running_role_;                                    ///< The role after a successful start.
  std::vector<std::pair<EntryIndex, OnFail>> failures_;  ///< The unresolved failures, oldest first.
};

/// Returns the response to a failed entry.
OnFail HistoryReplay::response_to(const HistoryEntry& entry) const {
  const OnFail response = configured_response_to(entry);
  if (response != OnFail::restart_container) return response;
  // Restarting a container proves that the resource has stopped only if there is a container to restart. The member
  // of a group can inherit `container` and name itself.
  const auto container = find_resource(cluster_, resource_.options.container);
  if (container && container != history_.resource) return response;
  return entry.task != AgentTask::stop ? OnFail::restart : cluster_.options.fencing ? OnFail::fence : OnFail::block;
}

/// Returns the on-fail of the `op` with the entry's name and interval, or that of op_defaults if there is no `op`.
OnFail HistoryReplay::configured_response_to(const HistoryEntry& entry) const {
  for (const auto o : resource_.operations) {
    const auto& op = cluster_.operations[o];
    if (op.name == entry.operation && op.interval == entry.interval) return op.on_fail;
  }
  return implicit_operation(cluster_, resource_, entry.operation, entry.interval).on_fail;
}

/// Returns when failure-timeout ends for a failure. One with an explicit on-fail=block never expires.
std::optional<WallTime> HistoryReplay::expiry_of(const HistoryEntry& entry) const {
  const auto timeout = resource_.options.failure_timeout;
  const bool blocks = std::any_of(resource_.operations.begin(), resource_.operations.end(), [&](OperationIndex o) {
    const auto& op = cluster_.operations[o];
    return op.blocks && op.name == entry.operation && op.interval == entry.interval;
  });
  if (timeout <= Milliseconds(0) || blocks) return std::nullopt;
  // The entry of a non-recurring operation has the time of its beginning. One that has hung for longer than
  // failure-timeout would be expired when it ends, so it would be repeated forever instead of being recovered.
  const auto exec_time = entry.interval == Milliseconds(0) ? parse_int(entry.text("exec-time")).value_or(0) : 0;
  const auto ran_for = std::clamp<std::int64_t>(exec_time, 0, INT32_MAX) / 1000;
  return WallTime{entry.changed_at.seconds + ran_for + timeout.count() / 1000};
}

/// Applies one history entry to the record. The results of notifications are ignored.
void HistoryReplay::apply(EntryIndex at) {
  auto& entry = cluster_.entries[at];
  if (entry.task == AgentTask::notify) return;
  if (resource_.has_roles() && op_history::is_last_parameters_id(entry.text("id"))) {
    // During a promotion or a demotion, only this entry may still show that a restart has followed a failure.
    if (entry.task == AgentTask::start && entry.result == model::ocf_ok) resolve_failures();
    return;
  }
  // An earlier migration away from this node says nothing about a later start here, even if that start has failed.
  if (entry.task == AgentTask::start || entry.task == AgentTask::migrate_from) history_.migrate_to.reset();
  // A start follows a stop, whose entry it has replaced.
  if (entry.task == AgentTask::start) history_.role_in_doubt = false;
  using Kind = op_history::Outcome::Kind;
  const auto outcome = op_history::outcome_of(entry, entry.task == AgentTask::monitor);
  if (entry.task == AgentTask::other) {
    // A failure that is reported from outside (`crm_resource --fail`) can have any operation name. Custom recurring
    // operations never fail the resource.
    if (outcome.kind == Kind::result && !outcome.success && entry.interval == Milliseconds(0))
      apply_failure(at, outcome.code);
    return;
  }
  if (outcome.kind == Kind::nothing) {
    // After a cancelled start or probe, the state is unknown and the resource must be probed again.
    if (entry.task == AgentTask::start || is_probe(entry)) set_role(Role::unknown);
    return;
  }
  if (outcome.kind == Kind::pending) return apply_pending(entry);
  if (entry.interval == Milliseconds(0)) history_.pending = AgentTask::none;
  if (outcome.success)
    apply_success(at, outcome.code);
  else
    apply_failure(at, outcome.code);
}

/// An operation without a result may have taken effect, or may not. The role becomes the higher of the two.
void HistoryReplay::apply_pending(const HistoryEntry& entry) {
  const AgentTask task = entry.task, earlier = history_.pending;
  // A recurring monitor that was requested in the meantime does not end the pending operation.
  if (entry.interval > Milliseconds(0) && earlier != AgentTask::none) return;
  // Only a start or a monitor is ever requested for a resource that is known to be stopped.
  const bool may_run = earlier == AgentTask::start || (task != AgentTask::start && task != AgentTask::monitor);
  if ((may_run && !is_active(history_.role)) || (task == AgentTask::start && history_.role == Role::promoted))
    set_role(running_role_);
  // No other instance may be promoted until this one has been demoted.
  if ((task == AgentTask::promote && earlier != AgentTask::start) || task == AgentTask::demote)
    set_role(Role::promoted);
  history_.pending = task;
  if (task == AgentTask::start && history_.role == Role::unknown) set_role(Role::stopped);
}

/// Applies an operation that returned the expected exit code.
void HistoryReplay::apply_success(EntryIndex at, int code) {
  const auto& entry = cluster_.entries[at];
  if (entry.task != AgentTask::reload) history_.role_in_doubt = false;
  switch (entry.task) {
    case AgentTask::start:
    case AgentTask::migrate_from:
      resolve_failures();
      set_role(code == model::ocf_not_running ? Role::stopped : running_role_);
      history_.banned_here = history_.banned_everywhere = false;
      break;
    case AgentTask::stop:
      resolve_failures();
      // A stop ends a failed migration. After a successful migrate_to it is the last step, so `migrate_to` is kept.
      if (history_.migrate_to && cluster_.entries[*history_.migrate_to].result != model::ocf_ok)
        history_.migrate_to.reset();
      set_role(Role::stopped);
      if (resource_.options.multiple_active == MultipleActive::stop_only &&
          op_history::Entry(entry.element).is_stop_only())
        history_.banned_everywhere = true;
      break;
    case AgentTask::promote:
      resolve_failures();  // The promotion implies a successful start, whose history entry it may have replaced.
      set_role(Role::promoted);
      break;
    case AgentTask::demote:
      // A demote resolves only failures with on-fail=demote, and failures of a promote or demote.
      std::erase_if(failures_, [&](const auto& f) {
        return f.second == OnFail::demote || cluster_.entries[f.first].task == AgentTask::promote ||
               cluster_.entries[f.first].task == AgentTask::demote;
      });
      set_role(running_role_);
      break;
    case AgentTask::migrate_to:
      history_.migrate_to = at;
      if (!is_active(history_.role)) set_role(running_role_);
      break;
    case AgentTask::monitor:
      // A monitor resolves only earlier failures of the monitor with the same interval.
      std::erase_if(failures_, [&](const auto& f) {
        const auto& old = cluster_.entries[f.first];
        const bool persists = f.second == OnFail::stop || f.second == OnFail::fence || f.second == OnFail::standby;
        return old.task == AgentTask::monitor && old.interval == entry.interval && !persists;
      });
      if (code == model::ocf_not_running) {
        // A probe that finds the resource stopped leaves nothing to recover. Only on-fail=stop stays in effect.
        if (is_probe(entry)) std::erase_if(failures_, [](const auto& f) { return f.second != OnFail::stop; });
        set_role(Role::stopped);
      } else if (code == model::ocf_promoted) {
        set_role(Role::promoted);
      } else if (!is_active(history_.role)) {
        set_role(running_role_);
      }
      break;
    default:
      break;
  }
}

/// Applies an operation that did not return the expected exit code.
void HistoryReplay::apply_failure(EntryIndex at, int code) {
  auto& entry = cluster_.entries[at];
  const bool probe = is_probe(entry);
  // An unexpected probe result is not a failure if it reports a valid state. The resource is adopted in that state.
  if (entry.task == AgentTask::monitor && (code == model::ocf_ok || code == model::ocf_not_running))
    history_.role_in_doubt = false;
  if (probe && code == model::ocf_ok) return set_role(running_role_);
  if (probe && code == model::ocf_promoted) return set_role(Role::promoted);
  if (probe && code == model::ocf_not_running) return apply_success(at, code);
  // An unmanaged resource may be stopped outside the cluster, so this is not a failure either.
  if (entry.task == AgentTask::monitor && code == model::ocf_not_running && !resource_.options.managed)
    return set_role(Role::stopped);
  auto response = response_to(entry);
  // on-fail=ignore does not apply to an operation that could not be executed, because the resource cannot be assumed
  // to work.
  if (response == OnFail::ignore && op_history::could_not_execute(entry.status)) response = OnFail::restart;
  // A migration whose failure has expired may still have reached its target.
  if (entry.task == AgentTask::migrate_to) history_.migrate_to = at;
  history_.role_in_doubt |= response != OnFail::ignore && (probe || entry.task == AgentTask::stop);
  if (const auto expiry = expiry_of(entry)) {
    if (*expiry <= cluster_.now) return expire(entry);
    history_.next_expiry = std::min(history_.next_expiry.value_or(*expiry), *expiry);
  }
  if (response != OnFail::ignore) {
    // A failed stop or a hard error bans this node, and "not configured" bans all nodes. "Unimplemented" is a hard
    // error only for a non-recurring operation.
    const bool stop = entry.task == AgentTask::stop && response != OnFail::restart_container;
    history_.banned_here |= stop || code == model::ocf_invalid_parameter || code == model::ocf_no_permission ||
                            code == model::ocf_not_installed ||
                            (code == model::ocf_unimplemented && entry.interval == Milliseconds(0));
    if (code == model::ocf_not_configured) history_.banned_by_probe = probe;
    history_.banned_everywhere |= code == model::ocf_not_configured;
  }
  // A probe with one of these errors shows that the resource cannot be running here, so no stop is needed.
  if (probe && (code == model::ocf_invalid_parameter || code == model::ocf_not_installed))
    return set_role(Role::stopped);
  // A failed stop counts as stopped if it is ignored, or if the restart of the container will stop the resource.
  // Any other failure leaves the resource active. It is promoted if a promote failed or the exit code says so.
  if ((response == OnFail::ignore || response == OnFail::restart_container) && entry.task == AgentTask::stop)
    set_role(Role::stopped);
  else if (entry.task == AgentTask::promote || code == model::ocf_promoted || code == model::ocf_failed_promoted)
    set_role(Role::promoted);
  else if (entry.task == AgentTask::demote || !is_active(history_.role))
    set_role(running_role_);
  if (response != OnFail::ignore) {
    // The entry of a failed stop replaces that of the failed demote before it. The fail count still shows the demote.
    const bool stop_after_demote = entry.task == AgentTask::stop && resource_.has_roles() && has_fail_count("demote");
    history_.demote_failed |= entry.task == AgentTask::demote || stop_after_demote;
    // No stop follows a blocked demote, so the instance is shown and treated as promoted.
    if (entry.task == AgentTask::demote && response == OnFail::block) set_role(Role::promoted);
  }
  failures_.emplace_back(at, response);
}

/// An expired failure no longer needs recovery. It does not prove that the operation had no effect.
void HistoryReplay::expire(HistoryEntry& entry) {
  entry.expired = true;
  // Nothing waits for a probe on a node that is joining or leaving, so the resource counts as active there.
  const Node& node = cluster_.nodes[history_.node];
  const bool is_changing = node.pending || (node.online && node.shutdown);
  const bool shows_stopped =
      entry.status == model::OpStatus::not_installed ||
      (is_probe(entry) && (entry.result == model::ocf_invalid_parameter || entry.result == model::ocf_not_installed));
  const bool needs_probe = (entry.task == AgentTask::start || is_probe(entry)) && (!is_changing || shows_stopped);
  // The entry of a stop has replaced those that showed the role, and no promotion is possible until a probe shows it.
  const bool hides_role =
      entry.task == AgentTask::stop && resource_.has_roles() && history_.role_in_doubt && node.online && !is_changing;
  if (needs_probe || hides_role)
    set_role(Role::unknown);
  else if (entry.task == AgentTask::promote || entry.task == AgentTask::demote)
    set_role(Role::promoted);
  else if (entry.interval == Milliseconds(0) && !is_active(history_.role))
    set_role(running_role_);
}

/// Returns true if this resource has a fail count above 0 for the operation on this node.
bool HistoryReplay::has_fail_count(std::string_view operation) const {
  return std::any_of(cluster_.fail_counts.begin(), cluster_.fail_counts.end(), [&](const FailCount& count) {
    return count.resource == history_.resource && count.node == history_.node && count.operation == operation &&
           count.count > Score(0);
  });
}

/// Discards the state of a resource on an unreachable node. Without fencing, such a node is assumed to run nothing.
void discard_state(ResourceHistory& history) {
  history.failure.reset();
  history.role = Role::unknown;
  history.pending = AgentTask::none;
  history.banned_everywhere = history.banned_here = history.fence = history.standby = false;
}

ResourceHistory* history_of(ClusterState& cluster, ResourceIndex resource, NodeIndex node) {
  for (const auto r : cluster.resources[resource].histories)
    if (cluster.histories[r].node == node) return &cluster.histories[r];
  return nullptr;
}

/// The outcome of a live migration according to the history of its target.
///
/// `unknown`: the target has no entry since the migration. `no_history`: the target has no entries at all.
/// `gone`: a later entry exists, and the resource is not active on the target.
enum class MigrationOutcome { unknown, no_history, in_progress, arrived, failed, gone };

/// Returns the outcome of the migration that the migrate_to entry `migrate_to` began. Call IDs of different nodes are
/// not comparable, so entries are compared by time.
MigrationOutcome migration_outcome(const ClusterState& cluster, const HistoryEntry& migrate_to,
                                   const ResourceHistory* target) {
  if (!target || target->entries.empty()) return MigrationOutcome::no_history;
  std::optional<MigrationOutcome> last;
  for (const auto e : target->entries) {
    const auto& entry = cluster.entries[e];
    if (entry.interval != Milliseconds(0) || entry.task == AgentTask::notify) continue;
    const bool is_migrate_from = entry.task == AgentTask::migrate_from &&
                                 equals_ignoring_case(entry.text("migrate_source"), migrate_to.text("migrate_source"));
    const bool newer = migrate_to.changed_at.seconds > 0 && entry.changed_at > migrate_to.changed_at;
    // Every status above `done` is a failure or a cancellation.
    if (is_migrate_from && entry.changed_at >= migrate_to.changed_at)
      last = entry.is_pending()                                                       ? MigrationOutcome::in_progress
             : entry.result == model::ocf_ok && entry.status <= model::OpStatus::done ? MigrationOutcome::arrived
                                                                                      : MigrationOutcome::failed;
    else if (newer || last)
      last = is_active(target->role) ? MigrationOutcome::arrived : MigrationOutcome::gone;
  }
  return last.value_or(MigrationOutcome::unknown);
}

}  // namespace

void replay_history(ClusterState& cluster, HistoryIndex at) {
  auto& history = cluster.histories[at];
  HistoryReplay(cluster, history).read();
  if (history.failed() && history.role != Role::promoted && history.response != OnFail::block) {
    // The stop that follows a failed probe replaces its entries if it fails too. The node is then fenced.
    const HistoryEntry& failure = cluster.entries[*history.failure];
    history.is_unconfirmed = is_probe(failure) || (failure.task == AgentTask::stop && history.fence);
  }
  const auto& node = cluster.nodes[history.node];
  if (node.kind != NodeKind::cluster || node.online || node.pending) return;
  // The rest applies to cluster nodes that are offline.
  if (history.may_be_promoted()) history.role = Role::promoted;  // Fencing must also imply the demote.
  // Failures there need no recovery of their own. Fencing the node recovers all its resources.
  history.failure.reset();
  history.response = OnFail::ignore;
  history.fence = history.standby = history.role_in_doubt = false;
  if (!cluster.options.fencing) discard_state(history);
}

void discard_disconnected_state(ClusterState& cluster) {
  if (cluster.options.fencing) return;
  std::vector<bool> is_connected(cluster.nodes.size());
  for (const auto& history : cluster.histories) {
    const auto& resource = cluster.resources[history.resource];
    if (!resource.is_connection() || !is_active(history.role)) continue;
    if (const auto node = find_node(cluster, resource.id)) is_connected[node->value] = true;
  }
  for (auto& history : cluster.histories)
    if (cluster.nodes[history.node].kind == NodeKind::remote && !is_connected[history.node.value])
      discard_state(history);
}

void complete_migrations(ClusterState& cluster) {
  const auto fail = [](ResourceHistory& history, EntryIndex because) {
    if (history.failure) return;
    history.failure = because;
    history.response = OnFail::restart;
  };
  for (auto& source : cluster.histories) {
    // Instances of an anonymous clone share one history name, so the target's history may be that of another instance.
    const bool is_anonymous =
        enclosing_clone(cluster, source.resource) && !cluster.resources[source.resource].clone.unique;
    if (!source.migrate_to) continue;
    const auto& migrate_to = cluster.entries[*source.migrate_to];
    const auto node = find_node(cluster, migrate_to.text("migrate_target"));
    const bool migrated = migrate_to.result == model::ocf_ok;
    // If the target is no longer in the cluster, the resource was lost with it.
    if (!node && migrated && !migrate_to.is_pending() && is_active(source.role)) fail(source, *source.migrate_to);
    if (migrate_to.is_pending() || !node || *node == source.node || is_anonymous) continue;
    auto* target = history_of(cluster, source.resource, *node);
    const auto outcome = migration_outcome(cluster, migrate_to, target);
    const bool lost = !cluster.nodes[*node].online && cluster.nodes[*node].kind == NodeKind::cluster;
    if (outcome == MigrationOutcome::unknown || outcome == MigrationOutcome::in_progress) {
      // The target has reported no result since the migration, so the resource may be active there.
      if (!lost && (migrated || outcome == MigrationOutcome::unknown)) {
        target->role = std::max(source.role, Role::started);
        if (!migrated || source.role == Role::unknown)
          fail(*target, *source.migrate_to);  // Its state there is uncertain.
      }
    } else if (outcome == MigrationOutcome::gone && migrated) {
      // The migration was completed, and the resource has since been stopped on the target.
      const bool had_arrived = std::any_of(target->entries.begin(), target->entries.end(), [&](EntryIndex e) {
        return cluster.entries[e].task == AgentTask::migrate_from && cluster.entries[e].result == model::ocf_ok;
      });
      if (had_arrived) source.role = Role::stopped;
    }
    // If the migration cannot be completed, the source needs a stop as well.
    const bool cannot_complete = outcome == MigrationOutcome::failed || outcome == MigrationOutcome::gone ||
                                 (lost && outcome != MigrationOutcome::arrived);
    if (is_active(source.role) && cannot_complete) fail(source, *source.migrate_to);
  }
}

void find_interrupted_migrations(ClusterState& cluster) {
  const auto prefix = attributes::arrival_attribute("");
  for (const NodeIndex n : cluster.nodes.indexes())
    for (const auto& [name, value] : cluster.nodes[n].attributes) {
      if (!name.starts_with(prefix) || !cluster.nodes[n].online) continue;
      const auto resource = find_resource(cluster, name.substr(prefix.size()));
      const auto source = find_node(cluster, value);
      if (!resource || !source || cluster.nodes[*source].online || enclosing_clone(cluster, *resource)) continue;
      if (cluster.nodes[*source].unclean) continue;  // The resource can still arrive, so a stop would prove nothing.
      if (const auto* left = history_of(cluster, *resource, *source); left != nullptr && !left->entries.empty())
        continue;
      auto* target = history_of(cluster, *resource, n);
      if (target == nullptr || is_active(target->role) || target->pending != AgentTask::none) continue;
      target->role = Role::started;
      target->lost_source = source;
      target->is_unconfirmed = true;
    }
}

void find_migrations(ClusterState& cluster) {
  for (auto& instance : cluster.instances) {
    if (instance.active.size() > 2) continue;  // It is also active on a third node, so multiple-active applies.
    for (const auto r : instance.active) {
      const auto& source = cluster.histories[r];
      // Only a migrate_to that has succeeded counts.
      if (!source.migrate_to || source.failed() || cluster.entries[*source.migrate_to].result != model::ocf_ok ||
          cluster.entries[*source.migrate_to].is_pending())
        continue;
      const auto& migrate_to = cluster.entries[*source.migrate_to];
      const auto node = find_node(cluster, migrate_to.text("migrate_target"));
      const auto* target = node ? history_of(cluster, source.resource, *node) : nullptr;
      if (!target || !is_active(target->role) || *node == source.node) continue;
      if (target->instance != source.instance) continue;  // Another instance is active on the target.
      instance.migration =
          Migration{source.node, *node, migration_outcome(cluster, migrate_to, target) != MigrationOutcome::arrived};
    }
  }
}

void limit_bans_of_probes(ClusterState& cluster) {
  const auto accepts_configuration = [&](HistoryIndex r) {
    const ResourceHistory& other = cluster.histories[r];
    return !other.banned_by_probe && std::any_of(other.entries.begin(), other.entries.end(), [&](EntryIndex e) {
      const HistoryEntry& entry = cluster.entries[e];
      return entry.is_done() ? model::means_running(entry.result) || entry.result == model::ocf_not_running
                             : entry.is_pending() && !is_probe(entry);
    });
  };
  for (auto& history : cluster.histories) {
    const auto& all = cluster.resources[history.resource].histories;
    if (!history.banned_everywhere || !history.banned_by_probe ||
        std::none_of(all.begin(), all.end(), accepts_configuration))
      continue;
    history.banned_everywhere = false;
    history.banned_here = true;
  }
}

void find_incumbents(ClusterState& cluster) {
  for (auto& instance : cluster.instances) {
    if (instance.active.size() < 2 || instance.migration) continue;
    auto confirmed = instance.active;
    std::erase_if(confirmed, [&](HistoryIndex r) { return cluster.histories[r].is_unconfirmed; });
    if (confirmed.size() != 1) continue;
    const ResourceHistory& history = cluster.histories[confirmed.front()];
    const Node& node = cluster.nodes[history.node];
    if (history.failed() || history.pending == AgentTask::stop || !node.online || node.unclean) continue;
    instance.incumbent = confirmed.front();
    // Placement takes the first entry for the current node.
    std::ranges::stable_partition(instance.active, [&](HistoryIndex r) { return r == confirmed.front(); });
  }
}

std::optional<WallTime> reconnects_at(const ClusterState& cluster, InstanceIndex connection) {
  // Find the newest failure of a recurring operation. Pending entries have no result.
  std::optional<WallTime> lost;
  for (const auto r : cluster.resources[cluster.instances[connection].resource].histories)
    for (const auto e : cluster.histories[r].entries) {
      const auto& entry = cluster.entries[e];
      if (entry.interval > Milliseconds(0) && !entry.is_pending() && entry.result != entry.expected)
        lost = std::max(lost, std::optional(entry.changed_at));
    }
  const auto& remote_node = cluster.instances[connection].remote_node;
  if (!lost || !remote_node) return std::nullopt;
  const auto text = value_of(parameters(cluster, connection, *remote_node), "reconnect_interval");
  const auto interval = text ? parse_duration(*text) : std::nullopt;
  if (!interval || *interval <= Milliseconds(0)) return std::nullopt;
  return WallTime{lost->seconds + interval->count() / 1000};
}

bool never_connected(const ClusterState& cluster, HistoryIndex connection) {
  const ResourceHistory& history = cluster.histories[connection];
  if (!history.failed() || history.fence) return false;
  const HistoryEntry& failure = cluster.entries[*history.failure];
  return failure.task == AgentTask::start || is_probe(failure);
}

void apply_histories_to_nodes(ClusterState& cluster) {
  const bool fencing = cluster.options.fencing;
  // With no-quorum-policy=fence, a partition that has lost quorum fences all its own nodes.
  if (fencing && !cluster.quorum && cluster.had_quorum && cluster.options.no_quorum == QuorumPolicy::fence)
    for (auto& node : cluster.nodes)
      if (node.kind == NodeKind::cluster && node.online && !node.unclean) mark_unclean(node, FenceCause::no_quorum);
  // Two passes are needed, because a connection can run on a node that itself depends on a connection.
  for (int depth = 0; depth < 2; ++depth)
    for (auto& node : cluster.nodes) {
      if (!node.connection) continue;
      const auto& active = cluster.instances[*node.connection].active;
      // An unmanaged connection puts its node in maintenance mode. A bundle node exists only while it is connected.
      const bool exists = node.kind != NodeKind::bundle || !active.empty();
      node.maintenance |= exists && !is_managed(cluster, *node.connection);
      // A remote node stays online if the host of its connection is lost. A guest node is lost with its host.
      node.online = std::any_of(active.begin(), active.end(), [&](HistoryIndex r) {
        return !cluster.histories[r].failed() && is_active(cluster.histories[r].role) &&
               (node.kind == NodeKind::remote || cluster.nodes[cluster.histories[r].node].online);
      });
      // A failed connection requires fencing. With reconnect_interval this applies until the status section records
      // the fencing, even if the connection has been stopped in the meantime.
      const bool failed =
          std::any_of(active.begin(), active.end(),
                      [&](HistoryIndex r) { return cluster.histories[r].failed() && !never_connected(cluster, r); }) ||
          (active.empty() && node.fenced == false && reconnects_at(cluster, *node.connection));
      if (node.kind == NodeKind::remote && failed && fencing && !node.fenced.value_or(false))
        mark_unclean(node, FenceCause::connection_lost, node.connection);
    }
  for (const auto& history : cluster.histories) {
    auto& node = cluster.nodes[history.node];
    const auto& options = cluster.resources[history.resource].options;
    const auto& instances = cluster.resources[history.resource].instances;
    const bool is_host = node.kind == NodeKind::cluster || node.kind == NodeKind::remote;
    // Apply on-fail=standby and on-fail=fence. Failures of unmanaged resources have no effect on the node.
    if (options.managed && !node.maintenance && (node.kind == NodeKind::cluster || node.online)) {
      if (history.standby && !node.standby) node.standby = node.standby_by_failure = true;
      // A guest is fenced by restarting its container: see find_lost_guests().
      if (history.fence && fencing && is_host && !node.unclean)
        mark_unclean(node, FenceCause::resource_failed,
                     history.instance || instances.empty() ? history.instance : std::optional(instances[0]));
    }
    // A node that is offline must be fenced if its history shows a managed resource as active.
    // A copy on another node in maintenance mode makes the resource unmanaged, so this node has left without a stop.
    if (!may_run(history) || !history.instance || !is_managed(cluster, *history.instance) || node.maintenance) continue;
    if (is_host && !node.online && !node.pending && !node.unclean && fencing) {
      // A remote node is not unclean yet: it can be probed after reconnecting, unless a connection attempt has failed.
      const auto has_failed = [&](InstanceIndex connection) {
        const auto& active = cluster.instances[connection].active;
        return std::any_of(active.begin(), active.end(), [&](HistoryIndex r) { return cluster.histories[r].failed(); });
      };
      node.unclean = !node.connection || (has_failed(*node.connection) && !node.fenced.value_or(false));
      node.fence_cause = FenceCause::may_be_active;
      node.fence_subject = history.instance;
    }
  }
}

}  // namespace relevo::scheduler
