// `relevo cluster stop` and `destroy` without node names.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::cluster {

/// Each runs its command, and returns the exit code.
int stop_main(const std::vector<std::string>& args);
int destroy_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::cluster
