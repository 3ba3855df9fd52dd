// Splits the rule on a command line into tokens, and quotes values for that syntax.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::edit {

/// A word or parenthesis of a rule.
struct RuleToken {
  std::string text;
  bool is_quoted = false;  ///< a quoted token is never a keyword or a parenthesis
};

/// Returns one token for each argument, and for each parenthesis at the start or end of an argument.
[[nodiscard]] std::vector<RuleToken> tokenize_rule_arguments(const std::vector<std::string>& arguments);
/// Splits a rule at white space and parentheses. A token may be in double quotes, where a backslash escapes the next
/// character. Errors: invalid, if a quote is not closed.
Result<std::vector<RuleToken>> tokenize_rule_text(std::string_view text);
/// Quotes a name or value if tokenize_rule_text() would split it, or if the parser would read it as a keyword.
[[nodiscard]] std::string quote_rule_token(const std::string& text);

}  // namespace relevo::edit
