// Decides what the exit status of the administrator's command means. Package managers use some statuses other than 0
// for a success. Sources: zypper(8), "Exit codes", and dnf(8), "Return values".
#pragma once

#include "cli/plans/update/run.hpp"

namespace relevo::cli::update {

/// One program call of a shell command.
struct ProgramCall {
  Strings words{};
  bool is_conditional = false;  ///< an earlier call can prevent it, as with `&&`
};

/// What follows a run of the command.
struct CommandOutcome {
  UserMessage error{};  ///< empty unless the command has failed
  bool must_repeat = false, needs_reboot = false;
};

/// Judges the exit `status` of the command that consists of `calls`. `runs` counts its runs, including this one.
[[nodiscard]] CommandOutcome judge_exit_status(const std::vector<ProgramCall>& calls, int status, int runs);

}  // namespace relevo::cli::update
