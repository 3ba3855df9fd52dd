// Parses JSON text. Use this instead of nlohmann::json::parse(), which compiles the whole parser again in each caller.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

namespace relevo {

/// Returns the value that `text` encodes. If the text is not valid JSON, is_discarded() is true for the result.
[[nodiscard]] nlohmann::json parse_json(std::string_view text);

}  // namespace relevo
