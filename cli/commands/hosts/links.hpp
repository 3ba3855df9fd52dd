// `pcs cluster link add|delete|remove|update`: manages the networks over which the nodes communicate.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Returns the subcommands of `relevo cluster link`.
[[nodiscard]] CommandTable link_commands();

}  // namespace relevo::cli::hosts
