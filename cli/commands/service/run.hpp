// Runs a procedure of cli/service for a command, and prints its messages.
#pragma once

#include "cli/service/procedure.hpp"

namespace relevo::cli::service_command {

/// Runs a procedure that was created with `mode`, and returns the exit code. A preview also prints the planned actions.
[[nodiscard]] int run_or_preview(procedure::StepMachine& procedure, service::Mode mode);

}  // namespace relevo::cli::service_command
