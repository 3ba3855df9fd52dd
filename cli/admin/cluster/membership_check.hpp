// Verifies that nodes have joined one cluster. A node whose traffic is blocked starts normally, in a cluster of its
// own.
#pragma once

#include <chrono>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// How long a started node may take to join, unless the user gives --wait=N.
constexpr std::chrono::seconds default_join_limit{30};

/// Checks a report of the membership daemon. Errors: one line for each of `nodes` that is not a member, with the cause.
Status check_members(const nlohmann::json& report, const std::vector<std::string>& nodes);

/// Waits until all `nodes` are members of this host's cluster, or of the first node's if this host is not in theirs.
Status wait_for_members(const io::Root& root, const std::vector<std::string>& nodes, std::chrono::seconds limit);

/// Starts the cluster on `nodes`, and waits until they have joined. `wait` is in seconds; 0 selects the default.
/// Prints any errors, and returns the exit code.
int start_and_verify(const io::Root& root, const std::vector<std::string>& nodes, unsigned wait);

}  // namespace relevo::cli::cluster_admin
