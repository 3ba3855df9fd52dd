// Finds out what must be restarted on this node after its packages have changed.
#pragma once

#include "cli/plans/update/replaced_code.hpp"

namespace relevo::cli::update {

/// Returns whether the system asks for a reboot, or has a new kernel or another new core package.
[[nodiscard]] bool needs_reboot();
/// Returns the services that still run a replaced program or library.
[[nodiscard]] OutdatedServices find_outdated_services();

}  // namespace relevo::cli::update
