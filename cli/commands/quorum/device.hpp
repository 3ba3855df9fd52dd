// The verbs of `relevo quorum device`. Words and layouts of pcs(8) and corosync-qdevice-tool(8) where they have some.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::quorum {

/// Returns the subcommands of `relevo quorum device`.
[[nodiscard]] CommandTable device_commands();
/// Returns the row of `status` in that table.
[[nodiscard]] Command device_status_command();

}  // namespace relevo::cli::quorum
