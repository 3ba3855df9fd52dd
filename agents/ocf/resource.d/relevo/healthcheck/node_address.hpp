// Finds the address for a check that ends with `at node`.
#pragma once

#include "agents/lib/ocf.hpp"
#include "common/base/address.hpp"

namespace relevo::agents {

/// Returns the address of this node on the first cluster link. It is read for each attempt, so it follows a change of
/// cluster.conf. If that file has a host name, the call can wait for a name server.
[[nodiscard]] Result<Address> read_node_address(const Call& call);

}  // namespace relevo::agents
