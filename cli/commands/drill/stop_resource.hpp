// Causes the fault of `relevo drill --kind fail`.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::drill {

/// Stops a primitive of any agent class on this node, without notifying the cluster. `root` is the value of --root.
Status stop_resource(const std::string& primitive, const std::string& root);

}  // namespace relevo::cli::drill
