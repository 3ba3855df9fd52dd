// Determines from the rules of a firewall which ports no client can reach. This also works on a standby node, where
// nothing listens. A port counts as open if any client might pass, so a rule that is not understood raises no alarm.
#pragma once

#include "resmgr/doctor/facts.hpp"

namespace relevo::doctor {

/// The first packet of a client.
struct ClientPacket {
  std::string address;    ///< the destination
  std::string interface;  ///< where it arrives
  std::string protocol;   ///< `tcp` or `udp`
};

/// Reads the output of `nft --json list ruleset`, which includes the rules of firewalld. Returns one entry for each
/// input chain, or nothing if the output is malformed.
[[nodiscard]] std::optional<std::vector<ClosedPorts>> closed_by_nftables(std::string_view ruleset,
                                                                         const ClientPacket& packet);
/// Reads the output of `ufw status verbose`.
[[nodiscard]] ClosedPorts closed_by_ufw(std::string_view status, const ClientPacket& packet);

/// Returns the instruction that opens a port, or an empty message if the port is not closed.
[[nodiscard]] UserMessage how_to_open(const std::vector<ClosedPorts>& closed, ListeningPort port,
                                      const std::string& node);

}  // namespace relevo::doctor
