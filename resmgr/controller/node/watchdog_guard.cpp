// The handshake with the membership daemon before a start, and the one between two nodes before a live migration.
//
// `migrate_to` runs on the source but activates the resource on the target. The target therefore obtains the
// confirmation, and then sets a private attribute for which the source waits. That attribute also counts as a holding,
// and it survives a restart of the target's resource manager.
#include "resmgr/controller/node/watchdog_guard.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {
namespace {

constexpr auto hold_retry_interval = std::chrono::seconds(1);

std::string migration_attribute(const std::string& resource) {
  return attributes::private_name("watchdog-migration-" + resource);
}

/// Returns the node on which a request activates its resource, or an empty string.
std::string activated_node(const OpRequest& request) {
  const auto& operation = request.operation;
  if (operation.task == "start") return request.node;
  const auto target = operation.meta.find("migrate_target");
  return operation.task == "migrate_to" && target != operation.meta.end() ? target->second : "";
}

bool is_migration_target_ready(const OpRequest& request, const Replica& replica) {
  const auto uuid = replica.uuid_of(replica.node_of(activated_node(request)).value_or(NodeId{}));
  const auto& operation = request.operation;
  return !attributes::transient(replica.cib(), uuid, cib::watchdog_attribute::state) ||
         attributes::transient(replica.cib(), uuid, migration_attribute(operation.resource)) ==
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
  auto result = pending(request.operation, turn.wall);
  result.status = model::OpStatus::cancelled;
  node.send(OpResult{node.name(), std::move(result)}, turn);
}

}  // namespace

bool WatchdogGuard::delays(const OpRequest& request, const WatchdogConnection& daemon, const NodeView& node,
                           Turn& turn) {
  if (!daemon.is_enabled()) return false;
  const auto& operation = request.operation;
  const bool runs_here = request.node == node.name();
  // A delayed start must not run after the stop that was ordered behind it.
  std::erase_if(delayed_, [&](const Delayed& earlier) {
    if (!runs_here || operation.task != "stop" || earlier.request.operation.resource != operation.resource)
      return false;
    report_not_executed(earlier.request, node, turn);
    return true;
  });
  const auto activated = activated_node(request);
  const bool activates_here = activated == node.name();
  if (activated.empty() || (!runs_here && !activates_here) || !holdings_.needs_fencing(operation)) return false;
  delayed_.push_back({request, activates_here, node.replica.may_act()});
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
  if (node.sync.is_synced() && node.replica.may_act() && node.replica.is_idle())
    for (const auto& name : accepted_migrations(own_attributes)) own_attributes.write(name, std::nullopt);
  std::vector<executor::Operation> released;
  for (auto& delayed : std::exchange(delayed_, {})) {
    auto& request = delayed.request;
    if (is_outdated(delayed, node))
      report_not_executed(request, node, turn);
    else if (delayed.activates_here ? !is_guarded(daemon, node) : !is_migration_target_ready(request, node.replica))
      delayed_.push_back(std::move(delayed));
    else if (request.node == node.name())
      released.push_back(std::move(request.operation));
    else
      own_attributes.write(migration_attribute(request.operation.resource), request.operation.transition_key);
  }
  return released;
}

void WatchdogGuard::report(WatchdogConnection& daemon, const NodeView& node, const OwnAttributes& own_attributes,
                           Turn& turn) {
  using watchdog::Holdings;
  if (has_exited_) return;
  if (!daemon.is_enabled()) return reported_.reset();
  auto current = std::ranges::any_of(delayed_, &Delayed::activates_here) ? Holdings::wanted : Holdings::nothing;
  // The confirmation can arrive before the state that shows the watchdog as armed.
  const bool is_confirmed = current == Holdings::wanted && reported_ == Holdings::active;
  if (is_confirmed || holds_resources(node) || !accepted_migrations(own_attributes).empty()) current = Holdings::active;
  // A node that leaves cleanly is not fenced, so the unmanaged resources that it leaves running need no watchdog.
  has_exited_ = turn.out.exit;
  if (has_exited_) delayed_.clear();
  if (has_exited_ && turn.out.left_running.empty()) current = Holdings::nothing;
  if (reported_ == current && !(retry_at_ && turn.now >= *retry_at_)) return;
  reported_ = current;
  retry_at_.reset();
  unanswered_ = daemon.send(current, turn);
}

void WatchdogGuard::on_answer(const WatchdogAnswer& answer, Instant now) {
  if (unanswered_ != answer.id) return;
  if (!answer.error.empty()) {
    retry_at_ = now + hold_retry_interval;
    return;
  }
  unanswered_.reset();
  if (reported_ == watchdog::Holdings::wanted) reported_ = watchdog::Holdings::active;
}

}  // namespace relevo::controller
