// Recognizes the virtual IPs that the resource manager handles in batches.
#pragma once

#include "resmgr/executor/operation.hpp"

namespace relevo::executor {

/// Returns whether the operation belongs to an IPaddr2 whose parameters need no process.
[[nodiscard]] bool is_plain_address(const Operation& op);

/// Returns when a batched monitor is next due. All monitors with this interval get the same time, and so form one
/// batch.
[[nodiscard]] Instant next_batch_time(Instant now, Duration interval);

}  // namespace relevo::executor
