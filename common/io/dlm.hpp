// Reads the state of the kernel's distributed lock manager (DLM).
#pragma once

#include <string>
#include <vector>

namespace relevo::io {

/// Returns the sorted names of the lockspaces on this host. Each mounted GFS2 or OCFS2 file system has one, and so does
/// each started shared volume group. A lockspace outlives a dlm_controld that has died.
[[nodiscard]] std::vector<std::string> dlm_lockspaces();

}  // namespace relevo::io
