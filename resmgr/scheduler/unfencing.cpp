// Detects the fence devices that provide unfencing, from their meta attributes, their agent type and their probes.
#include "resmgr/scheduler/unfencing.hpp"

#include "resmgr/model/fence_agent_traits.hpp"

namespace relevo::scheduler {
namespace {

/// The executor reads the agent's metadata when it probes the device, and reports the result in the exit reason.
bool has_reported_automatic_unfencing(const Facts& facts, ResourceIndex resource) {
  for (const Record& record : facts.records) {
    if (record.resource != resource) continue;
    for (const EventIndex event : record.events)
      if (facts.events[event].text("exit-reason") == model::automatic_unfencing_reason) return true;
  }
  return false;
}

}  // namespace

bool provides_unfencing(const Facts& facts, ResourceIndex resource) {
  const Resource& device = facts.resources[resource];
  if (!device.is_fence_device() || device.instances.empty() || device.orphan) return false;
  for (const Attribute& a : meta_attributes(facts, resource))
    if (a.name == "provides" && a.value.find("unfencing") != std::string_view::npos) return true;
  // A disabled device cannot unfence, and the attempt would block every resource.
  if (device.options.target_role == Role::stopped) return false;
  return model::unfences_automatically(device.type) || has_reported_automatic_unfencing(facts, resource);
}

}  // namespace relevo::scheduler
