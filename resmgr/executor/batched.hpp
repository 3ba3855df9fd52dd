// Recognizes the virtual IPs that the resource manager handles in batches.
#pragma once

#include "resmgr/executor/operation.hpp"

namespace relevo::executor {

/// Returns whether the operation belongs to an IPaddr2 whose parameters need no process.
[[nodiscard]] bool is_plain_address(const Operation& op);

}  // namespace relevo::executor
