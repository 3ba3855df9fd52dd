// Prints the progress of a sync. Unlike print_line(), these functions do not end the command if the terminal has gone.
#pragma once

#include <cstdio>

#include "common/message/message.hpp"

namespace relevo::cli::files {

/// Prints a line on standard output.
inline void inform(const UserMessage& line) {
  (void)std::fputs((line.text() + "\n").c_str(), stdout);
  (void)std::fflush(stdout);
}

/// Prints a warning on standard error.
inline void warn(const UserMessage& warning) {
  (void)std::fputs(fmt::format("Warning: {}\n", warning).c_str(), stderr);
}

}  // namespace relevo::cli::files
