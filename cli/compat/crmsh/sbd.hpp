// The `sbd` level of crm.
#pragma once

#include "cli/compat/crmsh/levels.hpp"

namespace relevo::cli::crmsh {

/// Returns the commands status, configure, device and purge.
[[nodiscard]] CommandTable sbd_commands();

}  // namespace relevo::cli::crmsh
