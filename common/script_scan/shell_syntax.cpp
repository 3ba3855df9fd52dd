// Parses shell scripts. Source: POSIX, "Shell Command Language"; bash(1).
#include "common/script_scan/shell_syntax.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::script_scan {
namespace {

constexpr int max_nesting = 40;

std::string literal(const Word& word) {
  std::string out;
  for (const auto& part : word) out += part.variable.empty() ? part.text : "$";
  return out;
}

class ShellParser {
 public:
  explicit ShellParser(std::string_view text) : rest_(text) {}
  std::vector<Command> parse() {
    read_list('\0');
    return std::move(commands_);
  }

 private:
  [[nodiscard]] bool is_at(std::string_view characters) const {
    return !rest_.empty() && characters.find(rest_[0]) != std::string_view::npos;
  }
  std::string take(std::size_t count) {
    std::string text(rest_.substr(0, count));
    rest_.remove_prefix(text.size());
    line_ += static_cast<std::size_t>(std::ranges::count(text, '\n'));
    return text;
  }
  bool accept(std::string_view text) { return rest_.starts_with(text) && !take(text.size()).empty(); }
  /// Returns the text before `end`, and skips both.
  std::string take_until(std::string_view end) {
    auto text = take(rest_.find(end));
    accept(end);
    return text;
  }
  void skip_blanks_and_comment() {
    while (accept(" ") || accept("\t") || accept("\r") || accept("\\\n")) {
    }
    if (is_at("#")) take(rest_.find('\n'));
  }

  /// Reads what follows `$`.
  WordPart read_variable(bool is_quoted) {
    if (!accept("{")) {
      const auto name = take(is_at("@*?#$!") ? 1 : name_length(rest_));
      return {name.empty() && (is_quoted || !is_at("'\"")) ? "$" : "", name, is_quoted};
    }
    const auto name = take(std::max<std::size_t>(name_length(rest_), 1));
    const bool has_default = accept(":-") || accept(":=") || accept("-") || accept("=");
    auto modifier = take_until("}");
    for (auto nested = modifier.find("${"); nested != std::string::npos; nested = modifier.find("${", nested + 2))
      modifier += take_until("}");
    std::erase_if(modifier, [](char c) { return c == '"' || c == '\''; });
    return {has_default && modifier.find('$') == std::string::npos ? modifier : "",
            modifier.starts_with("%/") ? "?" : name, is_quoted && !modifier.starts_with('[')};
  }

  void read_substitution(Word& word, char end) {
    const auto before = commands_.size();
    read_list(end);
    // These commands print their last argument, or the path of that program.
    if (commands_.size() == before + 1 && is_listed(literal(commands_.back().words[0]), "which command type echo"))
      word.insert(word.end(), commands_.back().words.back().begin(), commands_.back().words.back().end());
    else
      word.push_back({"", "?"});
  }

  Word read_word(char end) {
    Word word;
    const auto add = [&word](const std::string& text) {
      if (word.empty() || !word.back().variable.empty()) word.emplace_back();
      word.back().text += text;
    };
    // The elements of an array become one value.
    bool is_quoted = false, is_array = false;
    while (!rest_.empty() && !(end == '`' && is_at("`")) && (is_quoted || is_array || !is_at(" \t\r\n;&|()<>"))) {
      if (accept("\\\n")) continue;
      if (accept("\"")) {
        is_quoted = !is_quoted;
      } else if (!is_quoted && accept("'")) {
        add(take_until("'"));
      } else if (!is_quoted && accept(is_array ? ")" : "=(")) {
        is_array = !is_array;
        add(is_array ? "=" : "");
      } else if (accept("$(")) {
        read_substitution(word, ')');
      } else if (accept("`")) {
        read_substitution(word, '`');
      } else if (accept("$")) {
        word.push_back(read_variable(is_quoted));
      } else {
        accept("\\");
        add(take(1));
      }
    }
    return word;
  }

  void read_redirection(Command& command, char end) {
    if (!command.words.empty() && is_listed(literal(command.words.back()), "1 2")) command.words.pop_back();
    const auto sign = take(rest_.find_first_not_of("<>&"));
    accept("-");
    skip_blanks_and_comment();
    auto target = read_word(end);
    // In `$((1 << n))`, the operator is a shift.
    if (sign == "<<" && rest_.substr(0, rest_.find('\n')).find("))") == std::string_view::npos)
      here_end_ = literal(target);
    if (sign != "<" && sign != "<<<") return;
    command.is_piped = command.is_piped || sign == "<<<" || is_at("(");
    Command input;
    input.line = line_;
    input.words = {Word{{sign == "<" ? "cat" : "echo"}}, std::move(target)};
    finish(input);
  }

  void read_here_document() {
    for (const auto end = std::exchange(here_end_, ""); !end.empty() && !rest_.empty();) {
      const auto line = take_until("\n");
      if (trim(line) == end) break;
      if (!commands_.empty()) commands_.back().here_document += line + "\n";
    }
  }

  void skip_case_pattern() {
    for (skip_blanks_and_comment(); accept("\n");) skip_blanks_and_comment();
    if (!rest_.starts_with("esac")) take_until(")");
  }

  /// Reads a block, which is the body of a function if it follows the name of one.
  void read_block(char end) {
    const auto outer = function_;
    if (!declared_function_.empty()) function_ = std::exchange(declared_function_, "");
    read_list(end);
    function_ = outer;
  }

  /// Adds a word to the command, unless it is a reserved word.
  void add_word(Command& command, Word word) {
    const auto text = literal(word), first = command.words.empty() ? "" : literal(command.words[0]);
    if (command.words.empty()) {
      if (is_listed(text, "if case")) ++open_conditions_;
      if (is_listed(text, "fi esac")) --open_conditions_;
      if (is_listed(text, "if then elif else fi while until do done esac !")) return;
      if (text == "{") return read_block('}');
    }
    // The parentheses and bars of a regular expression are not operators.
    if (text == "=~") take(std::min(rest_.find(" ]]"), rest_.find('\n')));
    command.words.push_back(std::move(word));
    if (first == "function") {
      declared_function_ = text;
      command = {};
    } else if (first == "case" && text == "in") {
      skip_case_pattern();
      command = {};
    }
  }

  void finish(Command& command) {
    if (command.words.empty()) return;
    command.function = function_;
    command.is_conditional = command.is_conditional || open_conditions_ > 0;
    commands_.push_back(std::exchange(command, {}));
  }

  /// Reads the operator that ends a command, and prepares `command` for the next one.
  void read_separator(Command& command) {
    finish(command);
    if (accept(";;") || accept(";&"))
      skip_case_pattern();
    else if (accept("&&") || accept("||"))
      command.is_conditional = true;
    else if (accept("|"))
      command.is_piped = true;
    else if (take(1) == "\n")
      read_here_document();
  }

  void read_list(char end) {
    if (nesting_ == max_nesting) return;
    ++nesting_;
    Command command;
    for (skip_blanks_and_comment(); !rest_.empty(); skip_blanks_and_comment()) {
      if (command.words.empty()) command.line = line_;
      if ((end != '}' || command.words.empty()) && accept({&end, 1})) break;
      if (accept("()") || accept("( )")) {
        if (!command.words.empty()) declared_function_ = literal(command.words[0]);
        command = {};
      } else if (accept("(")) {
        read_block(')');
      } else if (is_at("<>") || rest_.starts_with("&>")) {
        read_redirection(command, end);
      } else if (is_at("\n;&|)")) {
        read_separator(command);
      } else {
        add_word(command, read_word(end));
      }
    }
    finish(command);
    --nesting_;
  }

  std::string_view rest_;
  std::size_t line_ = 1;
  int nesting_ = 0, open_conditions_ = 0;
  std::string function_, declared_function_;
  std::string here_end_;  ///< the delimiter of the here-document that starts on the next line
  std::vector<Command> commands_;
};

}  // namespace

std::vector<Command> parse_shell(std::string_view text) { return ShellParser(text).parse(); }

std::size_t name_length(std::string_view text) {
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_in_name) - text.begin());
}

bool is_listed(std::string_view word, std::string_view list) {
  for (std::size_t start = 0; start < list.size();) {
    const auto end = std::min(list.find(' ', start), list.size());
    if (list.substr(start, end - start) == word) return true;
    start = end + 1;
  }
  return false;
}

}  // namespace relevo::script_scan
