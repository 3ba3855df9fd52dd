// Tells whether this host is still connected to any of several networks.
#pragma once

#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

/// Returns whether any of the local addresses is on an interface that has a carrier. The call may block.
Result<bool> has_carrier(const std::vector<Address>& local);

}  // namespace relevo::net
