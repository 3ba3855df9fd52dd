// Detects whether another host on the local network already uses an IPv4 address.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

/// Broadcasts an ARP probe for `ip`, and waits at most `timeout`. The probe does not change any ARP cache.
///
/// Returns the MAC address of the host that replies. Returns nothing if there is no reply, if the interface does not
/// use ARP, or if `ip` is not IPv4. Fails with `permission` without CAP_NET_RAW. All errors name the interface.
/// Source: RFC 5227, section 2.1.1.
Result<std::optional<std::string>> arp_probe(const Link& link, const Address& ip, std::chrono::milliseconds timeout);

}  // namespace relevo::net
