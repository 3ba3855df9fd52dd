// Enables, disables, manages and unmanages resources, for `pcs resource` and `crm resource`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/admin/cib/edit_options.hpp"

namespace relevo::cli::resource_admin {

/// Selects the effects on other resources for which disable() fails.
enum class DisableCheck : std::uint8_t {
  none,
  stops,       ///< another resource would stop
  any_effect,  ///< another resource would stop, move or restart
};

/// Lets the resources start. With `options.wait`, fails if one of them is not running afterwards.
Status enable(const cib_admin::EditOptions& options, const std::vector<std::string>& resources);
/// Stops the resources. With `options.wait`, fails if one of them is still active. `options.force` skips the check.
Status disable(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, DisableCheck check);
/// Lets the cluster start and stop the resources. With `monitors`, also enables their monitor operations.
Status manage(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, bool monitors);
/// Prevents the cluster from starting and stopping the resources. With `monitors`, also disables their monitors.
Status unmanage(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, bool monitors);

}  // namespace relevo::cli::resource_admin
