// `relevo metrics` and `relevo health`.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::metrics {

/// Runs `relevo metrics` with the arguments after `metrics`, and returns the exit code.
int run(const std::vector<std::string>& args);
/// Runs `relevo health`. Returns 0 if the check passes, 1 if it fails, and 2 for an unknown resource.
int run_health(const std::vector<std::string>& args);

}  // namespace relevo::cli::metrics
