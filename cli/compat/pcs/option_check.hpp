// Ensures that no pcs command ignores an option. The usage lines of the manual say which options a command reads.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Prints a warning for each harmless option that has no effect on the command.
/// Errors: invalid, for any other option that the command does not support.
Status check_options(const Arguments& arguments);

/// Returns whether the manual has this command, and the command reads the CIB.
[[nodiscard]] bool reads_cib(const Arguments& arguments);

}  // namespace relevo::cli::pcs
