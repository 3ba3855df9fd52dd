// Performs requests on a directory of a mounted NFS or SMB share.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/witness/store.hpp"

namespace relevo::witness {

/// Blocks for as long as the mount hangs. Errors: among others, `path` is on a local file system.
[[nodiscard]] Result<Answer> perform_in_directory(const std::string& path, const Request& request);

}  // namespace relevo::witness
