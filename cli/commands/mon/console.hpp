// `relevo mon`: an interactive full-screen dashboard for monitoring and operating the cluster.
#pragma once

#include <string>

namespace relevo::cli::mon {

/// Runs the dashboard until the user quits. Prints errors on standard error and returns the exit code.
int run(const std::string& root);

}  // namespace relevo::cli::mon
