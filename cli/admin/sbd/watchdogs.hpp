// Lists, checks and tests the watchdog devices of this host. All paths are below the given root.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "common/watchdog/io/device.hpp"

namespace relevo::cli::sbd_admin {

/// Returns whether this process administers the whole machine, and not a container or another root.
[[nodiscard]] bool owns_kernel(const io::Root& root);

/// Returns the device paths that /sys/class/watchdog lists. It opens no device.
[[nodiscard]] std::vector<std::string> list_watchdogs(const io::Root& root);

/// Describes a watchdog without opening it. In a container or below another root, it refuses a kernel device, because
/// that device would reset the whole machine. Errors: not_found, invalid.
Result<watchdog::DeviceInfo> describe_watchdog(const io::Root& root, const std::string& path);

/// Returns whether two paths lead to one watchdog. /dev/watchdog is another name of /dev/watchdog0.
[[nodiscard]] bool is_same_watchdog(const io::Root& root, const std::string& first, const std::string& second);

/// Fails, with the name of the process, if another program has opened the watchdog. It does not open the device.
Status check_watchdog_free(const io::Root& root, const std::string& path);

/// Briefly starts a watchdog, and returns the timeout that its driver grants. It returns nothing, and does not open the
/// device, unless sysfs confirms that the watchdog can be stopped again.
Result<std::optional<watchdog::Granted>> probe_watchdog(const io::Root& root, const std::string& path,
                                                        std::chrono::seconds wanted);

/// Starts a watchdog and lets it reset this host. It returns only if the host was not reset.
[[nodiscard]] Error let_watchdog_expire(const io::Root& root, const std::string& path);

/// Loads the softdog kernel module. It fails in a container or below another root.
Status load_softdog(const io::Root& root);

}  // namespace relevo::cli::sbd_admin
