// Spaces out repeated attempts to start a resource on a node where its start keeps failing.
//
// With start-failure-is-fatal=false, a failed start is retried on the same node until migration-threshold is reached.
// Without a delay, an agent that fails at once would be called many times per second.
#pragma once

#include <chrono>
#include <cstdint>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Returns the delay after that many failed starts: none after the first, then 1 s, doubling up to one minute.
[[nodiscard]] std::chrono::seconds start_backoff(std::uint64_t failed_starts);

/// Marks each start whose delay has not passed as not runnable, and sets `plan.recheck_at` to the end of the delay.
/// The delay is computed from the fail count in the CIB, so it survives a change of the DC and ends with a cleanup.
void delay_failing_starts(const cib::Document& cib, WallTime now, Plan& plan);

}  // namespace relevo::scheduler
