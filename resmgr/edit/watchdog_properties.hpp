// Checks the cluster properties that interact with watchdog fencing.
#pragma once

#include <string>

#include "resmgr/edit/properties.hpp"

namespace relevo::edit {

/// Adds the errors and warnings for one new value. The resource manager checks the values that depend on the watchdog
/// timeout or on the SBD disks.
void check_watchdog_property(const EditContext& context, const std::string& name, const std::string& value,
                             EditResult& change);

}  // namespace relevo::edit
