// `pcs resource delete`: stops active resources and then removes them from the configuration.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE... With --no-stop or --force, the command does not stop the resources first.
Status resource_delete(Arguments arguments);

}  // namespace relevo::cli::pcs
