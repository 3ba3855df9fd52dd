// Enables, disables, manages and unmanages resources. Every function accepts the IDs of resources and of tags.
// An unknown ID is an error.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/change.hpp"

namespace relevo::cli::verbs {

using Names = std::vector<std::string>;

/// Removes target-role from each resource. For a clone or bundle and its direct child, removes it from both.
[[nodiscard]] Change enable(const Asked& asked, const Names& resources);
/// Sets target-role=Stopped on each resource.
[[nodiscard]] Change disable(const Asked& asked, const Names& resources);
/// Removes is-managed from each resource, its parents and its children. `monitors` also enables the monitors.
[[nodiscard]] Change manage(const Asked& asked, const Names& resources, bool monitors = false);
/// Sets is-managed=false on all primitives of each resource. `monitors` also disables their monitors.
[[nodiscard]] Change unmanage(const Asked& asked, const Names& resources, bool monitors = false);

}  // namespace relevo::cli::verbs
