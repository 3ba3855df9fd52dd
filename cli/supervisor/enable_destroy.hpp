// The commands that make persistent changes on this node: enabling or disabling the cluster at boot, and destroying it.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::supervisor {

/// Implement `relevo cluster enable`, `disable` and `destroy`. Each returns the exit code.
int enable_main(const std::vector<std::string>& args);
int disable_main(const std::vector<std::string>& args);
int destroy_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::supervisor
