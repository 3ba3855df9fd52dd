// `pcs stonith sbd`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Runs enable, disable, status, config, device or watchdog.
Status sbd_command(Arguments arguments);

}  // namespace relevo::cli::pcs
