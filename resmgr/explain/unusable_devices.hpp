// Explains why a node cannot be fenced although it has a fence device.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::explain {

/// Returns why no other node can use a fence device of `target`, with the command that corrects it.
///
/// The device is disabled, or its location constraints exclude all other nodes. Returns an empty message if the node
/// has no such device. Another device may still be able to fence the node.
[[nodiscard]] UserMessage unusable_device_of(const scheduler::ClusterState& cluster, const std::string& target);

/// Returns the names of the cluster nodes other than `target`, whether they are online or not.
[[nodiscard]] std::vector<std::string> other_nodes(const scheduler::ClusterState& cluster, const std::string& target);

}  // namespace relevo::explain
