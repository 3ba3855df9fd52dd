// A drop-in that lets systemd start a unit only while its data directory is a mount point.
//
// A package can create an empty database below the mount point of a standby node. Unlike the start guard, the drop-in
// therefore stays when the cluster no longer manages the unit. All functions block.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::unit_guard {

/// Returns the paths of the drop-ins that require the directory.
[[nodiscard]] std::vector<std::string> assertion_paths(const std::string& directory);
/// Returns the directory that the drop-in of a unit requires, or an empty string.
[[nodiscard]] std::string asserted_mount(const std::string& target);

/// Writes the drop-ins that are missing or differ. Each element of `units` has the members of one unit, with that unit
/// first. An empty `directory` deletes the drop-ins.
Status assert_mount(const std::vector<std::vector<std::string>>& units, const std::string& directory);

}  // namespace relevo::unit_guard
