// `relevo migrate`: migrates a running Pacemaker cluster to Relevo, or rolls that migration back.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::migrate {

/// Returns the subcommands of `relevo migrate`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::migrate
