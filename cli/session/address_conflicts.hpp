// Detects conflicts before an IP address is assigned to a resource.
#pragma once

#include <string>

#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/vip/new_address.hpp"

namespace relevo::cli::session {

/// Returns a function that gives the facts of this host. It keeps the subnets that its first call has read.
[[nodiscard]] edit::vip::HostFactsReader local_host_facts();

/// Returns a function that compares an address with the nodes' own addresses and this host's subnets, and then probes
/// the network for it. A test that cannot be performed reports no conflict.
[[nodiscard]] edit::AddressProbe address_checker(const std::string& root);

}  // namespace relevo::cli::session
