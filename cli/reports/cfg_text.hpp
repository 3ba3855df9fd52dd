// Formats the status report of the membership daemon as corosync-cfgtool does. Performs no I/O.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::reports {

/// Returns each link of this node and the state of the other nodes on it. `only` selects a link by number or address.
/// With `brief`, each node is one character: n for this node, 3 for connected, and 1 for disconnected.
/// Errors: not_found (no such link); invalid (a malformed report), which also applies to the functions below.
Result<std::string> cfg_links(const nlohmann::json& report, bool brief, const std::string& only);
/// Returns each reachable node with its links.
Result<std::string> cfg_nodes(const nlohmann::json& report);
/// Returns the addresses of a node on one line. Errors: not_found (no such node).
Result<std::string> cfg_addresses(const nlohmann::json& report, std::uint32_t node);

}  // namespace relevo::cli::reports
