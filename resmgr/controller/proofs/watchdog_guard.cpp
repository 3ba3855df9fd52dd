// The handshake with the membership daemon before a start, and the one between two nodes before a live migration.
//
// `migrate_to` runs on the source but activates the resource on the target. The target therefore obtains the
// confirmation, and then sets a private attribute for which the source waits. That attribute also counts as a holding,
// and it survives a restart of the target's resource manager.
//
// The source also waits without watchdog fencing (rule P5 in docs/internals/safety.md). A target that has missed the
// request, or has rebooted before the record was on its disk, would otherwise receive a resource that it does not know.
#include "resmgr/controller/proofs/watchdog_guard.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "common/message/codes/event.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/cib/withdrawal.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

constexpr auto hold_retry_interval = std::chrono::seconds(1);
/// A healthy disk records a migration in this time.
constexpr Duration usual_record_time = std::chrono::seconds(2);

std::string migration_attribute(const std::string& resource) {
  return attributes::private_name("watchdog-migration-" + resource);
}

std::string withdrawal_attribute() { return attributes::private_name(cib::needs_withdrawal_attribute); }

/// Returns the other node of a two-node cluster. A node cannot withdraw its promise after that one has stopped.
std::optional<NodeId> only_peer(const NodeView& node) {
  const auto& names = node.replica.names();
  if (names.size() != 2) return std::nullopt;
  return names.begin()->first != node.id() ? names.begin()->first : names.rbegin()->first;
}

/// Returns the node on which a request activates its resource, or an empty string.
std::string activated_node(const OpRequest& request) {
  return request.operation.task == "start" ? request.node : migration_target(request.operation);
}

bool is_migration_target_ready(const OpRequest& request, const Replica& replica) {
  const auto uuid = replica.uuid_of(replica.node_of(activated_node(request)).value_or(NodeId{}));
  const auto& operation = request.operation;
  return attributes::transient(replica.cib(), uuid, migration_attribute(operation.resource)) ==
         operation.transition_key;
}

/// Returns the attributes of the migrations that this node has accepted.
std::vector<std::string> accepted_migrations(const OwnAttributes& own_attributes) {
  std::vector<std::string> names;
  const auto& values = own_attributes.values();
  if (!values) return names;
  const auto prefix = migration_attribute("");
  for (auto at = values->lower_bound(prefix); at != values->end() && at->first.starts_with(prefix); ++at)
    names.push_back(at->first);
  return names;
}

/// Removes the pending entry from the replicated history. A sync does that by itself.
void report_not_executed(const OpRequest& request, const NodeView& node, Turn& turn) {
  if (request.node != node.name() || !node.sync.is_synced()) return;
  node.send(OpResult{node.name(), not_executed(request.operation, turn.wall)}, turn);
}

}  // namespace

bool WatchdogGuard::delays(const OpRequest& request, const WatchdogConnection& daemon, const NodeView& node,
                           Turn& turn) {
  if (migration_target(request.operation) == node.name()) withheld_migrations_.erase(request.operation.resource);
  const auto& operation = request.operation;
  const bool runs_here = request.node == node.name();
  // A delayed start must not run after the stop that was ordered behind it, or after the probe of a cleanup.
  const bool is_probe = operation.task == "monitor" && operation.interval.count() == 0;
  std::erase_if(delayed_, [&](const Delayed& earlier) {
    const bool overtakes = operation.task == "stop" || (is_probe && earlier.request.node == node.name());
    if (!runs_here || !overtakes || earlier.request.operation.resource != operation.resource) return false;
    report_not_executed(earlier.request, node, turn);
    return true;
  });
  const auto activated = activated_node(request);
  const bool activates_here = activated == node.name();
  if (activated.empty() || (!runs_here && !activates_here)) return false;
  const bool needs_answer = operation.task == "migrate_to";
  if (!needs_answer && !(daemon.is_enabled() && holdings_.needs_fencing(operation))) return false;
  if (!runs_here) withheld_migrations_.insert(operation.resource);
  // Only the answer for the latest request counts.
  std::erase_if(delayed_, [&](const Delayed& earlier) {
    return needs_answer && !runs_here && earlier.request.operation.resource == operation.resource;
  });
  // The DC gives up after the operation's timeout plus cluster-delay, and would then restart the resource.
  const auto longest_wait = std::max<Duration>(node.replica.option("cluster-delay") / 2, usual_record_time);
  const auto deadline = needs_answer ? turn.now + longest_wait : Instant::max();
  delayed_.push_back({request, activates_here, node.replica.may_act(), deadline});
  return true;
}

/// After a loss of contact, the others may have fenced this node and started the resource elsewhere.
bool WatchdogGuard::is_outdated(const Delayed& delayed, const NodeView& node) {
  const auto& replica = node.replica;
  if (!node.sync.is_synced() || (delayed.had_quorum && !replica.may_act())) return true;
  const auto name = activated_node(delayed.request);
  const auto id = replica.node_of(name);
  if (!id || !replica.is_member(*id) || replica.is_being_fenced(name) || replica.is_shutting_down(*id)) return true;
  // The next plan sees the same attributes, so it does not repeat the request.
  return std::ranges::any_of(cib::node_watchdogs(replica.cib()),
                             [&](const auto& one) { return one.node == name && !one.start_blocker().empty(); });
}

bool WatchdogGuard::is_guarded(const WatchdogConnection& daemon, const NodeView& node) const {
  if (!daemon.is_enabled()) return true;
  const auto mode = daemon.node(node.id()).mode;
  return reported_ == watchdog::Holdings::active && !unanswered_ && mode != watchdog::Mode::starting &&
         mode != watchdog::Mode::failed;
}

std::vector<executor::Operation> WatchdogGuard::release(const WatchdogConnection& daemon, const NodeView& node,
                                                        OwnAttributes& own_attributes, Turn& turn) {
  if (daemon.is_enabled()) holdings_.read_configuration(node);
  // No migration is in progress in an idle cluster.
  if (node.sync.is_synced() && node.replica.may_act() && node.replica.is_idle()) {
    for (const auto& name : accepted_migrations(own_attributes)) own_attributes.write(name, std::nullopt);
    // The DC has also probed every resource on this node.
    turn.out.found_all_resources = std::exchange(has_unknown_resources_, false);
    if (const std::string mark(model::unknown_resources_attribute); own_attributes.value(mark))
      own_attributes.write(mark, std::nullopt);
  }
  std::vector<executor::Operation> released;
  for (auto& delayed : std::exchange(delayed_, {})) {
    auto& request = delayed.request;
    if (is_outdated(delayed, node)) {
      report_not_executed(request, node, turn);
    } else if (turn.now >= delayed.deadline) {
      turn.say(Level::warning, msg::event::migration_not_recorded(request.operation.resource, activated_node(request)));
      report_not_executed(request, node, turn);
    } else if (delayed.activates_here ? !is_guarded(daemon, node) : !is_migration_target_ready(request, node.replica)) {
      delayed_.push_back(std::move(delayed));
    } else if (request.node == node.name()) {
      released.push_back(std::move(request.operation));
    } else if (!delayed.is_recorded) {
      // From this step on, Arrivals counts the resource as active, which adds it to the list on disk.
      if (withheld_migrations_.erase(request.operation.resource) != 0) {
        turn.out.awaited_records.push_back(request.operation.resource);
        awaited_records_.try_emplace(request.operation.resource, turn.now);
      }
      delayed_.push_back(std::move(delayed));
    } else {
      own_attributes.write(migration_attribute(request.operation.resource), request.operation.transition_key);
    }
  }
  return released;
}

void WatchdogGuard::on_recorded(const std::string& resource) {
  awaited_records_.erase(resource);
  if (withholds_migration(resource)) return;  // The answer is for an earlier migration.
  for (auto& delayed : delayed_)
    if (delayed.request.operation.resource == resource) delayed.is_recorded = true;
}

void WatchdogGuard::end_migration(const std::string& resource, OwnAttributes& own_attributes) {
  if (const auto name = migration_attribute(resource); own_attributes.value(name))
    own_attributes.write(name, std::nullopt);
}

bool WatchdogGuard::needs_withdrawal(const WatchdogConnection& daemon, const NodeView& node) const {
  const bool has_withdrawn = reported_ == watchdog::Holdings::unmanaged && !unanswered_;
  return daemon.is_enabled() && !has_withdrawn && holds_only_unmanaged(node);
}

bool WatchdogGuard::awaits_withdrawal(const WatchdogConnection& daemon, const NodeView& node) const {
  if (can_withdraw_ && needs_withdrawal(daemon, node)) return true;
  const auto& replica = node.replica;
  return daemon.is_enabled() && std::ranges::any_of(replica.seniority(), [&](const groups::Member& other) {
           const bool is_withdrawing = replica.is_shutting_down(other.node) || only_peer(node) == other.node;
           return other.node != node.id() && is_withdrawing &&
                  attributes::transient(replica.cib(), replica.uuid_of(other.node), withdrawal_attribute());
         });
}

bool WatchdogGuard::may_be_stopped_soon(bool is_leaving, const NodeView& node) const {
  // `pcs cluster stop --all` marks all nodes as shutting down before it stops the first daemon.
  const auto& replica = node.replica;
  if (is_leaving || replica.is_shutting_down(node.id())) return true;
  const auto peer = only_peer(node);
  if (!peer) return false;
  return replica.is_member(*peer) ? replica.is_shutting_down(*peer) : reported_ == watchdog::Holdings::unmanaged;
}

watchdog::Holdings WatchdogGuard::current_holdings(bool is_leaving, const NodeView& node,
                                                   const OwnAttributes& own_attributes) const {
  using watchdog::Holdings;
  const bool is_starting = std::ranges::any_of(delayed_, &Delayed::activates_here);
  // Rule P4 in docs/internals/safety.md. The watchdog stops with the membership daemon, but the resources do not.
  if (can_withdraw_ && !is_starting && holds_only_unmanaged(node) && may_be_stopped_soon(is_leaving, node))
    return Holdings::unmanaged;
  // The daemon of an earlier release cannot withdraw its promise, so it stays armed for unmanaged resources too.
  if (has_exited_) return leaves_resources(node) ? Holdings::active : Holdings::nothing;
  if (holds_resources(node)) return Holdings::active;
  // The confirmation can arrive before the state that shows the watchdog as armed.
  const bool is_confirmed = is_starting && reported_ == Holdings::active;
  if (is_confirmed || !accepted_migrations(own_attributes).empty()) return Holdings::active;
  return is_starting ? Holdings::wanted : Holdings::nothing;
}

void WatchdogGuard::publish(const WatchdogConnection& daemon, const NodeView& node, OwnAttributes& own_attributes,
                            Instant now) const {
  const auto set = [&](const std::string& name, bool is_true) {
    const auto value = is_true ? std::optional<std::string>("true") : std::nullopt;
    if (own_attributes.value(name) != value) own_attributes.write(name, value);
  };
  set(withdrawal_attribute(), needs_withdrawal(daemon, node));
  set(attributes::unrecorded_arrival_attribute(), std::ranges::any_of(awaited_records_, [now](const auto& awaited) {
        return now >= awaited.second + usual_record_time;
      }));
}

void WatchdogGuard::report(WatchdogConnection& daemon, bool is_leaving, const NodeView& node,
                           const OwnAttributes& own_attributes, Turn& turn) {
  if (has_exited_) return;
  if (!daemon.is_enabled()) {
    can_withdraw_ = true;
    return reported_.reset();
  }
  has_exited_ = turn.out.exit;
  if (has_exited_) delayed_.clear();
  const auto current = current_holdings(is_leaving, node, own_attributes);
  if (reported_ == current && !(retry_at_ && turn.now >= *retry_at_)) return;
  reported_ = current;
  retry_at_.reset();
  unanswered_ = daemon.send(current, turn);
}

bool WatchdogGuard::is_report_true(const NodeView& node) const {
  if (reported_ != watchdog::Holdings::nothing && reported_ != watchdog::Holdings::wanted) return true;
  return has_exited_ || !holds_resources(node);
}

void WatchdogGuard::on_answer(const WatchdogAnswer& answer, Instant now) {
  if (unanswered_ != answer.id) return;
  if (!answer.error.empty()) {
    if (reported_ == watchdog::Holdings::unmanaged) can_withdraw_ = false;
    retry_at_ = now + hold_retry_interval;
    return;
  }
  unanswered_.reset();
  if (reported_ == watchdog::Holdings::wanted) reported_ = watchdog::Holdings::active;
}

}  // namespace relevo::controller
