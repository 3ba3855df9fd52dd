// Examines this node for a service. Nothing here changes the node.
#pragma once

#include "cli/service/node_protocol.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::service_command {

/// Runs the takeover checks of `relevo doctor` for the resources that the request would create. Also tests the unit's
/// triggers, the shared disk and the gateway. `wanted` is the parsed form of `request`.
Result<service::NodeReport> check_node(const io::Root& root, const service::Request& request,
                                       const service::Definition& wanted);

/// Lists the listening sockets. With `holds_address`, also waits a few seconds for the unit to accept a connection.
Result<service::NodeReport> inspect_node(const io::Root& root, const service::Request& request,
                                         const service::Definition& wanted, bool holds_address);

}  // namespace relevo::cli::service_command
