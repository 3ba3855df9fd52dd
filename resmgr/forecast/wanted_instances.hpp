// Decides how many instances of each resource the administrator expects, so that planned work raises no alert.
#pragma once

#include <cstddef>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {

/// What the administrator expects of one primitive.
struct WantedInstances {
  std::size_t active = 0, promoted = 0;
  /// The primitive is unmanaged or in maintenance mode, or it is active only on nodes in maintenance mode.
  bool in_maintenance = false;
};

/// Returns one row for each resource. Only the rows of primitives are filled in.
[[nodiscard]] scheduler::Table<scheduler::ResourceIndex, WantedInstances> wanted_instances(
    const scheduler::ClusterState& cluster);

}  // namespace relevo::forecast
