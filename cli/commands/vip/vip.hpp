// The command `relevo vip`, for users who need only virtual IPs. Its messages avoid cluster terms where possible.
// It creates an ordinary cluster, so all other commands also work on it.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::vip {

/// Runs `relevo vip` with the arguments that follow `vip`. Returns the exit code.
int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::vip
