// Detects processes that still run a program which an upgrade has replaced.
#pragma once

#include <sys/types.h>

namespace relevo::cli {

/// Returns whether the program file of this process has been deleted or replaced since the process started.
[[nodiscard]] bool runs_replaced_program(pid_t pid);

}  // namespace relevo::cli
