// Recognizes the virtual IPs that the resource manager handles in batches.
#pragma once

#include "resmgr/executor/operation.hpp"

namespace relevo::executor {

/// Returns whether the operation belongs to an IPaddr2 whose parameters need no process.
[[nodiscard]] bool is_plain_address(const Operation& op);

/// Returns whether the operation belongs to a systemd unit or to the health check of a service.
[[nodiscard]] bool is_unit_or_check(const Operation& op);

/// Returns when the monitor of a batched address, a unit or a check is next due. All monitors with this interval get
/// the same time, so the addresses form one batch, and an idle node wakes once for all of them.
[[nodiscard]] Instant next_batch_time(Instant now, Duration interval);

}  // namespace relevo::executor
