// Names the attributes and the agent of a disk that DRBD mirrors between nodes.
#pragma once

namespace relevo::model {

/// The meta attribute of the DRBD resource that `relevo service --mirror` has created. Its value is the local device.
inline constexpr const char* mirror_attribute = "relevo-mirror";
/// The meta attribute of a service's units while their data is copied to a mirror: `NODE DEVICE DIRECTORY`.
inline constexpr const char* conversion_attribute = "relevo-mirror-conversion";
/// The state of a node's DRBD resources. resmgr/takeover/drbd_state.hpp has the format.
inline constexpr const char* mirror_states_attribute = "#mirror-states";
/// Set while a mirror of the node needs attention. Its value is a text for alert agents.
inline constexpr const char* mirror_alert_attribute = "relevo-mirror-problem";
/// The type of the agent that mounts the mirror of a service. Its provider is `relevo`.
inline constexpr const char* mirror_mount_agent = "mirror-mount";
/// The start of the ID of the constraint with which DRBD's handler forbids the promotion of an outdated copy.
inline constexpr const char* drbd_constraint_prefix = "drbd-fence-by-handler-";

}  // namespace relevo::model
