// Predicts whether stopping some nodes would cost quorum, reset a node, or leave resources running.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::cluster_admin {

/// Returns whether stopping `nodes` would cause that loss. No `nodes` means this node. `prefix` is the value of --root.
///
/// Returns false if no node remains, if the cluster has no quorum now, or if no resource needs quorum. Also returns
/// false if the cluster is not running on this host, because the votes are then unknown.
/// A node that is already shutting down does not count as remaining.
[[nodiscard]] bool stop_costs_quorum(const std::string& prefix, std::vector<std::string> nodes = {});

/// Returns whether stopping this node would leave its watchdog armed. That happens if it runs unmanaged resources, and
/// its promise cannot be withdrawn: no other node is online to store that, or the membership daemon is too old.
[[nodiscard]] bool stop_causes_reset(const std::string& prefix);

/// Fails if one of `nodes` has the only current copy of a service's mirror. No `nodes` means this node.
Status check_mirrors_can_stop(const std::string& prefix, std::vector<std::string> nodes = {});

/// Warns about each of `nodes` that would leave unmanaged resources running, and would be fenced when they are managed
/// again. Also warns about each virtual IP that would get no traffic on its next node. No `nodes` means this node.
void warn_about_stop(const std::string& prefix, std::vector<std::string> nodes = {});

/// Returns the resources that would be active on `node` after a clean stop, because the cluster does not manage them.
/// For a node that has stopped, these are the resources that it has left running. Empty if the cluster is not running.
[[nodiscard]] std::vector<std::string> resources_left_on(const std::string& prefix, const std::string& node);

}  // namespace relevo::cli::cluster_admin
