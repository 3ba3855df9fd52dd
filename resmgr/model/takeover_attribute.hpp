// Names the transient attribute in which a node publishes the results of its takeover checks.
#pragma once

namespace relevo::model {

/// The value of this attribute contains hashes of resource parameters.
inline constexpr const char* takeover_attribute = "#takeover-checks";

}  // namespace relevo::model
