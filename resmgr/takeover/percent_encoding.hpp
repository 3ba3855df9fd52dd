// Encodes any text as one field of a word in a published attribute.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace relevo::takeover {

/// Replaces each byte with `%XX`, except for letters, digits and the characters `-./_`.
[[nodiscard]] std::string percent_encoded(std::string_view field);
/// Reverses percent_encoded(). Returns nothing if the field is malformed.
[[nodiscard]] std::optional<std::string> percent_decoded(std::string_view field);

}  // namespace relevo::takeover
