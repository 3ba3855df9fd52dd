// `relevo drill --kind trial`, which starts a service in isolation on its standby nodes.
#pragma once

#include "cli/commands/drill/drill.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::drill {

/// Runs the command, and returns its exit code.
int run_trial_drill(const Arguments& args, Duration timeout);

}  // namespace relevo::cli::drill
