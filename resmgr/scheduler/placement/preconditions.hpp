// The rules that apply to an instance regardless of its scores: when it must be left as it is, when it must not run,
// and when it must not start yet.
#pragma once

#include <optional>

#include "resmgr/scheduler/placement/placement.hpp"

namespace relevo::scheduler {

/// Returns the reason why an active instance must be left as it is, if there is one.
[[nodiscard]] std::optional<Outcome> hold_reason(const ClusterState& cluster, const Assignments& assignments,
                                                 InstanceIndex instance);

/// Returns the reason why an instance that is not held gets no node regardless of its scores, if there is one.
[[nodiscard]] std::optional<Outcome> exclusion_reason(const ClusterState& cluster, InstanceIndex instance);

/// Returns the reason why the instance must not start in this plan although it has a node.
[[nodiscard]] StartBlocker start_blocker(const ClusterState& cluster, const Assignments& assignments,
                                         InstanceIndex instance);

}  // namespace relevo::scheduler
