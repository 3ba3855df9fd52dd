// Boots a real systemd as the init process of a lab host (`relevo lab up --systemd`).
#pragma once

#include "cli/lab/topology.hpp"

namespace relevo::cli::lab {

/// Returns whether the host boots systemd. Only cluster nodes do.
[[nodiscard]] bool boots_systemd(const Lab& lab, const Host& host);

/// Moves the calling process into the host's own cgroup and a new cgroup namespace. Call it inside the host, before the
/// host's file systems are mounted.
Status enter_cgroup(const Lab& lab, const Host& host);
/// Sets up /dev, the cgroup mount and the units. Call it inside the host, after its file systems are mounted.
Status prepare_boot(const Host& host);
/// Replaces the calling process with systemd.
[[noreturn]] void boot();

/// Waits until the host's units have started, and fails with `timeout` after 60 s. Call it outside the host.
Status wait_for_boot(const Lab& lab, const Host& host);
/// Removes the cgroups of a lab. Call it outside the hosts, after they have stopped.
void remove_cgroups(const std::string& lab);

}  // namespace relevo::cli::lab
