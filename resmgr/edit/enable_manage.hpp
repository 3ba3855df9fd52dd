// Enables, disables, manages and unmanages resources. Every function accepts the IDs of resources and of tags.
// An unknown ID is an error.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

using Names = std::vector<std::string>;

/// Removes target-role from each resource. For a clone or bundle and its direct child, removes it from both.
[[nodiscard]] EditResult enable(const EditContext& context, const Names& resources);
/// Sets target-role=Stopped on each resource.
[[nodiscard]] EditResult disable(const EditContext& context, const Names& resources);
/// Removes is-managed from each resource, its parents and its children. `monitors` also enables the monitors.
[[nodiscard]] EditResult manage(const EditContext& context, const Names& resources, bool monitors = false);
/// Sets is-managed=false on each bundle and all primitives. `monitors` also disables their monitors.
[[nodiscard]] EditResult unmanage(const EditContext& context, const Names& resources, bool monitors = false);

}  // namespace relevo::edit
