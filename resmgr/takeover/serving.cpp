// Takes the bans from the scheduler's base scores, and the defects from the published checks.
#include "resmgr/takeover/serving.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

#include "resmgr/scheduler/scores/base_scores.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::takeover {
namespace {

using scheduler::ClusterState;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;

/// Returns the enabled primitives whose place matters to clients.
std::vector<ResourceIndex> enabled_services(const ClusterState& cluster) {
  std::vector<ResourceIndex> single, everywhere;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!is_service(resource) || resource.options.target_role == scheduler::Role::stopped) continue;
    (enclosing_clone(cluster, index) && !resource.has_roles() ? everywhere : single).push_back(index);
  }
  return single.empty() ? everywhere : single;
}

/// Returns whether the primitive is active on the node, in the promoted role if it has roles.
bool is_serving_on(const ClusterState& cluster, ResourceIndex primitive, NodeIndex node) {
  const auto& resource = cluster.resources[primitive];
  return std::ranges::any_of(resource.histories, [&](const auto index) {
    const auto& history = cluster.histories[index];
    return history.node == node && (resource.has_roles() ? history.may_be_promoted() : is_active(history.role));
  });
}

bool is_unmanaged(const ClusterState& cluster, ResourceIndex primitive) {
  return std::ranges::any_of(cluster.resources[primitive].instances,
                             [&](const auto instance) { return !is_managed(cluster, instance); });
}

bool is_banned_from(const ClusterState& cluster, const scheduler::BaseScores& base, ResourceIndex primitive,
                    NodeIndex node) {
  const auto bans = [&](const scheduler::NodeScores& scores) {
    return !scores.empty() && scores[node.value].score().is_minus_infinity();
  };
  for (std::optional at = primitive; at; at = cluster.resources[*at].parent)
    if (bans(base.scores[*at]) || bans(base.promotion[*at])) return true;
  return false;
}

bool is_blocked_on(const ClusterState& cluster, const PublishedChecks& checks, ResourceIndex primitive,
                   NodeIndex node) {
  std::optional<NodeIndex> source;
  for (const auto index : cluster.resources[primitive].histories)
    if (const auto& history = cluster.histories[index]; is_active(history.role) && history.node != node)
      source = history.node;
  return checks.judge(primitive, source, node).verdict == Verdict::blocked;
}

/// An address alone is of no use if the unit behind it cannot start. Only the services that no other one needs count.
bool could_start_any(const ClusterState& cluster, const std::vector<ResourceIndex>& services, NodeIndex node) {
  const auto base = scheduler::compute_base_scores(cluster);
  const PublishedChecks checks(cluster);
  Dependencies::Resources failing;
  for (const auto index : cluster.resources.indexes())
    if (is_service(cluster.resources[index]) &&
        (is_banned_from(cluster, base, index, node) || is_blocked_on(cluster, checks, index, node)))
      failing.insert(index);
  if (failing.empty()) return true;
  const Dependencies dependencies(cluster);
  Dependencies::Resources needed;
  std::vector<ResourceIndex> startable;
  // The last member of a group needs all the others, so this order visits a large group only once.
  for (const auto service : services | std::views::reverse) {
    if (needed.contains(service)) continue;
    auto prerequisites = dependencies.prerequisites(service);
    prerequisites.erase(service);
    const auto fails = [&](ResourceIndex one) { return failing.contains(one); };
    if (!fails(service) && std::ranges::none_of(prerequisites, fails)) startable.push_back(service);
    needed.merge(prerequisites);
  }
  return std::ranges::any_of(startable, [&](ResourceIndex service) { return !needed.contains(service); });
}

}  // namespace

bool can_serve(const ClusterState& cluster, NodeIndex node) {
  const auto& state = cluster.nodes[node];
  const bool is_draining = state.standby || state.shutdown;
  const auto services = enabled_services(cluster);
  // A node that is still stopping a service for its standby will not serve either.
  if (std::ranges::any_of(services, [&](ResourceIndex service) {
        return is_serving_on(cluster, service, node) && (!is_draining || is_unmanaged(cluster, service));
      }))
    return true;
  if (is_draining || state.maintenance) return false;
  return services.empty() || could_start_any(cluster, services, node);
}

}  // namespace relevo::takeover
