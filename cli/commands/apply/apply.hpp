// The commands `relevo apply` and `relevo export`. resmgr/manifest converts between the file and the CIB.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::apply_commands {

/// Runs `relevo apply`, and returns its exit code.
int run_apply(const std::vector<std::string>& args);
/// Runs `relevo export`, and returns its exit code.
int run_export(const std::vector<std::string>& args);

}  // namespace relevo::cli::apply_commands
