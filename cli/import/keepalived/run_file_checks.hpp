// Converts the scripts and process checks of a service to the checks of `relevo run`, which all nodes share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/commands/simulation.hpp"
#include "cli/import/keepalived/configuration.hpp"

namespace relevo::cli::keepalived {

/// Without a configured user, keepalived runs scripts as this user if it exists, and otherwise as root.
inline constexpr const char* default_script_user = "keepalived_script";

/// One node's definition of a check.
struct NodeCheck {
  const Check* check = nullptr;
  const Configuration* configuration = nullptr;
  std::string node;
  std::string address;  ///< the node's own IP address; may be empty
  ReadScript read_script;
};

/// Converts one check. `by_node` has its definition on each node, and must not be empty.
/// Returns the texts for the file, or nothing if the nodes need different checks. Adds a finding for each difference
/// from keepalived. `has_default_user` states that this host has `default_script_user`.
[[nodiscard]] std::optional<Words> convert_check(const std::vector<NodeCheck>& by_node, const Words& virtual_ips,
                                                 bool has_default_user, Findings& findings);

}  // namespace relevo::cli::keepalived
