// Tests whether a TCP service accepts a connection.
#pragma once

#include <chrono>
#include <functional>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::net {

/// The time at which a probe fails.
using ProbeDeadline = std::chrono::steady_clock::time_point;
/// Tests a protocol on a connected, non-blocking socket.
using ProbeExchange = std::function<Status(int socket, ProbeDeadline deadline)>;

/// Connects to the address and its port, and then calls `exchange` if it is set. Blocks for at most `limit`.
Status probe_tcp(const Address& target, Duration limit, const ProbeExchange& exchange = {});
/// Waits for one of the events of poll(2). Returns false at the deadline.
[[nodiscard]] bool is_ready_by(int socket, short events, ProbeDeadline deadline);

/// Returns a non-blocking TCP socket that is bound to all IPv4 and IPv6 addresses, or -1 with errno set.
[[nodiscard]] int bind_to_all_addresses(std::uint16_t port);

}  // namespace relevo::net
