// `pcs cluster report`: collects the status, configuration and logs of all hosts in one archive for troubleshooting.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: FILE. `.tar.bz2` is appended if it is missing. --from and --to default to the last 24 hours.
Status cluster_report(const Arguments& arguments);

}  // namespace relevo::cli::pcs
