// Source: POSIX, "Shell Command Language", "Token Recognition"; bash(1).
#include "cli/import/keepalived/commands/shell_tokens.hpp"

#include <algorithm>
#include <utility>

#include "cli/import/keepalived/commands/command_line.hpp"

namespace relevo::cli::keepalived {
namespace {

constexpr std::string_view variable_characters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

class ShellTokenizer {
 public:
  ShellTokenizer(std::string_view text, bool is_bash) : rest_(text), is_bash_(is_bash) {}

  std::vector<ShellToken> tokenize() {
    for (skip_blanks(); !rest_.empty(); skip_blanks()) {
      const auto after_digit = rest_.substr(is_at("0123456789&") ? 1 : 0);
      if (is_at("#"))
        take(rest_.find('\n'));
      else if (after_digit.starts_with('>') || after_digit.starts_with('<'))
        read_redirection();
      else if (is_at("\n;&|()"))
        tokens_.push_back({read_operator()});
      else
        tokens_.push_back(read_word());
    }
    return std::move(tokens_);
  }

 private:
  using Kind = ShellToken::Kind;

  [[nodiscard]] bool is_at(std::string_view characters) const {
    return !rest_.empty() && characters.find(rest_[0]) != std::string_view::npos;
  }
  std::string take(std::size_t count) {
    std::string text(rest_.substr(0, count));
    rest_.remove_prefix(text.size());
    return text;
  }
  bool accept(std::string_view text) { return rest_.starts_with(text) && !take(text.size()).empty(); }
  void mark_unsupported() { tokens_.push_back({Kind::unsupported}); }
  std::string take_until(char end) {
    auto text = take(rest_.find(end));
    if (take(1).empty()) mark_unsupported();
    return text;
  }
  void skip_blanks() {
    while (accept(" ") || accept("\t") || accept("\\\n")) {
    }
  }

  Kind read_operator() {
    if (accept("&&")) return Kind::and_if;
    if (accept("||")) return Kind::or_if;
    if (accept("|")) return Kind::pipe;
    if (accept("()")) return Kind::parentheses;
    return is_any_of(take(1), "& ( )") ? Kind::unsupported : Kind::separator;
  }

  void read_redirection() {
    auto sign = take(is_at("<>") ? 0 : 1);
    sign += take(rest_.find_first_not_of("<>&"));
    skip_blanks();
    auto target = read_word();
    const auto file = target.pieces.size() == 1 ? target.pieces[0].text : "";
    // For dash, `&>` starts the command in the background, and the result is always a success.
    const bool is_output = is_any_of(sign, "> 1> >>") || (is_bash_ && is_any_of(sign, "&> >&"));
    if (!target.pieces.empty() && target.pieces[0].text.starts_with("/dev/tcp/")) {
      if (!is_bash_) mark_unsupported();
      tokens_.push_back(std::move(target));
    } else if ((is_output && file == "/dev/null") || (is_any_of(sign, ">& 1>&") && file == "2")) {
      tokens_.push_back({Kind::no_output});
    } else if (!is_any_of(sign + file, "2>/dev/null 2>>/dev/null 2>&1 </dev/null")) {
      mark_unsupported();
    }
  }

  /// Reads what follows `$(`. A parenthesis in quotes can end it early, and the rest then has an unsupported token.
  std::string read_substitution() {
    std::size_t length = 0;
    for (int open = 1; length < rest_.size(); ++length) {
      open += rest_[length] == '(' ? 1 : rest_[length] == ')' ? -1 : 0;
      if (open == 0) break;
    }
    auto text = take(length);
    if (!accept(")")) mark_unsupported();
    return text;
  }

  /// Reads what follows `$`. A modifier as in `${A:-b}` remains a part of the name, so the variable is never set.
  WordPiece read_expansion(bool is_quoted) {
    if (accept("(")) return {WordPiece::Kind::substitution, read_substitution(), is_quoted};
    if (accept("{")) return {WordPiece::Kind::variable, take_until('}'), is_quoted};
    return {WordPiece::Kind::variable,
            take(is_at("?*@#$!0123456789") ? 1 : rest_.find_first_not_of(variable_characters)), is_quoted};
  }

  ShellToken read_word() {
    ShellToken word;
    auto& pieces = word.pieces;
    const auto add_literal = [&pieces](const std::string& text, bool is_quoted) {
      if (pieces.empty() || pieces.back().kind != WordPiece::Kind::literal || pieces.back().is_quoted != is_quoted)
        pieces.push_back({WordPiece::Kind::literal, "", is_quoted});
      pieces.back().text += text;
    };
    bool is_quoted = false;
    while (!rest_.empty() && (is_quoted || !is_at(" \t\n;&|()<>"))) {
      if (accept("\\\n")) continue;
      if (accept("\"")) {
        is_quoted = !is_quoted;
        add_literal("", true);
      } else if (!is_quoted && accept("'")) {
        add_literal(take_until('\''), true);
      } else if (accept("`")) {
        pieces.push_back({WordPiece::Kind::substitution, take_until('`'), is_quoted});
      } else if (accept("$")) {
        pieces.push_back(read_expansion(is_quoted));
      } else if (accept("\\")) {
        add_literal(is_quoted && !is_at("$`\"\\") ? "\\" : take(1), true);
      } else {
        add_literal(take(1), is_quoted);
      }
    }
    if (is_quoted) mark_unsupported();
    return word;
  }

  std::string_view rest_;
  bool is_bash_;
  std::vector<ShellToken> tokens_;
};

}  // namespace

std::string_view ShellToken::plain_text() const {
  if (pieces.size() != 1 || pieces[0].kind != WordPiece::Kind::literal || pieces[0].is_quoted) return {};
  return pieces[0].text;
}

std::vector<ShellToken> tokenize_shell(std::string_view text, bool is_bash) {
  return ShellTokenizer(text, is_bash).tokenize();
}

std::string assigned_variable(const ShellToken& token) {
  if (token.pieces.empty() || token.pieces[0].kind != WordPiece::Kind::literal || token.pieces[0].is_quoted) return {};
  const auto& text = token.pieces[0].text;
  const auto end = text.find_first_not_of(variable_characters);
  return end != std::string::npos && text[end] == '=' ? text.substr(0, end) : "";
}

}  // namespace relevo::cli::keepalived
