// A password can contain any character, so only a token loses its decoration.
#include "common/config/saved_secret.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"

namespace relevo::config {

std::string_view without_quotes(std::string_view value) {
  value = trim(value.substr(0, std::min(value.find(" #"), value.find(" ;"))));
  const bool is_quoted = value.size() > 1 && (value[0] == '"' || value[0] == '\'') && value.back() == value[0];
  return is_quoted ? value.substr(1, value.size() - 2) : value;
}

std::optional<std::string> password_in(std::string_view content) {
  if (content.starts_with("\xEF\xBB\xBF")) content.remove_prefix(3);
  // Only UTF-16 is normalized, because a special space can be a part of a password.
  const bool is_utf16 = (content.starts_with("\xFF\xFE") || content.starts_with("\xFE\xFF")) &&
                        content.find('\0') != std::string_view::npos;
  auto lines = split(is_utf16 ? normalize_text(content, "").value_or("") : std::string(content), '\n');
  for (auto& line : lines) line.erase(line.find_last_not_of('\r') + 1);
  std::erase(lines, "");
  if (lines.size() > 1) std::erase_if(lines, [](const std::string& line) { return trim(line).empty(); });
  if (lines.size() != 1 || lines[0].find_first_of(std::string_view("\r\0", 2)) != std::string::npos)
    return std::nullopt;
  return lines[0];
}

std::optional<std::string> api_token_in(std::string_view content) {
  auto lines = split(normalize_text(content, "").value_or(""), '\n');
  std::erase_if(lines, [](const std::string& line) { return trim(line).empty() || trim(line).starts_with('#'); });
  if (lines.size() != 1) return std::nullopt;
  auto token = without_quotes(trim(lines[0]));
  // The padding of Base64 is not an assignment.
  if (const auto equals = token.find('='); token.find_first_not_of('=', equals) != std::string_view::npos)
    token = without_quotes(trim(token.substr(equals + 1)));
  for (const std::string_view prefix : {"Authorization:", "Bearer "})
    if (token.starts_with(prefix)) token = trim(token.substr(prefix.size()));
  const auto is_invalid = [](unsigned char c) { return c <= ' ' || c > '~' || c == '"' || c == '\''; };
  if (token.empty() || std::ranges::any_of(token, is_invalid)) return std::nullopt;
  return std::string(token);
}

}  // namespace relevo::config
