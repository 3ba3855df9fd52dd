// `relevo cluster key`: the keys of the running cluster, for people. The daemon decides; nothing secret is shown.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::cluster {

/// Returns the subcommands of `relevo cluster key`.
[[nodiscard]] CommandTable key_commands();

}  // namespace relevo::cli::cluster
