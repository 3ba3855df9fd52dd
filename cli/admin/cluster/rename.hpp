// Changes the cluster name or a node name in the membership configuration, for pcs and crm.
#pragma once

#include <string>

#include "cli/admin/cluster/config_target.hpp"

namespace relevo::cli::cluster_admin {

/// Writes `text`, which has a changed name. A running cluster cannot change names.
/// A stopped cluster cannot distribute the file, so a cluster with several nodes requires `target.force`.
Status write_renamed_config(const ConfigTarget& target, const ParsedConfig& file, const std::string& text);

/// Sets the cluster name. Errors: the name is invalid, the cluster is running, or the cluster has a quorum device.
Status rename_cluster(const ConfigTarget& target, const std::string& name);

}  // namespace relevo::cli::cluster_admin
