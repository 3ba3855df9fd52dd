// crm_simulate: shows how the cluster responds to a given state, and the status that results.
// It never changes the cluster, and writes only the files that its options name.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::crm_simulate {

/// Runs crm_simulate and returns the exit code: 0 for success, 64 for a usage error, 65 for invalid data,
/// 66 if the input cannot be read, and 73 if the output cannot be written.
int crm_simulate(const std::vector<std::string>& args);

}  // namespace relevo::cli::crm_simulate
