// The parameter that tells the Redfish fence agent which machine it controls.
#pragma once

namespace relevo::model {

/// Without `redfish_system_parameter`, this agent controls the last system that the BMC lists.
inline constexpr const char* redfish_agent = "fence_redfish";
/// The URI of one system. The agent also accepts the name with a hyphen.
inline constexpr const char* redfish_system_parameter = "systems_uri";

}  // namespace relevo::model
