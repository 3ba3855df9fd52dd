// Converts XML text from the other encodings that editors and older tools write.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace relevo::xml {

/// Returns the text in UTF-8 if it is declared as ISO-8859-1 or US-ASCII, or starts with a UTF-16 byte order mark.
/// The declaration is removed, and line numbers stay the same. Returns nothing for any other text.
[[nodiscard]] std::optional<std::string> converted_to_utf8(std::string_view text);

}  // namespace relevo::xml
