// Builds the graph of mandatory relations from groups and constraints.
#include "resmgr/takeover/dependencies.hpp"

#include <algorithm>

#include "resmgr/model/address_agent.hpp"

namespace relevo::takeover {

using namespace scheduler;

bool is_service(const Resource& resource) {
  return resource.kind == ResourceKind::primitive && !resource.orphan && !resource.is_fence_device() &&
         resource.part == BundlePart::none && !resource.instances.empty();
}

bool supports_trial(const Resource& resource) {
  return resource.agent_class == "systemd" || (resource.provider == "relevo" && resource.type == "healthcheck") ||
         model::is_address_agent(resource.agent_class, resource.provider, resource.type);
}

bool is_in_use_on(const ClusterState& cluster, ResourceIndex primitive, NodeIndex node) {
  for (const auto index : cluster.resources[primitive].histories) {
    const auto& history = cluster.histories[index];
    if (history.node == node && (is_active(history.role) || history.pending != AgentTask::none)) return true;
  }
  return false;
}

Dependencies::Dependencies(const ClusterState& cluster) : cluster_(cluster) {
  for (const auto& group : cluster.resources)
    if (group.kind == ResourceKind::group && (group.ordered || group.collocated))
      for (std::uint32_t i = 1; i < group.children.count; ++i) {
        if (group.ordered) add_edge(after_, group.children[i], group.children[i - 1]);
        if (group.collocated) add_edge(with_, group.children[i], group.children[i - 1]);
      }
  for (const auto& colocation : cluster.colocations) {
    if (!colocation.score.is_plus_infinity() || colocation.dependent_role == Role::promoted) continue;
    add_edge(with_, colocation.dependent, colocation.primary);
    if (colocation.node_attribute.empty()) add_edge(same_node_, colocation.dependent, colocation.primary);
  }
  for (const auto& order : cluster.orders)
    if (order.kind == OrderKind::mandatory) add_order(order);
  needs_ = after_;
  for (const auto& [dependent, primaries] : with_) needs_[dependent].insert(primaries.begin(), primaries.end());
  for (const auto& location : cluster.locations)
    if (location.role != Role::promoted)
      for (const auto& [node, score] : location.scores)
        (score.is_minus_infinity() ? banned_ : enabled_).emplace(top_of(cluster, location.resource), node);
}

void Dependencies::add_edge(Edges& edges, ResourceIndex dependent, ResourceIndex primary) const {
  const auto primaries = primitives_of(cluster_, primary);
  for (const auto primitive : primitives_of(cluster_, dependent))
    edges[primitive].insert(primaries.begin(), primaries.end());
}

void Dependencies::add_order(const Order& order) {
  const OrderSet* previous = nullptr;
  for (const auto& set : order.sets) {
    const bool activates = set.task == AgentTask::start || set.task == AgentTask::promote;
    for (std::size_t i = 0; activates && i < set.members.size(); ++i) {
      if (set.sequential && i > 0) add_edge(after_, set.members[i], set.members[i - 1]);
      if (previous != nullptr)
        for (const auto first : previous->members) add_edge(after_, set.members[i], first);
    }
    previous = activates && set.require_all ? &set : nullptr;
  }
}

Dependencies::Resources Dependencies::reachable(const Edges& edges, ResourceIndex from) {
  Resources found;
  for (std::vector pending{from}; !pending.empty();) {
    const auto next = edges.find(pending.back());
    pending.pop_back();
    if (next == edges.end()) continue;
    for (const auto resource : next->second)
      if (resource != from && found.insert(resource).second) pending.push_back(resource);
  }
  return found;
}

Dependencies::Resources Dependencies::prerequisites(ResourceIndex primitive) const {
  return reachable(needs_, primitive);
}

bool Dependencies::is_ordered_and_colocated(ResourceIndex primitive, ResourceIndex other) const {
  return reachable(after_, primitive).contains(other) && reachable(with_, primitive).contains(other);
}

bool Dependencies::may_run_on(ResourceIndex primitive, NodeIndex node) const {
  const auto is_allowed = [&](ResourceIndex resource) {
    const std::pair key(top_of(cluster_, resource), node);
    return !banned_.contains(key) && (cluster_.options.symmetric || enabled_.contains(key));
  };
  return is_allowed(primitive) && std::ranges::all_of(reachable(same_node_, primitive), is_allowed);
}

}  // namespace relevo::takeover
