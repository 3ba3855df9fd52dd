// Asks the user before a command overwrites a disk or resets the host.
#pragma once

#include <unistd.h>

#include <string_view>

#include "cli/support/output.hpp"
#include "common/base/result.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::sbd_admin {

/// Succeeds if `is_confirmed` is set, or if the user agrees on a terminal. `option` is the flag that skips the
/// question.
inline Status confirm(const UserMessage& warning, bool is_confirmed, std::string_view option) {
  if (is_confirmed) return {};
  if (::isatty(STDIN_FILENO) != 1) return fail(msg::sbd_command::confirmation_required(warning, option));
  print_warning(warning);
  return says_yes("Continue? [y/N] ") ? Status() : fail(msg::sbd_command::canceled());
}

}  // namespace relevo::cli::sbd_admin
