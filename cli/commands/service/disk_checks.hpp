// Examines a shared disk on this node, without mounting it.
#pragma once

#include "cli/plans/service/node_protocol.hpp"

namespace relevo::cli::service_command {

/// Adds to the report whatever would prevent a mount, or would mount the file system outside the cluster's control.
/// Also sets the UUID of the file system.
/// `mounted` is what the service has mounted on this node now, or is empty.
void check_disk(const service::FileSystem& wanted, const service::FileSystem& mounted, service::NodeReport& report);

}  // namespace relevo::cli::service_command
