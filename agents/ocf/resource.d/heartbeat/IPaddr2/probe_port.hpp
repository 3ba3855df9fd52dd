// The TCP port by which a load balancer finds the node that holds an address (`via=probe:PORT`).
//
// A small detached process answers on it. That process depends on no daemon, and listens only while the host has the
// address.
#pragma once

#include "agents/address/settings.hpp"

namespace relevo::agents::ipaddr2 {

/// Starts the process unless it is running. The port is open when this returns.
Status open_probe_port(const Settings& settings);
/// Kills the process of the resource, if it has one. The port is closed when this returns.
void close_probe_port(const std::string& state_folder, const std::string& resource);

}  // namespace relevo::agents::ipaddr2
