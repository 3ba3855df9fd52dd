// Archives the files that are needed to restore this node's Corosync and Pacemaker configuration.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::migrate {

/// Writes a bzip2-compressed tar archive that preserves paths, owners and permissions. Errors: exists, because `file`
/// is never overwritten; not_found, if there is nothing to archive.
Status back_up(const std::string& file);

}  // namespace relevo::cli::migrate
