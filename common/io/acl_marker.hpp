// Tells the processes that cannot read the CIB whether ACLs are enabled.
#pragma once

#include <string>

#include "common/io/root.hpp"

namespace relevo::io {

/// Returns the path of an empty file that exists while this node's CIB enables ACLs. The resource manager maintains it.
[[nodiscard]] inline std::string acl_marker_path(const Root& root) { return root.state_dir() + "/acl-enabled"; }

}  // namespace relevo::io
