// Tests whether clients can reach the ports of a service. A connection from the active node itself passes no firewall.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/firewall.hpp"
#include "common/message/message.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::service_command {

/// Connects from this node, which is `node`, to TCP ports of an address that `holder` has. Returns a message for each
/// port that does not answer within 2 s. Returns none if this node is not in the network of the address.
[[nodiscard]] std::vector<UserMessage> unreachable_ports(const std::string& node, const std::string& holder,
                                                         const std::string& address,
                                                         const std::vector<std::uint16_t>& ports);

/// Returns a message for each port that the firewall of this node closes to all clients of one of the addresses. It
/// names the command that opens the port. `resources` are those of the service. The node need not run them.
[[nodiscard]] std::vector<UserMessage> blocked_ports(const std::string& node,
                                                     const std::vector<relevo::doctor::ResourceCheck>& resources,
                                                     const std::vector<std::string>& addresses,
                                                     const std::vector<ListeningPort>& ports);

}  // namespace relevo::cli::service_command
