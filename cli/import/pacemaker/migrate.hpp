// `relevo migrate`: migrates a running Pacemaker cluster to Relevo, or rolls that migration back.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::migrate {

/// Runs the command with the arguments after `migrate`, and returns the exit code.
int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::migrate
