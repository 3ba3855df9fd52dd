// Derives the active instances from the scheduler's input.
#include "resmgr/forecast/active_instances.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace relevo::forecast {
namespace {

std::string_view host_name(const scheduler::ClusterState& cluster, const scheduler::Node& node) {
  if (node.kind != scheduler::NodeKind::bundle || !node.container) return node.name;
  const auto& active = cluster.instances[*node.container].active;
  return active.empty() ? node.name : cluster.nodes[cluster.histories[active.front()].node].name;
}

}  // namespace

bool ActiveInstance::is_part_of(std::string_view resource) const {
  const auto matches = [&](const std::string& id) {
    return resource.starts_with(id) && (id == resource || fmt::format("{}:{}", id, number) == resource);
  };
  return name == resource || matches(primitive) || std::ranges::any_of(parents, matches);
}

ActiveInstances active_instances(const scheduler::ClusterState& cluster, std::string_view resource) {
  ActiveInstances all;
  for (const auto index : cluster.instances.indexes()) {
    const auto& instance = cluster.instances[index];
    const auto& primitive = cluster.resources[instance.resource];
    for (const auto record : instance.active) {
      const auto& history = cluster.histories[record];
      const auto& node = cluster.nodes[history.node];
      ActiveInstance active;
      active.primitive = primitive.id;
      active.name = instance.name;
      active.number = static_cast<int>(instance.number);
      for (auto parent = primitive.parent; parent; parent = cluster.resources[*parent].parent)
        active.parents.emplace_back(cluster.resources[*parent].id);
      if (!resource.empty() && !active.is_part_of(resource)) break;
      active.node = node.name;
      active.host = host_name(cluster, node);
      active.has_promoted_role = history.role == scheduler::Role::promoted;
      active.is_serving = node.online && scheduler::is_active(history.role) && !history.failed();
      active.is_running = active.is_serving && !node.unclean && history.pending != scheduler::AgentTask::stop;
      active.is_promoted = active.is_running && active.has_promoted_role;
      active.is_managed = scheduler::is_managed(cluster, index);
      active.is_disabled = primitive.options.target_role == scheduler::Role::stopped;
      active.is_auxiliary = primitive.orphan || primitive.part == scheduler::BundlePart::connection;
      all.push_back(std::move(active));
    }
  }
  return all;
}

}  // namespace relevo::forecast
