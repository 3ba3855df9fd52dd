// The part of `relevo report` that runs on each host. cli/diagnosis/report has the command.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::report_command {

/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::report_command
