// The commands of `relevo quorum witness`.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::quorum {

/// Returns the subcommands.
[[nodiscard]] CommandTable witness_commands();
/// Runs `status`, which `quorum device status` also does in a cluster with a witness.
int witness_status(const Arguments& args);
/// Runs `remove`, which `quorum device remove` also does in a running cluster with a witness.
int witness_remove(const Arguments& args);

}  // namespace relevo::cli::quorum
