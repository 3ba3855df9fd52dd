// `relevo cluster stop` without node names.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::cluster {

/// Runs the command, and returns its exit code.
int stop_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::cluster
