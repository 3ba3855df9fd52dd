// Converts bytes to a text that JSON can carry.
#pragma once

#include <string>
#include <string_view>

namespace relevo::cli::hostd {

/// Returns the bytes in base64.
[[nodiscard]] std::string to_base64(std::string_view bytes);
/// Returns an empty string if the text is not valid base64.
[[nodiscard]] std::string from_base64(std::string_view text);

}  // namespace relevo::cli::hostd
