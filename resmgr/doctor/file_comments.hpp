// Removes the comments from a configuration file, so that nodes can compare its settings.
#pragma once

#include <string>
#include <string_view>

namespace relevo::doctor {

/// Returns the text without empty lines, white space at the end of a line, and comments in the common styles.
/// Where `#`, `;` or `//` could be part of a setting, the text stays.
[[nodiscard]] std::string without_comments(std::string_view text);

}  // namespace relevo::doctor
