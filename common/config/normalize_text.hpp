// Normalizes what editors add to a configuration file: byte order marks, UTF-16, special spaces and line endings.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::config {

/// Returns `bytes` as UTF-8 with ASCII spaces and '\n' line endings. Invalid UTF-8 is kept, because a comment may use a
/// legacy code page. Fails for UTF-32 and for UTF-16 with an incomplete character.
Result<std::string> normalize_text(std::string_view bytes, std::string_view file);

}  // namespace relevo::config
