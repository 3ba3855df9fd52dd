// The devices of a lab host. A host must not reach the machine's watchdog, because arming it would reset the machine.
#pragma once

#include <sys/types.h>

#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::lab {

/// Replaces /dev with a private copy that has no watchdog devices. Call it inside the host.
Status mount_private_devices();
/// Replaces /sys/class/watchdog and /sys/class/dmi/id with empty, writable directories.
/// Call it inside the host, after /sys is mounted.
Status mount_private_device_classes();
/// Creates /dev/lab-disk1, /dev/lab-disk2, and so on. Call it inside the host.
Status create_disk_nodes(const std::vector<dev_t>& devices);
/// Prevents the programs that this process starts from loading kernel modules, such as softdog.
Status forbid_module_loading();

}  // namespace relevo::cli::lab
