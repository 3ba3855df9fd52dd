// The command `relevo doctor`.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::doctor {

/// Runs `relevo doctor`, and returns the exit code.
int run(const std::vector<std::string>& args);
/// Runs the hidden command `relevo doctor-node`, with which the helper of relevo-hostd checks this host.
int run_on_node(const std::vector<std::string>& args);

}  // namespace relevo::cli::doctor
