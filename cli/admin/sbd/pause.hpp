// Disarms the watchdogs of all nodes for a limited time.
#pragma once

#include <chrono>
#include <functional>

#include "cli/admin/sbd/cluster.hpp"

namespace relevo::cli::sbd_admin {

inline constexpr std::chrono::hours max_pause{24};

/// Fails unless enough nodes are online to agree that the watchdogs are disarmed. An arbiter or a disk does not count.
Status check_can_disarm(const Cluster& cluster);

/// Starts a pause or changes its end, and waits until no member is armed.
Status pause_fencing(const io::Root& root, std::chrono::seconds duration);
/// Ends a pause, and waits until all members are armed again.
Status resume_fencing(const io::Root& root);

/// Runs `action` with the watchdogs disarmed, if watchdog fencing is enabled. A pause that the user has started keeps
/// its end time.
Status with_fencing_paused(const io::Root& root, const std::function<Status()>& action);

}  // namespace relevo::cli::sbd_admin
