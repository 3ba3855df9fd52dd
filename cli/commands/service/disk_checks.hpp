// Examines a shared disk on this node, without mounting it.
#pragma once

#include "cli/plans/service/node_protocol.hpp"

namespace relevo::cli::service_command {

/// Adds to the report whatever would prevent a mount, or would mount the file system outside the cluster's control.
/// Also sets the UUID of the file system.
/// `mounted` is what the service has mounted on this node now, or is empty.
void check_disk(const service::FileSystem& wanted, const service::FileSystem& mounted, service::NodeReport& report);

/// Returns whether the directory has entries of its own, which a mount may hide.
[[nodiscard]] bool has_files_below_mount(const std::string& directory);

}  // namespace relevo::cli::service_command
