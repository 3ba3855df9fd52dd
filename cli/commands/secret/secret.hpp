// The command lines of `relevo secret` and `cibsecret`.
#pragma once

#include <string>
#include <vector>

#include "cli/support/commands.hpp"

namespace relevo::cli::secret {

/// Runs `cibsecret`, which takes the value as an argument and has Pacemaker's exit codes.
int run_cibsecret(const std::vector<std::string>& args);

/// Returns the subcommands of `relevo secret`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::secret
