// Ensures that no pcs command ignores an option. The command table says which options a command reads.
#pragma once

#include "cli/compat/pcs/command_table.hpp"

namespace relevo::cli::pcs {

/// Prints a warning for each harmless option that has no effect on the command.
/// Errors: invalid, for any other option that the command does not support, such as --plan for fencing a node.
Status check_options(const Route& route, const Arguments& arguments);

/// Returns whether the command is known and reads the CIB.
[[nodiscard]] bool reads_cib(const Route& route);

}  // namespace relevo::cli::pcs
