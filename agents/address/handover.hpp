// Resets the TCP connections of the addresses that go to another node, just before their stops remove them.
#pragma once

#include <vector>

#include "agents/address/settings.hpp"
#include "common/net/host.hpp"

namespace relevo::agents::ipaddr2 {

/// Makes the host refuse all packets for these addresses, and resets their connections. Remove the addresses next.
///
/// It ignores all errors, and takes at most 250 ms for all addresses together.
void begin_handover(net::Host& host, const std::vector<const Settings*>& addresses);

/// Returns whether a handover has begun, and the address has not been removed since. It then receives no packets.
[[nodiscard]] bool is_handover_unfinished(const Settings& settings);

/// Call this when the address has been removed.
void end_handover(const Settings& settings);

}  // namespace relevo::agents::ipaddr2
