// Finds the ports that the firewall of this host closes to the clients of a service. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "common/base/address.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::doctor {

/// Reads the firewall for a service with these resources and addresses.
[[nodiscard]] relevo::doctor::FirewallFacts read_firewall(const std::vector<relevo::doctor::ResourceCheck>& resources,
                                                          const std::vector<std::string>& addresses,
                                                          Clock::time_point deadline);

/// Reads the firewall for each of the resources that is a unit of a service. Returns the results by resource ID.
[[nodiscard]] std::map<std::string, relevo::doctor::FirewallFacts> read_service_firewalls(
    const cib::Document& document, const std::vector<relevo::doctor::ResourceCheck>& resources,
    Clock::time_point deadline);

/// Returns the instruction that opens the probe port of a virtual IP, or an empty message if the port is not closed.
[[nodiscard]] UserMessage how_to_open_probe_port(const Address& address, std::uint16_t port, const std::string& node,
                                                 Clock::time_point deadline);

}  // namespace relevo::cli::doctor
