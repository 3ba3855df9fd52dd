// The command lines of `relevo secret` and `cibsecret`.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::secret {

/// Runs `relevo secret` with the arguments after `secret`, and returns the exit code.
int run(const std::vector<std::string>& args);
/// Runs `cibsecret`, which takes the value as an argument and has Pacemaker's exit codes.
int run_cibsecret(const std::vector<std::string>& args);

}  // namespace relevo::cli::secret
