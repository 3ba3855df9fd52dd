// Performs a host operation in a child process of the helper (Process::child).
#pragma once

#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::hostd::client {

/// Implements the hidden command `relevo host-operation NAME`. It reads the arguments from standard input, because they
/// can contain a secret, and every user can read a command line.
int perform_from_input(const Handlers& handlers, std::string_view name);

}  // namespace relevo::cli::hostd::client
