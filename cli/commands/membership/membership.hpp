// `relevo membership status|links|top|reload`: the membership layer for people.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::membership_view {

/// Returns the subcommands of `relevo membership`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::membership_view
