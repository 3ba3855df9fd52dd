// Predicts whether removing a node would leave the cluster without quorum.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"

namespace relevo::cli::hosts {

/// Checks that the cluster can still change its configuration after `node` has stopped. That requires quorum, whatever
/// `no-quorum-policy` is. `report` is the status report of the membership daemon.
///
/// Passes if the vote count alone does not decide: with `allow_downscale`, and in a tie with `auto_tie_breaker`.
/// Errors: no_quorum.
Status check_quorum_for_removal(const nlohmann::json& report, const std::string& node);

}  // namespace relevo::cli::hosts
