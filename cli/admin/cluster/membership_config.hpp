// Shows the configuration file of the membership daemon, for `pcs cluster corosync` and `crm corosync show`.
#pragma once

#include <optional>
#include <string>

#include "cli/session/cib_source.hpp"

namespace relevo::cli::cluster_admin {

/// Prints the local cluster.conf or corosync.conf. Fails with `unsupported` if `node` is not the local node.
Status print_membership_config(const session::CibSource& source, const std::optional<std::string>& node);

}  // namespace relevo::cli::cluster_admin
