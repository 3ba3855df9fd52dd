// Determines whether a host activates storage at boot, outside the cluster's control.
#pragma once

#include <optional>
#include <string>

#include "resmgr/doctor/host_view.hpp"

namespace relevo::doctor {

/// Returns the number of the first line of /etc/fstab that mounts `device`, or mounts anything on `directory`, without
/// a command. `device` has the syntax of the Filesystem agent, and may be empty. Source: fstab(5).
[[nodiscard]] std::optional<std::size_t> find_automatic_mount(const HostView& host, const std::string& device,
                                                              const std::string& directory);

/// Returns whether LVM activates the logical volume at boot. If `volume` is empty, any volume of the group counts.
/// Returns false if this host does not see the group. Source: lvmautoactivation(7).
[[nodiscard]] bool is_activated_at_boot(const HostView& host, const std::string& group, const std::string& volume);

}  // namespace relevo::doctor
