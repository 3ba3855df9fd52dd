// Lists the systems of a Redfish BMC, which fence_redfish cannot do.
#pragma once

#include <string>
#include <vector>

#include "common/io/child.hpp"

namespace relevo::cli::doctor {

/// Returns the URIs of the systems, or an empty list if the BMC does not name them.
/// `call` is any call of fence_redfish for that BMC. The agent itself is not run.
[[nodiscard]] std::vector<std::string> read_redfish_systems(io::ChildSpec call);

}  // namespace relevo::cli::doctor
