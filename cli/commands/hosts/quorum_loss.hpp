// Predicts whether stopping some nodes would make the remaining nodes lose quorum and stop their resources.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"

namespace relevo::cli::hosts {

/// Returns whether stopping `nodes` would cause that loss. `prefix` is the value of --root.
///
/// Returns false if no node remains, if the cluster has no quorum now, or if no resource needs quorum. Also returns
/// false if the cluster is not running on this host, because the votes are then unknown.
[[nodiscard]] bool stop_costs_quorum(const std::string& prefix, const std::vector<std::string>& nodes);

/// Checks that the cluster can still change its configuration after `node` has stopped. That requires quorum, whatever
/// `no-quorum-policy` is. `report` is the status report of the membership daemon.
///
/// Passes if the vote count alone does not decide: with `allow_downscale`, and in a tie with `auto_tie_breaker`.
/// Errors: no_quorum.
Status check_quorum_for_removal(const nlohmann::json& report, const std::string& node);

}  // namespace relevo::cli::hosts
