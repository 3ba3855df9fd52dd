// Finds out what this host offers for fencing.
#pragma once

#include "cli/plans/fencing/hosts.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::fencing {

/// Examines the firmware, the BMC, the watchdog and the disks. It opens no watchdog and no disk.
[[nodiscard]] fencing_plan::Host examine_local_host(const io::Root& root);

}  // namespace relevo::cli::fencing
