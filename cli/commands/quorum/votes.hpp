// Orders to the running cluster about its votes, for an emergency. They change no file. Words and texts of pcs(8).
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::quorum {

/// Returns the command `relevo quorum expected-votes`.
[[nodiscard]] Command expected_votes_command();
/// Returns the command `relevo quorum unblock`.
[[nodiscard]] Command unblock_command();

}  // namespace relevo::cli::quorum
