// What a lab is like right now.
#pragma once

#include <string>
#include <vector>

#include "cli/lab/topology.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// The nodes whose kernel has the virtual IP now, in the order of their numbers.
[[nodiscard]] std::vector<std::string> vip_holders(const Lab& lab);

/// Returns the command `relevo lab status`.
[[nodiscard]] Command status_command();

}  // namespace relevo::cli::lab
