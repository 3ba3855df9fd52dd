// Applies maintenance mode, on-fail, multiple-active, tickets, quorum and reconnect_interval to single instances.
#include "resmgr/scheduler/placement/preconditions.hpp"

#include <algorithm>

#include "resmgr/scheduler/input/discovery_rules.hpp"
#include "resmgr/scheduler/input/op_history.hpp"
#include "resmgr/scheduler/placement/node_status.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {
namespace {

/// Returns true if the resource or a parent has lost a ticket with loss-policy=freeze.
bool is_frozen(const ClusterState& cluster, ResourceIndex resource) {
  return std::any_of(cluster.ticket_constraints.begin(), cluster.ticket_constraints.end(),
                     [&](const TicketConstraint& constraint) {
                       if (constraint.loss != LossPolicy::freeze || constraint.role != Role::started ||
                           cluster.tickets[constraint.ticket].granted)
                         return false;
                       std::optional at = resource;
                       while (at && at != constraint.resource) at = cluster.resources[*at].parent;
                       return at.has_value();
                     });
}

/// Returns true if a failed remote connection must stay stopped because of `reconnect_interval`.
/// It starts in a later plan, after its node has been fenced and the interval has passed.
bool waits_to_reconnect(const ClusterState& cluster, InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  if (!row.remote_node || cluster.nodes[*row.remote_node].kind != NodeKind::remote || !cluster.options.fencing)
    return false;
  const auto retry_at = reconnects_at(cluster, instance);
  if (!retry_at) return false;
  if (row.active.empty()) return cluster.nodes[*row.remote_node].unclean || *retry_at > cluster.now;
  return std::any_of(row.active.begin(), row.active.end(),
                     [&](HistoryIndex r) { return cluster.histories[r].failed(); });
}

/// Returns true if a stopped instance may be active on a pending node, which cannot be probed yet.
bool may_run_on_pending_node(const ClusterState& cluster, const Assignments& assignments, InstanceIndex instance) {
  const auto resource = cluster.instances[instance].resource;
  if (!cluster.options.startup_probes || !cluster.instances[instance].active.empty()) return false;
  const auto is_probed = [&](NodeIndex node) {
    // As in add_probes(), resource-discovery does not restrict implicit connections.
    if (cluster.resources[resource].part == BundlePart::connection) return true;
    // DiscoveryRules indexes all constraints, so it is built only if one of them restricts probes.
    const bool is_restricted = std::any_of(cluster.locations.begin(), cluster.locations.end(),
                                           [](const Location& l) { return l.discovery != Discovery::always; });
    return !is_restricted || DiscoveryRules(cluster).allows_probe(resource, node);
  };
  for (const auto n : cluster.nodes.indexes())
    if (cluster.nodes[n].pending && is_unrecoverable(cluster, assignments, n) &&
        history_at(cluster, instance, n) == nullptr && is_probed(n))
      return true;
  return false;
}

}  // namespace

std::optional<Outcome> hold_reason(const ClusterState& cluster, const Assignments& assignments,
                                   InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  const auto& options = cluster.resources[row.resource].options;
  if (row.active.empty()) return std::nullopt;
  const auto any = [&](auto test) {
    return std::any_of(row.active.begin(), row.active.end(),
                       [&](HistoryIndex r) { return test(cluster.histories[r]); });
  };
  if (!is_managed(cluster, instance) || is_frozen(cluster, row.resource)) return Outcome::held_unmanaged;
  bool multiple_active = row.runs_twice();
  // With multiple-active=block, all members of a group are blocked if one of them is active on several nodes.
  if (const auto parent = cluster.resources[row.resource].parent)
    for (const auto member : cluster.resources[*parent].children)
      for (const auto i : cluster.resources[member].instances) multiple_active |= cluster.instances[i].runs_twice();
  // Fencing the node ends a block, because it proves that the resource has stopped.
  const auto will_be_fenced = [&](const ResourceHistory& r) {
    return cluster.nodes[r.node].unclean && can_be_fenced(cluster, r.node);
  };
  if (any([&](const ResourceHistory& r) { return r.failed() && r.response == OnFail::block && !will_be_fenced(r); }) ||
      (multiple_active && options.multiple_active == MultipleActive::block))
    return Outcome::held_blocked;
  if (any([&](const ResourceHistory& r) { return is_unrecoverable(cluster, assignments, r.node); }))
    return Outcome::held_pending;
  return std::nullopt;
}

std::optional<Outcome> exclusion_reason(const ClusterState& cluster, InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  const auto& resource = cluster.resources[row.resource];
  const bool active = !row.active.empty();
  if (!active && !is_managed(cluster, instance)) return Outcome::held_unmanaged;
  if (row.surplus) return resource.orphan ? Outcome::orphan : Outcome::surplus;
  if (is_disabled(cluster, row.resource)) return Outcome::disabled;
  // Without quorum, no-quorum-policy=freeze continues with placement, and start_blocker() prevents new starts.
  // no-quorum-policy=demote keeps only the active instances of promotable clones.
  const auto policy = cluster.options.no_quorum;
  if (lacks_quorum(cluster, resource.options) && policy != QuorumPolicy::freeze &&
      !(policy == QuorumPolicy::demote && active && resource.clone.promotable))
    return Outcome::no_quorum;
  const bool is_stop_only = row.runs_twice() && resource.options.multiple_active == MultipleActive::stop_only;
  if (is_stop_only || waits_to_reconnect(cluster, instance)) return Outcome::failed;
  return std::nullopt;
}

StartBlocker start_blocker(const ClusterState& cluster, const Assignments& assignments, InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  const auto& options = cluster.resources[row.resource].options;
  if (cluster.options.fencing && !cluster.can_fence) return StartBlocker::no_fence_device;
  if (may_run_on_pending_node(cluster, assignments, instance)) return StartBlocker::node_pending;
  // Without quorum, an active resource that no-quorum-policy leaves running may still move or be recovered.
  return lacks_quorum(cluster, options) && row.active.empty() ? StartBlocker::no_quorum : StartBlocker::none;
}

}  // namespace relevo::scheduler
