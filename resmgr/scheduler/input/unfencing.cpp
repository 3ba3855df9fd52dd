// Detects the fence devices that provide unfencing, from their meta attributes, their agent type and their probes.
#include "resmgr/scheduler/input/unfencing.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"

namespace relevo::scheduler {
namespace {

bool lists(const Node& node, std::string_view attribute, std::string_view id) {
  const auto ids = value_of(node.attributes, attribute);
  return ids && fmt::format(" {} ", *ids).find(fmt::format(" {} ", id)) != std::string::npos;
}

/// The executor reads the agent's metadata when it probes the device, and reports the result in the exit reason.
bool has_reported_automatic_unfencing(const ClusterState& cluster, ResourceIndex resource) {
  for (const ResourceHistory& history : cluster.histories) {
    if (history.resource != resource) continue;
    for (const EntryIndex entry : history.entries)
      if (cluster.entries[entry].text("exit-reason") == model::automatic_unfencing_reason) return true;
  }
  const auto name = cluster.instances[cluster.resources[resource].instances[0]].history_name;
  return std::any_of(cluster.nodes.begin(), cluster.nodes.end(),
                     [&](const Node& node) { return lists(node, model::erased_unfencing_attribute, name); });
}

}  // namespace

bool provides_unfencing(const ClusterState& cluster, ResourceIndex resource) {
  const Resource& device = cluster.resources[resource];
  if (!device.is_fence_device() || device.instances.empty() || device.orphan) return false;
  for (const Attribute& a : meta_attributes(cluster, resource))
    if (a.name == "provides" && a.value.find("unfencing") != std::string_view::npos) return true;
  // A disabled device cannot unfence, and the attempt would block every resource.
  if (device.options.target_role == Role::stopped) return false;
  return model::unfences_automatically(device.type) || has_reported_automatic_unfencing(cluster, resource);
}

std::vector<ResourceIndex> unfencing_devices(const ClusterState& cluster) {
  std::vector<ResourceIndex> devices;
  if (!cluster.options.fencing) return devices;
  for (const ResourceIndex r : cluster.resources.indexes())
    if (provides_unfencing(cluster, r)) devices.push_back(r);
  return devices;
}

bool is_unfenced(const Node& node) {
  return value_of(node.attributes, model::unfenced_attribute).value_or("0") != "0" && !has_lost_storage(node);
}

bool has_lost_storage(const Node& node) {
  const auto revoked = value_of(node.attributes, model::revoked_unfencing_attribute);
  return revoked && revoked == value_of(node.attributes, model::unfenced_attribute).value_or(*revoked);
}

bool is_passed_over(const ClusterState& cluster, const Node& node) {
  if (!value_of(node.attributes, model::failed_unfencing_attribute) || is_unfenced(node)) return false;
  // Only an unfencing removes the attribute, so it must have no effect once none is needed.
  return !unfencing_devices(cluster).empty() &&
         std::any_of(cluster.nodes.begin(), cluster.nodes.end(),
                     [](const Node& other) { return other.online && is_unfenced(other); });
}

bool awaits_storage_status(const Node& node) {
  return (has_storage_doubt(node, model::storage_doubt::unknown) && !has_lost_storage(node)) ||
         has_storage_doubt(node, model::storage_doubt::contested);
}

bool has_storage_doubt(const Node& node, std::string_view doubt) {
  return value_of(node.attributes, model::storage_doubt_attribute) == doubt;
}

bool defers_device_changes(const Node& node) {
  return awaits_storage_status(node) || has_storage_doubt(node, model::storage_doubt::provisional);
}

bool uses_storage(const ClusterState& cluster, const ResourceHistory& copy) {
  const Resource& resource = cluster.resources[copy.resource];
  return copy.instance && may_run(copy) && !resource.is_fence_device() &&
         resource.options.requires_ >= Requires::fencing;
}

bool is_stale_copy(const ClusterState& cluster, const ResourceHistory& copy) {
  return uses_storage(cluster, copy) && has_lost_storage(cluster.nodes[copy.node]);
}

bool has_unknown_resources(const Node& node) {
  return value_of(node.attributes, model::unknown_resources_attribute).has_value();
}

bool has_erased_history(const Node& node, const Instance& instance) {
  return lists(node, model::erased_history_attribute, instance.history_name);
}

bool may_run_any_resource(const Node& node) {
  return has_unknown_resources(node) || has_lost_storage(node) ||
         value_of(node.attributes, model::erased_history_attribute);
}

bool is_inconclusive(const ResourceHistory& history) {
  return history.role == Role::unknown && !history.entries.empty();
}

bool may_run_unknown_copy(const ClusterState& cluster, NodeIndex node) {
  return may_run_any_resource(cluster.nodes[node]) ||
         std::any_of(cluster.histories.begin(), cluster.histories.end(), [&](const ResourceHistory& history) {
           return history.node == node && is_inconclusive(history) &&
                  !cluster.resources[history.resource].is_fence_device();
         });
}

}  // namespace relevo::scheduler
