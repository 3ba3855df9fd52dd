// The hidden command that the resource manager runs for each built-in alert. See docs/internals/notifier.md.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::alert_admin {

/// Returns the command. Its standard output is a JSON object for the resource manager: `next_ms` is the time until the
/// next run, `error` says why the alert cannot deliver, and `sent` is the subject of a message that it has delivered.
[[nodiscard]] Command notifier_command();

}  // namespace relevo::cli::alert_admin
