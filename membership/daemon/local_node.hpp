// Which node of the node list this host is, and what the names in it resolve to.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"
#include "membership/daemon/name_cache.hpp"

namespace relevo::membership {

/// What a host knows of itself.
struct HostFacts {
  std::string name;                ///< host name, perhaps with its domain
  std::vector<Address> addresses;  ///< of its interfaces, port 0
};
[[nodiscard]] HostFacts host_facts();

/// One address with port a link, for each node.
using NodeAddresses = std::map<NodeId, std::vector<Address>>;

/// Resolves every ringN_addr; each link gets its port. Errors: a name that does not resolve, named with its node
/// and key (try_again when no name server answers); nodes of one link with addresses of different kinds.
/// A name that does not resolve has the address that `known` has for it, and is told in `remembered`.
Result<NodeAddresses> resolve_nodes(const config::ClusterConfig& config, const NameCache& known = {},
                                    std::vector<std::string>* remembered = nullptr);

/// The entry whose name is the host's, whole or up to the first dot; else the one that has an address of this host.
/// Errors: none, with what was looked for. Source: corosync.conf(5), "nodelist".
Result<NodeId> find_local_node(const config::ClusterConfig& config, const NodeAddresses& addresses,
                               const HostFacts& host);

}  // namespace relevo::membership
