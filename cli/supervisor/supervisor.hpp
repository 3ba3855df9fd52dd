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

/// Longest wait for the resource manager to hand its resources over: each has its own time to stop, and
/// shutdown-escalation (20 min) ends the patience of the manager itself. A manager that hangs is noticed long before.
constexpr std::chrono::minutes resmgr_stop_limit{30};
constexpr std::chrono::seconds membership_stop_limit{10};
/// And for one that is started to end what its predecessor left: until it is up.
constexpr std::chrono::seconds start_limit{20};

/// Returns the hidden command `relevo cluster supervise`, which runs in the foreground until it is told to stop.
[[nodiscard]] Command supervise_command();

}  // namespace relevo::cli::supervisor
