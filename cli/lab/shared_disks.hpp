// The shared disks of a lab (`relevo lab up --disk N`), and the commands that make them fail.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "cli/lab/topology.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// Creates one loop device for each node and disk. Two background processes serve them and keep them open. The kernel
/// detaches the devices when those processes and the hosts have exited, so a killed lab leaves none behind.
Status create_shared_disks(const Lab& lab);
/// Returns the device numbers of a host's shared disks, in order. Call it outside the host's file system.
Result<std::vector<dev_t>> shared_disk_devices(const Lab& lab, const Host& host);
/// Returns one line for each disk that fails or hangs for a node.
[[nodiscard]] std::vector<std::string> describe_disk_faults(const Lab& lab);

/// The hidden command `relevo lab disk-holder LAB`, which attaches the loop devices and keeps them open.
int disk_holder_main(const std::vector<std::string>& args);

/// Returns the commands `disk-fail`, `disk-hang` and `disk-repair`.
[[nodiscard]] CommandTable disk_commands();

}  // namespace relevo::cli::lab
