// Resets the TCP connections of local addresses.
#pragma once

#include <chrono>
#include <set>

#include "common/base/address.hpp"

namespace relevo::net {

/// Aborts the TCP connections whose local address is one of `ips`, so that each peer gets a reset. Listeners stay.
///
/// It returns at `deadline` at the latest, and ignores all errors. Some or all connections may therefore remain.
void reset_connections(std::set<Address> ips, std::chrono::steady_clock::time_point deadline);

}  // namespace relevo::net
