// Derives the wanted instances from the configuration and the states of the nodes.
//
// The scheduler's placement cannot serve here: it stops wanting a resource that has failed everywhere, and that is the
// outage to report.
#include "resmgr/forecast/wanted_instances.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace relevo::forecast {
namespace {

using scheduler::ClusterState;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;
using scheduler::Role;

using NodeSet = std::set<NodeIndex>;
using NodesByResource = scheduler::Table<ResourceIndex, NodeSet>;

/// Whether the constraints of `pcs resource move` and `pcs resource ban` count.
enum class MoveConstraints : std::uint8_t { included, ignored };

/// Returns the nodes that the location constraints of each resource and of its parents allow.
NodesByResource nodes_allowed_by_location(const ClusterState& cluster, MoveConstraints moves) {
  scheduler::Table<ResourceIndex, std::map<NodeIndex, model::Score>> scores(cluster.resources.size());
  for (const auto& location : cluster.locations) {
    if (location.role == Role::promoted || (moves == MoveConstraints::ignored && location.id.starts_with("cli-")))
      continue;
    auto& sums = scores[location.resource];
    for (const auto& [node, score] : location.scores) sums[node] = sums[node] + score;
  }
  NodesByResource allowed(cluster.resources.size());
  // A parent precedes its children, so its scores are complete.
  for (const auto index : cluster.resources.indexes()) {
    auto& sums = scores[index];
    if (const auto parent = cluster.resources[index].parent)
      for (const auto& [node, score] : scores[*parent]) sums[node] = sums[node] + score;
    for (const auto node : cluster.nodes.indexes())
      if (const auto sum = sums.find(node);
          sum == sums.end() ? cluster.options.symmetric : sum->second >= model::Score(0))
        allowed[index].insert(node);
  }
  return allowed;
}

/// Returns the first or the last primitive of a resource.
ResourceIndex outer_primitive(const ClusterState& cluster, ResourceIndex index, bool is_last) {
  for (auto children = cluster.resources[index].children; !children.empty();
       children = cluster.resources[index].children)
    index = children[is_last ? children.count - 1 : 0];
  return index;
}

/// Returns the nodes on which each primitive may run. A primitive is also limited by the group member before it, and
/// by the primary resource of a mandatory colocation.
NodesByResource allowed_nodes(const ClusterState& cluster, MoveConstraints moves) {
  std::multimap<ResourceIndex, ResourceIndex> dependents;
  for (const auto& group : cluster.resources)
    if (group.kind == scheduler::ResourceKind::group && group.collocated)
      for (std::uint32_t i = 1; i < group.children.count; ++i)
        dependents.emplace(group.children[i - 1], group.children[i]);
  for (const auto& one : cluster.colocations)
    if (one.score.is_plus_infinity() && one.node_attribute.empty() && one.dependent_role == Role::started)
      dependents.emplace(outer_primitive(cluster, one.primary, true), outer_primitive(cluster, one.dependent, false));
  auto allowed = nodes_allowed_by_location(cluster, moves);
  std::set<ResourceIndex> changed;
  for (const auto& [primary, dependent] : dependents) changed.insert(primary);
  // The sets only shrink, so this ends even if the colocations form a cycle.
  while (!changed.empty()) {
    const auto primary = changed.extract(changed.begin()).value();
    for (auto [link, end] = dependents.equal_range(primary); link != end; ++link)
      if (std::erase_if(allowed[link->second], [&](NodeIndex node) { return !allowed[primary].contains(node); }) > 0)
        changed.insert(link->second);
  }
  return allowed;
}

/// Returns the highest role that the administrator wants for the primitive.
Role wanted_role(const ClusterState& cluster, ResourceIndex primitive) {
  const auto& resource = cluster.resources[primitive];
  if (cluster.options.stop_all || !resource.options.managed || resource.options.target_role == Role::stopped)
    return Role::stopped;
  if (resource.parent)
    for (const auto earlier : cluster.resources[*resource.parent].children) {
      if (earlier == primitive) break;
      if (cluster.resources[earlier].options.target_role == Role::stopped) return Role::stopped;
    }
  auto role = resource.options.target_role == Role::unpromoted ? Role::unpromoted : Role::promoted;
  for (const auto& constraint : cluster.ticket_constraints) {
    const auto& ticket = cluster.tickets[constraint.ticket];
    if (ticket.granted && !ticket.standby) continue;
    for (std::optional at = primitive; at; at = cluster.resources[*at].parent)
      if (constraint.resource == *at)
        role = std::min(role, constraint.role == Role::promoted ? Role::unpromoted : Role::stopped);
  }
  return role;
}

/// Where the instances of a primitive are active.
struct ActiveNodes {
  NodeSet all;
  std::size_t promoted_in_maintenance = 0;  ///< the promoted instances on nodes in maintenance mode
};

ActiveNodes active_nodes(const ClusterState& cluster, const scheduler::Resource& resource) {
  ActiveNodes active;
  for (const auto instance : resource.instances)
    for (const auto index : cluster.instances[instance].active) {
      const auto& history = cluster.histories[index];
      active.all.insert(history.node);
      if (history.role == Role::promoted && cluster.nodes[history.node].maintenance) ++active.promoted_in_maintenance;
    }
  return active;
}

/// Returns whether the primitive belongs to one node of several, and the administrator has put that node in standby.
bool is_stopped_with_its_node(const ClusterState& cluster, const NodeSet& configured) {
  if (configured.size() != 1 || cluster.nodes.size() == 1) return false;
  const auto& node = cluster.nodes[*configured.begin()];
  return node.standby && !node.standby_by_failure;
}

/// `allowed` includes the constraints of moves and bans, and `configured` does not.
WantedInstances wanted_of(const ClusterState& cluster, ResourceIndex primitive, const NodeSet& allowed,
                          const NodeSet& configured) {
  const auto& resource = cluster.resources[primitive];
  const auto active = active_nodes(cluster, resource);
  WantedInstances wanted;
  wanted.in_maintenance =
      !resource.options.managed || (!active.all.empty() && std::ranges::all_of(active.all, [&](NodeIndex node) {
        return cluster.nodes[node].maintenance;
      }));
  const auto role = wanted_role(cluster, primitive);
  // The other instances of a clone are still the cluster's job.
  if (role == Role::stopped || (wanted.in_maintenance && resource.clone.max == 1)) return wanted;
  const auto eligible = static_cast<std::size_t>(std::ranges::count_if(allowed, [&](NodeIndex index) {
    const auto& node = cluster.nodes[index];
    // The cluster starts nothing on a node in maintenance mode.
    return node.online && !node.standby && !node.shutdown && (!node.maintenance || active.all.contains(index));
  }));
  // A fence device usually avoids its own target, and it can fence without being started.
  if (eligible == 0 &&
      ((resource.is_fence_device() && !allowed.empty()) || is_stopped_with_its_node(cluster, configured)))
    return wanted;
  // A clone is complete if it runs wherever it can. A service is down if it runs nowhere, even if no node is eligible.
  wanted.active =
      std::min<std::size_t>(std::max<std::size_t>(eligible * resource.clone.node_max, 1), resource.clone.max);
  if (resource.has_roles() && role == Role::promoted) {
    const auto promoted = std::min<std::size_t>(wanted.active, resource.clone.promoted_max);
    wanted.promoted = promoted - std::min(promoted, active.promoted_in_maintenance);
  }
  return wanted;
}

}  // namespace

scheduler::Table<ResourceIndex, WantedInstances> wanted_instances(const ClusterState& cluster) {
  const auto allowed = allowed_nodes(cluster, MoveConstraints::included);
  // A forgotten ban must not make a service look like one that belongs to a single node.
  const auto configured = allowed_nodes(cluster, MoveConstraints::ignored);
  scheduler::Table<ResourceIndex, WantedInstances> wanted(cluster.resources.size());
  for (const auto index : cluster.resources.indexes())
    if (cluster.resources[index].kind == scheduler::ResourceKind::primitive)
      wanted[index] = wanted_of(cluster, index, allowed[index], configured[index]);
  return wanted;
}

}  // namespace relevo::forecast
