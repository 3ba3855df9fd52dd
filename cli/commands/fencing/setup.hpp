// `relevo fencing setup`: examines the hosts, and configures and tests one way of fencing them.
#pragma once

#include "cli/commands/fencing/setup_dialog.hpp"

namespace relevo::cli::fencing {

/// Runs the whole setup. If a step fails, it reverts the earlier ones. A repeated setup keeps what already exists.
Status set_up_fencing(const SetupOptions& options);

}  // namespace relevo::cli::fencing
