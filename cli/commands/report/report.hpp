// The command `relevo report`.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::report_command {

/// Runs `relevo report`, and returns the exit code.
int run(const std::vector<std::string>& args);
/// Runs the hidden command `relevo report-node`, with which the helper of relevo-hostd collects this host's data.
int run_on_node(const std::vector<std::string>& args);

}  // namespace relevo::cli::report_command
