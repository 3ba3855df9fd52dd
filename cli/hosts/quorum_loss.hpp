// Whether stopping some nodes would end the service on the others, too: without quorum they stop what they run.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// False where no node stays, where the cluster ignores quorum or has none now, and where it does not run on this host,
/// which then knows no votes. `prefix`: as --root gave it.
[[nodiscard]] bool stop_costs_quorum(const std::string& prefix, const std::vector<std::string>& nodes);

}  // namespace relevo::cli::hosts
