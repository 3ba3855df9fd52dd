// The commands `relevo explain` and `relevo simulate`. This module has their options and output, and resmgr/explain
// computes the results. docs/guide/explain.md describes both commands.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::explain {

/// Returns the command `relevo explain`.
[[nodiscard]] Command explain_command();
/// Returns the command `relevo simulate`.
[[nodiscard]] Command simulate_command();

}  // namespace relevo::cli::explain
