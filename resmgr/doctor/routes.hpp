// Decides which routes of the active node a standby node lacks.
//
// A missing route is a warning, so anything in doubt does not count. Nodes may be in different subnets, and a service
// may create interfaces and routes when it starts.
#pragma once

#include <set>
#include <string>

#include "resmgr/doctor/inventory.hpp"

namespace relevo::doctor {

/// What the cluster itself adds to the network of the active node.
struct ManagedNetwork {
  std::set<std::string> addresses{};     ///< the virtual IPs
  std::set<std::string> destinations{};  ///< of the resources of the agent Route, as they are configured
};

/// Returns the destination of a route as `ADDRESS/PREFIX`.
[[nodiscard]] std::string destination_text(const RouteFacts& route);
/// Returns the destinations of the routes that `standby` lacks.
[[nodiscard]] std::set<std::string> missing_routes(const HostInventory& standby, const HostInventory& active,
                                                   const ManagedNetwork& managed);

}  // namespace relevo::doctor
