// Examines this node for a service. Nothing here changes its units.
#pragma once

#include "cli/plans/service/node_protocol.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::service_command {

/// Finds the members of the units, and runs the takeover checks of `relevo doctor` for the resources that the request
/// leads to. Also tests the shared disk and the gateway, and searches for data that does not move.
Result<service::NodeReport> check_node(const io::Root& root, const service::NodeRequest& order);
/// Lists the listening sockets. The node with the addresses also waits a few seconds for a unit to accept a connection.
/// Searches for data again, and records the result for the status.
Result<service::NodeReport> inspect_node(const io::Root& root, const service::NodeRequest& order);
/// Reports the ports of the service that this node's firewall blocks, or that this node cannot reach.
Result<service::NodeReport> connect_from_node(const io::Root& root, const service::NodeRequest& order);

}  // namespace relevo::cli::service_command
