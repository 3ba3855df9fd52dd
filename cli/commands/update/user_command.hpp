// Runs the administrator's command, so that a package manager in it needs no person.
#pragma once

#include "cli/plans/update/run.hpp"

namespace relevo::cli::update {

/// Runs the command of `run`. Stores its output in `job`, and what must be restarted afterward.
Status run_user_command(const Run& run, Job& job);

}  // namespace relevo::cli::update
