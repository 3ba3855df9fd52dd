// Defers Ctrl-C in the commands that create a lab, so that they can remove a partly created lab before they exit.
#pragma once

namespace relevo::cli::lab {

/// Makes SIGINT, SIGTERM and SIGHUP set a flag instead of terminating the process.
void defer_interrupts();
/// Returns whether one of these signals has arrived.
[[nodiscard]] bool interrupted();

}  // namespace relevo::cli::lab
