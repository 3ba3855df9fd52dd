// Checks that the store of a witness does not depend on the cluster.
#pragma once

#include "cli/admin/witness/requests.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::witness_admin {

/// Fails if the store is on a node, behind a virtual IP, or on a mount that a resource manages. Prints warnings about
/// plain HTTP and about a share that is not mounted at boot. It sends no request to an object store.
Status check_placement(const io::Root& root, const hostd::Strings& nodes, const NodeRequest& store,
                       const cib::Document& document);

/// Returns the server of the store as this node sees it. For a directory, it also describes the mount.
[[nodiscard]] NodeAnswer find_server(const NodeRequest& store);

/// Describes the mount that contains a canonical path. The texts are those of /proc/self/mountinfo and /etc/fstab.
[[nodiscard]] NodeAnswer describe_mount(const std::string& path, std::string_view mount_table, std::string_view fstab);

}  // namespace relevo::cli::witness_admin
