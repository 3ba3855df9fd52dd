// Splits a shell script into words and operators, for the translation of checks.
//
// common/script_scan accepts any script and drops its control flow. A translation needs the opposite: all operators,
// and a mark on each construct that it does not understand.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::keepalived {

/// A part of a word. `text` is literal text, the name of a variable, or the command of a substitution.
struct WordPiece {
  enum class Kind { literal, variable, substitution };
  Kind kind = Kind::literal;
  std::string text;
  bool is_quoted = false;
};

/// A word or an operator.
struct ShellToken {
  /// `separator` is `;` or a newline. `no_output` is a redirection that discards the standard output.
  enum class Kind { word, separator, and_if, or_if, pipe, parentheses, no_output, unsupported };
  Kind kind = Kind::word;
  std::vector<WordPiece> pieces{};

  /// Returns the text of a word that has no quotes and no expansion, and otherwise an empty string.
  [[nodiscard]] std::string_view plain_text() const;
};

/// Accepts any text. It drops comments, and the redirections of standard error to /dev/null or to standard output.
/// A redirection to `/dev/tcp/HOST/PORT` becomes that word. Unless `is_bash` is set, that and `&>` are unsupported.
[[nodiscard]] std::vector<ShellToken> tokenize_shell(std::string_view text, bool is_bash);

/// Returns the name of the variable that the word assigns, or an empty string.
[[nodiscard]] std::string assigned_variable(const ShellToken& token);

}  // namespace relevo::cli::keepalived
