// Finds the fence devices that the fencer skips because of their target role or their location constraints.
#include "resmgr/explain/unusable_devices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::explain {
namespace {

/// A device without a host list may be able to fence any node.
bool is_device_for(const scheduler::ClusterState& cluster, scheduler::ResourceIndex device, scheduler::NodeIndex node) {
  fencer::Parameters parameters;
  for (const auto& [name, value] : scheduler::parameters(cluster, cluster.resources[device].instances[0], node))
    parameters.emplace(name, value);
  const auto named = fencer::named_hosts(parameters);
  return named.empty() || named.contains(to_lower(cluster.nodes[node].name));
}

/// Returns the constraints with a negative score for the device on that node. Any such score can forbid a fence device.
std::vector<std::string> bans_of_device(const scheduler::ClusterState& cluster, scheduler::ResourceIndex device,
                                        scheduler::NodeIndex node) {
  std::vector<std::string> ids;
  for (std::optional at = device; at; at = cluster.resources[*at].parent)
    for (const auto& location : cluster.locations) {
      if (location.resource != *at || std::ranges::count(ids, location.id) != 0) continue;
      for (const auto& [where, score] : location.scores)
        if (where == node && score.value < 0) ids.emplace_back(location.id);
    }
  return ids;
}

}  // namespace

std::vector<std::string> other_nodes(const scheduler::ClusterState& cluster, const std::string& target) {
  std::vector<std::string> names;
  for (const auto& node : cluster.nodes)
    if (node.kind == scheduler::NodeKind::cluster && node.name != target) names.emplace_back(node.name);
  return names;
}

UserMessage unusable_device_of(const scheduler::ClusterState& cluster, const std::string& target) {
  const auto node = scheduler::find_node(cluster, target);
  const auto others = other_nodes(cluster, target);
  if (!node || others.empty()) return {};
  for (const auto index : cluster.resources.indexes()) {
    const auto& device = cluster.resources[index];
    if (!device.is_fence_device() || device.orphan || device.instances.empty() || !is_device_for(cluster, index, *node))
      continue;
    const auto usable = fencer::device_for(cluster, index, {target, false, others});
    if (usable) continue;
    if (usable.error().reason.is(msg::fencing::device_disabled)) return msg::status::device_disabled(device.id);
    if (!usable.error().reason.is(msg::fencing::device_has_no_online_node)) continue;
    const auto bans = bans_of_device(cluster, index, *scheduler::find_node(cluster, others.front()));
    // Without a ban, the cluster has symmetric-cluster=false and no constraint that allows the device.
    return bans.empty() ? msg::status::device_not_placed(device.id, others.front())
                        : msg::status::device_banned(device.id, join(bans, " "));
  }
  return {};
}

}  // namespace relevo::explain
