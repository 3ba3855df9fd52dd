// Counts a migrating resource as active on its target, and probes it there if the DC does not complete the migration.
#include "resmgr/controller/proofs/arrivals.hpp"

#include <algorithm>
#include <array>

#include "common/xml/tree.hpp"
#include "resmgr/controller/local/unsettled_operations.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::controller {
namespace {

/// A probe is repeated after this time if a sync has discarded its result.
constexpr auto probe_interval = std::chrono::seconds(2);
/// No host boots and receives a guest in less time.
constexpr auto shortest_reboot = std::chrono::seconds(5);

std::string source_of(const executor::Operation& migration) {
  const auto source = migration.meta.find("migrate_source");
  return source != migration.meta.end() ? source->second : std::string();
}

/// Returns whether the DC can still see the migration, and will therefore order its next step.
bool is_known_to_scheduler(const std::string& source, const std::string& resource, const Replica& replica) {
  const auto node = replica.node_of(source);
  return node && replica.is_member(*node) && last_migration(replica.history(), replica.uuid_of(*node), resource);
}

bool is_busy(const LocalHistory& history, const std::string& resource) {
  return std::ranges::any_of(std::array{"migrate_from", "start", "stop", "monitor"},
                             [&](const char* task) { return history.is_in_flight(resource, task); });
}

}  // namespace

void Arrivals::on_request(const OpRequest& request, const NodeView& node) {
  if (migration_target(request.operation) != node.name()) return;
  auto migration = request.operation;
  migration.meta["on_node"] = node.name();
  arrivals_.insert_or_assign(request.operation.resource, Arrival{std::move(migration), request.node});
}

void Arrivals::restore(const executor::Operation& migration) {
  arrivals_.insert_or_assign(migration.resource, Arrival{migration, source_of(migration), true});
}

void Arrivals::recall(const executor::Operation& migration, LocalHistory& history) {
  recalled_.push_back(migration);
  history.keep_saved(migration);
}

// Rule P5. A source that was paused can hand the resource over after this node has rebooted and probed it. If any
// member has seen that source, the cluster knows of the migration. Otherwise this record is the only one.
void Arrivals::resolve_recalled(const NodeView& node, LocalHistory& history, std::vector<executor::Operation>& probes) {
  if (!node.sync.is_synced()) return;
  const auto& replica = node.replica;
  std::erase_if(recalled_, [&](const executor::Operation& migration) {
    const auto source = replica.node_of(source_of(migration));
    const bool is_unknown = replica.is_source_unknown(source_of(migration));
    // Without quorum, this node would stop the resource at once. If that stop were pending when the node joins, the DC
    // would take it for a second copy.
    if (is_unknown && !replica.may_act()) return false;
    history.discard_saved(migration.resource);
    if (has(migration.resource)) return true;
    if (is_unknown)
      restore(migration);
    else if (source && !replica.is_member(*source) && !replica.is_unclean(*source))
      probes.push_back(probe_of(migration));  // The source may have acted until it was confirmed to be off.
    return true;
  });
}

void Arrivals::on_hello(const Hello& hello, const NodeView& node) {
  for (const auto& entry : hello.history)
    if (entry.status == model::OpStatus::pending && !arrivals_.contains(entry.operation.resource))
      on_request({hello.name, {}, entry.operation}, node);
}

void Arrivals::on_synced(const NodeView& node) {
  inherited_ = recorded_arrivals(node.replica.cib(), node.replica.uuid_of(node.id()));
  resolve_inherited(node);
}

void Arrivals::adopt(executor::Operation known, const std::string& source, const NodeView& node) {
  known.task = "migrate_to";
  known.meta["migrate_source"] = source;
  known.meta["on_node"] = node.name();
  restore(known);
}

void Arrivals::resolve_inherited(const NodeView& node) {
  std::erase_if(inherited_, [&](const auto& entry) {
    const auto& [resource, source] = entry;
    // After a `migrate_from`, the last entry can be an old probe with obsolete parameters.
    const auto* known = node.local.running(resource);
    if (const auto* last = node.local.last_result(resource); known == nullptr && last != nullptr)
      known = &last->operation;
    if (known != nullptr && !has(resource)) adopt(*known, source, node);
    const auto primitive = model::primitive_id_string(resource);
    return has(resource) || !xml::find(node.replica.cib().section("resources"), "primitive", primitive);
  });
}

void Arrivals::on_result(const OpResult& message, const NodeView& node) {
  const auto& result = message.result;
  const auto found = arrivals_.find(result.operation.resource);
  if (found == arrivals_.end()) return;
  if (result.operation.task == "migrate_to" && result.status == model::OpStatus::cancelled)
    found->second.is_cancelled = true;
  else if (message.node == node.name() && settles_arrival(node.replica.history(), result) &&
           !node.replica.is_source_unknown(found->second.source))
    arrivals_.erase(found);
}

void Arrivals::abandon(const executor::Operation& refused, const NodeView& node) {
  // The DC orders no probe on this node while a fence of it is pending.
  if (const auto inherited = inherited_.extract(refused.resource); inherited && !has(refused.resource))
    adopt(refused, inherited.mapped(), node);
  if (const auto found = arrivals_.find(refused.resource); found != arrivals_.end()) found->second.is_abandoned = true;
}

std::vector<executor::Operation> Arrivals::advance(const WatchdogGuard& guard, const NodeView& node,
                                                   LocalHistory& history, Instant now) {
  std::vector<executor::Operation> probes;
  // The replica of an excluded member would never show the end of a migration, and that member could never rejoin.
  if (node.sync.is_excluded()) return probes;
  resolve_inherited(node);
  resolve_recalled(node, history, probes);
  for (auto& [resource, arrival] : arrivals_) {
    if (!arrival.is_cancelled &&
        (is_migration_running(node.replica.history(), resource) || node.replica.is_source_unknown(arrival.source))) {
      // With watchdog fencing, the source waits until this node may hold resources. Counting the resource earlier
      // would skip that confirmation.
      arrival.is_counted = arrival.is_counted || !guard.withholds_migration(resource);
      // A stop or a probe proves nothing while the resource can still arrive.
      if (arrival.is_counted && !history.is_active(resource)) history.assume_active(arrival.migration);
    } else if (arrival.is_cancelled ||
               (now >= arrival.next_probe && needs_probe(arrival, node) && !is_busy(history, resource))) {
      arrival.next_probe = now + probe_interval;
      probes.emplace_back(probe_of(arrival.migration)).transition_key = arrival_probe_key;
    }
  }
  std::erase_if(arrivals_, [](const auto& entry) { return entry.second.is_cancelled; });
  return probes;
}

void Arrivals::on_executed(const executor::Operation& operation) {
  if (auto target = migration_target(operation); !target.empty()) targets_[operation.resource] = {std::move(target)};
}

// Rule P5. An agent that is still connecting would reach the target after its reboot, and the fence would prove
// nothing.
std::vector<std::string> Arrivals::take_migrations_to_abort(const NodeView& node, Instant now) {
  std::vector<std::string> resources;
  for (auto at = targets_.begin(); at != targets_.end();) {
    const bool is_running = node.local.is_in_flight(at->first, "migrate_to");
    const bool aborts = is_running && may_reboot(at->second, node.replica, now);
    if (aborts) resources.push_back(at->first);
    at = is_running && !aborts ? std::next(at) : targets_.erase(at);
  }
  return resources;
}

bool Arrivals::may_reboot(Target& target, const Replica& replica, Instant now) {
  const auto id = replica.node_of(target.name);
  const auto state = id ? standing(replica.cib(), replica.uuid_of(*id)) : Standing::member;
  if (state == Standing::left) return true;
  if (state != Standing::lost)
    target.lost_at.reset();
  else if (!target.lost_at)
    target.lost_at = now;
  // A watchdog resets its node whether or not a fence has been requested.
  const bool may_have_reset = replica.has_watchdog() && target.lost_at && now >= *target.lost_at + shortest_reboot;
  return may_have_reset || replica.is_being_fenced(target.name);
}

bool Arrivals::needs_probe(const Arrival& arrival, const NodeView& node) {
  // The scheduler would take a probe for the outcome of the migration, and would skip `migrate_from`.
  return node.sync.is_synced() && (arrival.is_abandoned || node.replica.is_idle() ||
                                   !is_known_to_scheduler(arrival.source, arrival.migration.resource, node.replica));
}

void Arrivals::publish(const NodeView& node, OwnAttributes& own_attributes) const {
  const auto& values = own_attributes.values();
  if (!values || !node.sync.is_synced()) return;
  const auto prefix = arrival_attribute("");
  std::vector<std::string> obsolete;
  for (auto at = values->lower_bound(prefix); at != values->end() && at->first.starts_with(prefix); ++at) {
    const auto resource = at->first.substr(prefix.size());
    if (!arrivals_.contains(resource) && !inherited_.contains(resource)) obsolete.push_back(at->first);
  }
  for (const auto& name : obsolete) own_attributes.write(name, std::nullopt);
  for (const auto& [resource, arrival] : arrivals_)
    if (!own_attributes.value(arrival_attribute(resource)))
      own_attributes.write(arrival_attribute(resource), arrival.source);
}

}  // namespace relevo::controller
