// Names the transient attributes that hold the comparison of a node with the active nodes.
#pragma once

namespace relevo::model {

/// The certificates of a node, and its differences from the active nodes. resmgr/takeover/comparison.hpp has the
/// format.
inline constexpr const char* comparison_attribute = "#takeover-comparison";
/// Set while a certificate on the node has expired or expires soon. Its value is a text for alert agents.
inline constexpr const char* certificate_alert_attribute = "relevo-certificates";

}  // namespace relevo::model
