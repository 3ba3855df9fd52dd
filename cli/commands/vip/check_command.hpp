// The command `relevo vip check`.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/edit/vip/checks.hpp"

namespace relevo::cli::vip {

/// Parses the checks that every node runs for the virtual IP `address`. Errors: invalid.
Result<edit::vip::Checks> parse_node_checks(const std::vector<std::string>& texts, const std::string& address);

/// Replaces the checks that `relevo vip` has set for an address. Prints any error, and returns the exit code.
int replace_checks(session::Session& session, const std::string& address, const std::vector<std::string>& texts);

}  // namespace relevo::cli::vip
