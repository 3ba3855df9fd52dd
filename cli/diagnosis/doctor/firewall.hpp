// Finds the ports that the firewall of this host closes to the clients of a service. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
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

}  // namespace relevo::cli::doctor
