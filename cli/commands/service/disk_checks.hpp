// Examines a shared disk on this node, without mounting it.
#pragma once

#include "cli/plans/service/node_protocol.hpp"

namespace relevo::cli::service_command {

/// Adds to the report whatever would prevent a mount, or would mount the file system outside the cluster's control.
/// Also sets the UUID of the file system.
/// `mounted` is what the service has mounted on this node now, or is empty.
void check_disk(const service::FileSystem& wanted, const service::FileSystem& mounted, service::NodeReport& report);

/// Returns whether the directory itself, which a mount may hide, has a file that is newer than the file `reference`.
[[nodiscard]] bool has_new_files_below_mount(const std::string& directory, const std::string& reference);

}  // namespace relevo::cli::service_command
