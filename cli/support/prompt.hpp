// Asks for a user name, a password or a secret.
#pragma once

#include <string>

namespace relevo::cli {

/// Prompts on standard error and reads one line. With `is_secret`, the terminal does not echo the input.
[[nodiscard]] std::string prompt_line(const char* prompt, bool is_secret);

}  // namespace relevo::cli
