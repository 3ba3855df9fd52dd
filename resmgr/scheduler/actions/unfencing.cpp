// Detects the fence devices that provide unfencing, from their meta attributes, their agent type and their probes.
#include "resmgr/scheduler/actions/unfencing.hpp"

#include "resmgr/model/fence_agent_traits.hpp"

namespace relevo::scheduler {
namespace {

/// The executor reads the agent's metadata when it probes the device, and reports the result in the exit reason.
bool has_reported_automatic_unfencing(const ClusterState& cluster, ResourceIndex resource) {
  for (const ResourceHistory& history : cluster.histories) {
    if (history.resource != resource) continue;
    for (const EntryIndex entry : history.entries)
      if (cluster.entries[entry].text("exit-reason") == model::automatic_unfencing_reason) return true;
  }
  return false;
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

}  // namespace relevo::scheduler
