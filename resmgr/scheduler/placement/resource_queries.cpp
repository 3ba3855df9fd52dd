// Finds the active instances of a resource and the parts of a bundle.
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {

bool is_running(const ClusterState& cluster, ResourceIndex resource) {
  for (const auto p : primitives_of(cluster, resource))
    for (const auto i : cluster.resources[p].instances)
      if (!cluster.instances[i].active.empty()) return true;
  return false;
}

BundlePrimitives bundle_primitives(const ClusterState& cluster, ResourceIndex bundle) {
  BundlePrimitives parts;
  for (const auto child : cluster.resources[bundle].children) {
    switch (cluster.resources[child].part) {
      case BundlePart::content:
        parts.content = child;
        break;
      case BundlePart::address:
        parts.address = child;
        break;
      case BundlePart::container:
        parts.container = child;
        break;
      case BundlePart::connection:
        parts.connection = child;
        break;
      case BundlePart::none:
        break;
    }
  }
  return parts;
}

}  // namespace relevo::scheduler
