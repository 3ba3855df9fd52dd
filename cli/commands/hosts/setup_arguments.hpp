// Parses the arguments of `pcs cluster setup`.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/cluster/new_cluster.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hosts {

/// Parses the arguments that are not command-line options. Errors: invalid, with the offending argument.
Result<cluster_admin::NewCluster> read_setup(const std::vector<std::string>& words);

}  // namespace relevo::cli::hosts
