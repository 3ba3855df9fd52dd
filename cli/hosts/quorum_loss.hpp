// Predicts whether stopping some nodes would make the remaining nodes lose quorum and stop their resources.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// Returns whether stopping `nodes` would cause that loss. `prefix` is the value of --root.
///
/// Returns false if no node remains, if the cluster has no quorum now, or if no resource needs quorum. Also returns
/// false if the cluster is not running on this host, because the votes are then unknown.
[[nodiscard]] bool stop_costs_quorum(const std::string& prefix, const std::vector<std::string>& nodes);

}  // namespace relevo::cli::hosts
