// Finds a password or an API token in a file as editors, consoles and shell scripts save it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace relevo::config {

/// Returns the only line of the file that is not blank. Its spaces, quotes and `=` belong to the password.
[[nodiscard]] std::optional<std::string> password_in(std::string_view content);

/// Returns a token that contains no spaces or quotes, and has `=` only at its end. The file may have comments, and the
/// token may be quoted, or follow `NAME=`, `export NAME=` or `Bearer`.
[[nodiscard]] std::optional<std::string> api_token_in(std::string_view content);

/// Returns the value without a trailing comment, and without the quotes around it.
[[nodiscard]] std::string_view without_quotes(std::string_view value);

}  // namespace relevo::config
