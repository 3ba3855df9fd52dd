// Validates the settings of `pcs cluster setup`.
#pragma once

#include "cli/admin/cluster/new_cluster.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hosts {

/// Checks the settings of a file for --corosync_conf by the rules of pcs. Every node must have an address.
Status validate_setup_file(const cluster_admin::NewCluster& cluster);
/// Checks that Relevo knows every option. config::parse_cluster_config() checks the values.
Status validate_setup_option_names(const cluster_admin::NewCluster& cluster);

}  // namespace relevo::cli::hosts
