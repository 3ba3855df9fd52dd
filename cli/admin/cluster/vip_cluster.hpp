// Cluster setup for `relevo vip` and the keepalived import. The first node creates a one-node cluster, and each
// further node joins with one command.
#pragma once

#include <string>

#include "cli/admin/cluster/node_address.hpp"
#include "cli/session/session.hpp"
#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cluster_admin {

/// Fails if Corosync or Pacemaker runs on this host. The advice allows for a Corosync that another product needs.
Status check_no_corosync();
/// Connects to the local cluster, and replaces the usual connection errors by advice for users of `relevo vip`.
Result<session::Session> open_cluster();
/// Returns the local host name, as `hostname` prints it.
[[nodiscard]] std::string host_name();
/// Returns whether this host has a cluster configuration. A file with only loopback addresses, such as the default
/// from the Corosync package, does not count.
[[nodiscard]] bool has_cluster_config();
/// Returns whether this host has no cluster yet, or an earlier create_cluster() was interrupted.
[[nodiscard]] bool needs_setup();
/// Creates and starts a one-node cluster for the virtual IP `address`, or completes an interrupted attempt.
/// `node_address` replaces the result of node_address_for(). Errors: those of that function and of relevo-hostd.
Status create_cluster(const Address& address, const std::string& node_address = {});
/// Destroys the cluster that create_cluster() created. Used if the first virtual IP cannot be added. Errors are
/// ignored.
void destroy_cluster();
/// Returns a `relevo vip join ...` command to run on another host. Each command can be used once.
Result<std::string> create_join_command();
/// Joins this host to a cluster. `line` is the argument of the join command.
/// Returns the name of the inviting node once this host is a cluster member. After a failure, tries to undo the join.
Result<std::string> join_cluster(const std::string& line);

}  // namespace relevo::cli::cluster_admin
