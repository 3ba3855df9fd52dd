// Decides which fence devices must unfence a node before the node may run resources.
#pragma once

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Returns whether the resource is a configured fence device that provides unfencing.
///
/// A device provides it if it has the meta attribute `provides=unfencing`, or if its agent's metadata declares the
/// action `on` as automatic. Without unfencing, fence_scsi registers no keys, and its `off` succeeds without effect.
[[nodiscard]] bool provides_unfencing(const ClusterState& cluster, ResourceIndex resource);

}  // namespace relevo::scheduler
