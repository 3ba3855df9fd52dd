// Parses scores, NAME=VALUE pairs and RESOURCE:ROLE words in crm statements.
#include "cli/compat/crmsh/tokens.hpp"

#include "resmgr/model/score.hpp"

namespace relevo::cli::crmsh {

std::string score_value(std::string_view text) {
  if (text == "inf" || text == "+inf") return "INFINITY";
  return text == "-inf" ? "-INFINITY" : std::string(text);
}

bool is_score(std::string_view text) { return model::parse_score(score_value(text)).has_value(); }

std::optional<std::pair<std::string, std::string>> pair_of(const std::string& word) {
  const auto equals = word.find('=');
  if (equals == std::string::npos || equals == 0) return std::nullopt;
  return std::pair{word.substr(0, equals), word.substr(equals + 1)};
}

std::pair<std::string, std::string> split_role(const std::string& word) {
  const auto colon = word.find(':');
  return {word.substr(0, colon), colon == std::string::npos ? std::string() : word.substr(colon + 1)};
}

}  // namespace relevo::cli::crmsh
