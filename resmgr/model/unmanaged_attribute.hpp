// The transient node attribute that lists the resources which a node keeps running when it is cut off.
#pragma once

#include <string_view>

namespace relevo::model {

/// Lists the active resources that are unmanaged or in maintenance mode on the node. Spaces separate the IDs.
///
/// Each node writes its own list, and only while fencing is disabled. The list stays when the node is lost, because
/// that node does not learn of later changes to the configuration.
inline constexpr std::string_view unmanaged_resources_attribute = "#unmanaged-resources";

}  // namespace relevo::model
