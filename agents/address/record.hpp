// The lease record: the file that tells the resource manager which address to renew (common/net/lease.hpp).
#pragma once

#include "agents/address/settings.hpp"
#include "common/net/host.hpp"

namespace relevo::agents::ipaddr2 {

/// Writes the lease record if the settings request a lease, and removes it otherwise.
/// Call it only after the address has been added. A record without its address is reported as a lost address.
Answer record_lease(const Settings& settings, const net::InterfaceAddress& address, const std::string& interface_name);

/// Writes a lease record for an address that this agent did not start, such as one added by Pacemaker or by an
/// administrator. The resource manager then gives the address a lease. An existing record is left unchanged.
void adopt_address(const Settings& settings, const net::InterfaceAddress& address, const std::string& interface_name);
/// Call this before a leased address is removed, so that the routes with the address as their source survive.
void detach_routes(net::Host& host, const Settings& s, const net::InterfaceAddress& address);

}  // namespace relevo::agents::ipaddr2
