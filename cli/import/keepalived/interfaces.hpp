// Decides which interface each imported address belongs to: interfaces that exist only while keepalived runs are
// replaced, and an address that is on several interfaces is kept apart.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/configuration.hpp"
#include "cli/import/keepalived/services.hpp"

namespace relevo::cli::keepalived {

/// Returns the interface name in a `use_vmac` or `use_ipvlan` line, or an empty string if it has none.
[[nodiscard]] std::string virtual_interface_name(const Statement& line);

/// Replaces each use of a VMAC or IPVLAN interface by its parent interface, and adds a finding for each.
/// keepalived deletes these interfaces when it stops.
void replace_virtual_interfaces(Configuration& configuration);

/// Sets VirtualAddress::zone for each IP address that a node has on more than one interface.
void assign_zones(std::vector<NodeFile>& node_files);

}  // namespace relevo::cli::keepalived
