// `relevo token` and `relevo api`: the commands for users of the HTTP API.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::api_commands {

/// Returns the subcommands of `relevo token`.
[[nodiscard]] CommandTable token_commands();
/// Returns the subcommands of `relevo api`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::api_commands
