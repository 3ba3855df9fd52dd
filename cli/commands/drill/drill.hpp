// `relevo drill`, which tests the failover of a resource on the running cluster.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::drill {

/// Runs the command and returns its exit code.
int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::drill
