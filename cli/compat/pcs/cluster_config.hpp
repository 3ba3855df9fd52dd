// The pcs commands that show and change the membership configuration, or the file that --corosync_conf names.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Runs `cluster config [show]`, `cluster config update` and `cluster config uuid generate`.
Status cluster_config_command(Arguments arguments);
/// Runs `cluster rename NAME`.
Status rename_cluster(const Arguments& arguments);
/// Runs `cluster node rename-corosync OLD NEW`.
Status rename_corosync_node(const Arguments& arguments);

}  // namespace relevo::cli::pcs
