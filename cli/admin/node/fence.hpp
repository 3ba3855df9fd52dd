// Fences a node at the request of an administrator, for stonith_admin and `crm node fence`.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::node_admin {

/// Sends a fencing request to the cluster and waits for the result. `root` is the value of --root.
/// Errors: unsupported, if CIB_file selects a file; not_connected; the reason why fencing failed.
Status fence_node(resmgr::FenceOrder request, const std::string& root);

}  // namespace relevo::cli::node_admin
