// Predicts whether stopping some nodes would cost the remaining nodes their quorum, or reset a node.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::cluster_admin {

/// Returns whether stopping `nodes` would cause that loss. No `nodes` means this node. `prefix` is the value of --root.
///
/// Returns false if no node remains, if the cluster has no quorum now, or if no resource needs quorum. Also returns
/// false if the cluster is not running on this host, because the votes are then unknown.
/// A node that is already shutting down does not count as remaining.
[[nodiscard]] bool stop_costs_quorum(const std::string& prefix, std::vector<std::string> nodes = {});

/// Returns whether stopping this node would leave its watchdog armed. That happens if it runs unmanaged resources, and
/// no other node is online to store the withdrawal of its promise.
[[nodiscard]] bool stop_causes_reset(const std::string& prefix);

}  // namespace relevo::cli::cluster_admin
