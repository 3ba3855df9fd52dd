// Tokenizes a rule that is given as many arguments (pcs 0.11) or as one (pcs 0.12).
#include "resmgr/edit/rule_tokens.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/pcs_config.hpp"

namespace relevo::edit {
namespace {

constexpr std::string_view rule_separators = " \t\r\n()";

}  // namespace

std::vector<RuleToken> tokenize_rule_arguments(const std::vector<std::string>& arguments) {
  std::vector<RuleToken> tokens;
  for (const auto& argument : arguments) {
    std::string_view word = argument;
    for (; word.starts_with('('); word.remove_prefix(1)) tokens.push_back({"("});
    std::size_t closing = 0;
    for (; word.ends_with(')'); word.remove_suffix(1)) ++closing;
    if (!word.empty() || argument.empty()) tokens.push_back({std::string(word)});
    tokens.insert(tokens.end(), closing, {")"});
  }
  return tokens;
}

Result<std::vector<RuleToken>> tokenize_rule_text(std::string_view text) {
  std::vector<RuleToken> tokens;
  for (text = trim(text); !text.empty(); text = trim(text)) {
    if (text.front() != '"') {
      tokens.push_back({std::string(text.substr(0, std::max<std::size_t>(text.find_first_of(rule_separators), 1)))});
      text.remove_prefix(tokens.back().text.size());
      continue;
    }
    tokens.push_back({"", true});
    for (text.remove_prefix(1); !text.starts_with('"'); text.remove_prefix(1)) {
      if (text.starts_with('\\')) text.remove_prefix(1);
      if (text.empty()) return fail(ErrorKind::invalid, msg::pcs_config::rule_quote_open());
      tokens.back().text += text.front();
    }
    text.remove_prefix(1);
  }
  return tokens;
}

std::string quote_rule_token(const std::string& text) {
  bool needs_quotes = text.empty() || trim(text) != text || text.front() == '"' ||
                      text.find_first_of(rule_separators) != std::string::npos;
  for (const auto* keyword : {"string", "integer", "number", "version", "date", "date-spec", "defined", "not_defined"})
    needs_quotes = needs_quotes || equals_ignoring_case(text, keyword);
  if (!needs_quotes) return text;
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + '"';
}

}  // namespace relevo::edit
