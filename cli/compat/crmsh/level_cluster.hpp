// The `cluster` level of crm.
#pragma once

#include <functional>

#include "cli/compat/crmsh/levels.hpp"

namespace relevo::cli::crmsh {

/// Runs `relevo cluster` with these arguments, and returns its exit code.
using ClusterCommand = std::function<int(const Words&)>;

/// Returns the function that runs the commands for other hosts. run() sets it before any command runs.
[[nodiscard]] ClusterCommand& relevo_cluster();

/// Returns the commands of the `cluster` level.
[[nodiscard]] CommandTable cluster_commands();

}  // namespace relevo::cli::crmsh
