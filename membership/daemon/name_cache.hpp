// Stores the last resolved addresses of the host names in the node list, so that the daemon can start without DNS.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "common/base/address.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::membership {

/// The address of each host name, without a port.
using NameCache = std::map<std::string, Address>;

/// Returns the host names in the node list of `config` with their addresses. Literal IP addresses are omitted.
/// `addresses` has the resolved address of each node and link.
[[nodiscard]] NameCache names_of(const config::ClusterConfig& config,
                                 const std::map<NodeId, std::vector<Address>>& addresses);
/// Returns the content of the cache file, with lines such as `nodo1.example.com 172.31.0.11`.
[[nodiscard]] std::string names_text(const NameCache& names);
/// Parses the cache file. Malformed lines are skipped, because those names can be resolved again.
[[nodiscard]] NameCache parse_names(std::string_view text);
[[nodiscard]] std::string names_path(const std::string& state_dir);

}  // namespace relevo::membership
