// Detects whether another host on the local network already uses an IPv6 address.
#pragma once

#include <chrono>

#include "common/base/address.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

/// Sends a neighbor solicitation for `ip`, and returns whether an advertisement arrives within `timeout`.
///
/// A firewall may drop echo requests, but IPv6 does not work without these messages. The result is false if the
/// solicitation cannot be sent. This host must not have the address itself.
[[nodiscard]] bool neighbor_answers(const Link& link, const Address& ip, std::chrono::milliseconds timeout);

}  // namespace relevo::net
