// Runs an order in isolation, and discards everything. docs/internals/trial.md describes the design.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"

namespace relevo::cli::trial {

/// The hidden command that calls supervise().
inline constexpr const char* supervisor_command = "trial-sandbox";

/// Returns the memory that all trials of the node may use together, in bytes.
[[nodiscard]] std::uint64_t spare_memory();
/// Returns whether the cluster or anyone else has started the unit on the host.
[[nodiscard]] bool has_real_start(const std::string& unit);

/// Starts the supervisor in the transient unit of a slot, and waits at most for the time limit.
/// The caller must hold the lock of trials. Its threads must use different slots.
[[nodiscard]] Outcome run_isolated(const Order& order, std::size_t slot);
/// Ends the trials of a caller that was killed, and removes the files of all trials. It needs the same lock.
void discard_trials();

/// The main process of that unit. It stays outside the sandbox, enforces the limits, and stores the outcome.
/// Returns false if it does not run in that unit.
bool supervise();

}  // namespace relevo::cli::trial
