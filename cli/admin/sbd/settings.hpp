// Converts the arguments `watchdog=`, `device=` and `SBD_NAME=` to the variables of each node. It performs no I/O.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/sbd/node_report.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::cli::sbd_admin {

/// Accepts a full node name, or a short name that only one node has.
Result<std::string> find_node_name(const std::string& name, std::vector<std::string> nodes);

/// Returns the variables for watchdog-only fencing with the timeout that suits the cluster's timers.
[[nodiscard]] sbd::Variables default_variables(const config::ClusterConfig& config);

/// Parses `watchdog=PATH[@NODE]`, `device=PATH[@NODE]` and `SBD_NAME=VALUE`. A path with a node replaces the paths
/// without one. Each node gets the `defaults` for everything else.
Result<NodeChanges> parse_settings(const std::vector<std::string>& words, const std::vector<std::string>& nodes,
                                   const sbd::Variables& defaults);

/// Returns the same variables for each node.
[[nodiscard]] NodeChanges for_nodes(const std::vector<std::string>& nodes, const sbd::Variables& variables = {});

}  // namespace relevo::cli::sbd_admin
