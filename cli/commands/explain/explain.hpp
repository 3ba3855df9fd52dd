// The commands `relevo explain` and `relevo simulate`. This module has their options and output, and resmgr/explain
// computes the results. docs/guide/explain.md describes both commands.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::explain {

/// Explains the placement of a resource, or why an action is planned. Returns the exit code.
int explain(const std::vector<std::string>& args);
/// Shows the actions and the final placement that simulated events would cause. Returns the exit code.
int simulate(const std::vector<std::string>& args);

}  // namespace relevo::cli::explain
