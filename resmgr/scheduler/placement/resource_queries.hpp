// Questions about a resource that several parts of placement ask. The answers depend only on the cluster state.
#pragma once

#include <optional>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Returns true if the resource has target-role=Stopped, or stop-all-resources is set.
[[nodiscard]] inline bool is_disabled(const ClusterState& cluster, ResourceIndex resource) {
  return cluster.options.stop_all || cluster.resources[resource].options.target_role == Role::stopped;
}

/// Returns true if the resource requires quorum, there is none, and no-quorum-policy is not `ignore`.
[[nodiscard]] inline bool lacks_quorum(const ClusterState& cluster, const ResourceOptions& options) {
  return !cluster.quorum && cluster.options.no_quorum != QuorumPolicy::ignore && options.requires_ != Requires::nothing;
}

/// Returns true if any instance in the resource is active now.
[[nodiscard]] bool is_running(const ClusterState& cluster, ResourceIndex resource);

/// The primitives of a bundle by their function. A part that the bundle does not have is empty. See BundlePart.
struct BundlePrimitives {
  std::optional<ResourceIndex> content, address, container, connection;
};

/// Returns the primitives of a bundle.
[[nodiscard]] BundlePrimitives bundle_primitives(const ClusterState& cluster, ResourceIndex bundle);

}  // namespace relevo::scheduler
