// Runs the isolated starts of several services at once, within the limits of a single one.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::trial {

/// Returns the outcome of each order. Each has its own `time_limit_ms`, which runs from its start.
/// The caller must hold the lock of trials.
///
/// A real start of any of the services cancels all of them. An order that fails or reaches a limit beside others runs
/// again alone, so the overlap never causes a worse result.
[[nodiscard]] std::vector<Outcome> run_overlapping(std::vector<Order> orders);

}  // namespace relevo::cli::trial
