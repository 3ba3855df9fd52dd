// Parses JSON text.
#include "common/message/parse_json.hpp"

#include <nlohmann/json.hpp>

namespace relevo {

nlohmann::json parse_json(std::string_view text) { return nlohmann::json::parse(text, nullptr, false); }

}  // namespace relevo
