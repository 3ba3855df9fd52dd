// Decides whether the delays of a two-node cluster select the winner of a fence race.
#pragma once

#include <string>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::doctor {

/// Returns whether the cluster has two nodes, and no delay or priority makes one of them fence the other first.
/// The caller must consider quorum: with an arbiter or a tie-breaker, only one node fences.
[[nodiscard]] bool can_fence_each_other(const cib::Document& document, const scheduler::ClusterState& cluster);

/// Returns the node that runs the most resources apart from fence devices, which should win a fence race.
/// Among equals, it is the first in the configuration.
[[nodiscard]] std::string busiest_node(const cib::Document& document, WallTime now);

}  // namespace relevo::doctor
