// Reads the state of the resource as the scheduler does.
#include "resmgr/unit_guard/watch/manual_copies.hpp"

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/unit_guard/watch/configured_units.hpp"

namespace relevo::unit_guard {

std::vector<std::string> probes_for_manual_copy(const cib::Document& document, LocalTime now,
                                                const std::string& resource, const std::string& node) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto primitive = scheduler::find_resource(cluster, resource);
  if (!primitive || cluster.resources[*primitive].options.target_role == scheduler::Role::stopped) return {};
  for (const auto instance : cluster.resources[*primitive].instances)
    if (!cluster.instances[instance].active.empty()) return {};
  if (!needs_probe(document, now, resource, node, true)) return {};
  // The administrator may also have mounted the disk or added the address.
  std::vector<std::string> resources;
  for (const auto member : scheduler::primitives_of(cluster, scheduler::top_of(cluster, *primitive)))
    resources.emplace_back(cluster.resources[member].id);
  return resources;
}

}  // namespace relevo::unit_guard
