// The commands `relevo apply` and `relevo export`. resmgr/manifest converts between the file and the CIB.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::apply_commands {

/// Returns the command `relevo apply`.
[[nodiscard]] Command apply_command();
/// Returns the command `relevo export`.
[[nodiscard]] Command export_command();

}  // namespace relevo::cli::apply_commands
