// The small supervisor for hosts without systemd: starts both daemons, restarts what dies or hangs, stops them in
// order. When it dies itself, a stand-in takes over what runs.
#pragma once

#include <chrono>

#include "cli/supervisor/running.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::supervisor {

/// How long to wait before a daemon that died is started again: 50 ms, doubled with each quick death in a row, 5 s at
/// most. A daemon that had run longer than `quick_death` begins anew at 50 ms.
[[nodiscard]] std::chrono::milliseconds restart_delay(std::uint32_t quick_deaths);
constexpr std::chrono::milliseconds quick_death{2000};

/// A daemon that gives no sign of life for so long hangs. The first time `longest_silence`, twice as much after each
/// kill in a row: who is only slow must not be killed for ever. A run of `calm` without a hang begins anew.
[[nodiscard]] std::chrono::seconds patience(std::uint32_t hangs);
constexpr std::chrono::seconds longest_silence{3};
constexpr std::chrono::minutes calm{10};

/// The maximum time for the resource manager to stop its resources and exit. It exceeds `shutdown-escalation` (20 min).
/// The supervisor detects a hung resource manager much earlier.
constexpr std::chrono::minutes resmgr_stop_limit{30};
constexpr std::chrono::seconds membership_stop_limit{10};
/// The maximum startup time of a resource manager that is started only to stop the resources of the previous one.
constexpr std::chrono::seconds start_limit{20};

/// Returns the hidden command `relevo cluster supervise`, which runs the supervisor in the foreground.
[[nodiscard]] Command supervise_command();

}  // namespace relevo::cli::supervisor
