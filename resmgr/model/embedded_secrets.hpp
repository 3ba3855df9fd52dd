// Finds the secrets inside a longer text, such as a list of mount options or a URL. See secret.hpp for the rule.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::model {

/// Returns the values of secret options, with their quotes, and the passwords of URLs.
/// The results are parts of `text`, in ascending order, and none is empty.
[[nodiscard]] std::vector<std::string_view> find_embedded_secrets(std::string_view text);
/// Returns the text with `replacement` in place of each result of find_embedded_secrets().
[[nodiscard]] std::string replace_embedded_secrets(std::string_view text, std::string_view replacement);

}  // namespace relevo::model
