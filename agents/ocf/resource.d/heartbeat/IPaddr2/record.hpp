// The note about the address for whoever renews its lease (common/net/lease.hpp).
#pragma once

#include "agents/ocf/resource.d/heartbeat/IPaddr2/settings.hpp"
#include "common/net/addresses.hpp"

namespace relevo::agents::ipaddr2 {

/// Written where a lease is asked for, else removed. Only after the address is there: a record without one looks like a
/// loss.
Answer record_lease(const Settings& settings, const net::InterfaceAddress& address, const std::string& interface_name);

/// For an address that was found and not started here (Pacemaker had it, or somebody added it by hand): whoever renews
/// leases makes it one. A record that is there already stays.
void adopt(const Settings& settings, const net::InterfaceAddress& address, const std::string& interface_name);
/// Call this before a leased address is removed, so that the routes with the address as their source survive.
void detach_routes(const Settings& s, const net::InterfaceAddress& address);

}  // namespace relevo::agents::ipaddr2
