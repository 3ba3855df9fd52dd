// Changes the disks and timeouts of a cluster in which watchdog fencing is running. All other settings are kept.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::sbd_admin {

/// Fails if watchdog fencing is enabled and uses one of the devices, under any path.
Status check_not_configured(const io::Root& root, const std::vector<std::string>& paths);

/// Adds disks on all nodes. With `initializes`, a disk without an SBD header first gets the timeouts of the others.
Status add_devices(const io::Root& root, const std::vector<std::string>& paths, bool initializes);
/// Removes disks on all nodes. At least one must remain.
Status remove_devices(const io::Root& root, const std::vector<std::string>& paths);

/// Sets `watchdog-device` and the options of set_timeout(). A new watchdog timeout implies a msgwait of twice that
/// time, unless `options` has one. `crashdump-watchdog-timeout` enables crash dumps, or disables them if it is empty.
Status reconfigure(const io::Root& root, std::map<std::string, std::string> options);

}  // namespace relevo::cli::sbd_admin
