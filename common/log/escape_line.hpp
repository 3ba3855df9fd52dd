// Makes untrusted text safe to write as one log line.
#pragma once

#include <string>
#include <string_view>

namespace relevo::log {

/// Replaces each newline with a space. Replaces control characters, and characters that hide or reorder text, with
/// codes such as `<1B>` and `<202E>`. This prevents forged log lines and terminal escape sequences.
[[nodiscard]] std::string escape_log_line(std::string_view text);

}  // namespace relevo::log
