// Selects the address that a host uses for cluster traffic when an import creates the cluster.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "common/net/addresses.hpp"

namespace relevo::cli::keepalived {

/// Returns the best of the host's addresses: a source address of the file, then an address on the interface of an
/// instance, then one in the subnet of a virtual IP. It is never a virtual IP, a link-local or a loopback address.
/// `interfaces` has the index of each interface by name.
[[nodiscard]] std::optional<Address> select_node_address(const ImportPlan& plan, const Configuration& configuration,
                                                         const std::vector<net::InterfaceAddress>& addresses,
                                                         const std::map<std::string, int>& interfaces);
/// Returns an error for each node that has a virtual IP as its address in cluster.conf.
[[nodiscard]] Findings check_node_addresses(const ImportPlan& plan);

}  // namespace relevo::cli::keepalived
