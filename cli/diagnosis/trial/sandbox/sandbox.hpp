// Runs an order in isolation, and discards everything. docs/internals/trial.md describes the design.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"

namespace relevo::cli::trial {

/// The hidden command that calls supervise().
inline constexpr const char* supervisor_command = "trial-sandbox";

/// Starts the supervisor in a transient unit, and waits at most for the time limit. It sets the memory limit.
/// The caller must hold the lock of trials.
[[nodiscard]] Outcome run_isolated(Order order);

/// The main process of that unit. It stays outside the sandbox, enforces the limits, and stores the outcome.
/// Returns false if it does not run in that unit.
bool supervise();

}  // namespace relevo::cli::trial
