// Selects the address that the first node of a new cluster uses for cluster traffic.
#pragma once

#include <string>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cluster_admin {

/// Returns this host's own address for a cluster that manages the virtual IP `address`. The order of preference is a
/// cloud's private network, the subnet of `address`, the source of the default route, and any other address.
/// Errors: not_found (the host has no usable address), invalid (`address` is the host's own).
/// For a cluster without a virtual IP, `address` is empty.
Result<std::string> node_address_for(const Address& address);
/// Returns the address that the user has chosen, in its canonical form. Errors: invalid (other nodes cannot reach
/// this host at `text`).
Result<std::string> checked_node_address(const std::string& text);

}  // namespace relevo::cli::cluster_admin
