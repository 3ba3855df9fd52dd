// Joins continuation lines, and applies the quoting rules of the POSIX shell.
#include "cli/compat/crmsh/language/script.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Removes one line and its continuation lines from the text. A line ends with LF, CR LF or CR.
std::string take_logical_line(std::string_view& text) {
  std::string joined;
  while (!text.empty()) {
    const auto line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    if (!text.empty()) text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    joined += line.substr(0, line.find_last_not_of(" \t") + 1);
    if (!joined.ends_with('\\')) break;
    joined.back() = ' ';
  }
  return joined;
}

/// Splits a line at unquoted blanks and removes the quotes.
Result<Statement> read_words(std::string_view line) {
  Statement words;
  char open_quote = 0;
  bool in_word = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i], next = i + 1 < line.size() ? line[i + 1] : '\0';
    if (open_quote == 0 && (c == ' ' || c == '\t')) {
      in_word = false;
      continue;
    }
    if (!std::exchange(in_word, true)) words.emplace_back();
    if (words.size() > max_statement_words)
      return fail(ErrorKind::invalid, msg::crm::too_many_words(max_statement_words));
    const bool can_escape = open_quote == 0 ? next != 0 : open_quote == '"' && (next == '"' || next == '\\');
    if (open_quote != 0 ? c == open_quote : c == '"' || c == '\'')
      open_quote = open_quote == 0 ? c : '\0';
    else
      words.back() += c == '\\' && can_escape ? line[++i] : c;
  }
  if (open_quote != 0) return fail(ErrorKind::invalid, msg::crm::quote_not_closed(open_quote, line.substr(0, 200)));
  return words;
}

}  // namespace

Result<std::vector<Statement>> read_statements(std::string_view text) {
  const auto too_large = [] {
    return fail(ErrorKind::invalid, msg::crm::script_too_large(max_script_bytes >> 20, max_statements));
  };
  if (text.size() > max_script_bytes) return too_large();
  if (text.find('\0') != std::string_view::npos) return fail(ErrorKind::invalid, msg::crm::script_not_text());
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);  // a byte order mark
  std::vector<Statement> statements;
  while (!text.empty()) {
    const auto joined = take_logical_line(text);
    const auto line = trim(joined);
    if (line.size() > max_statement_bytes) return fail(ErrorKind::invalid, msg::crm::statement_too_long());
    if (line.empty() || line.starts_with('#')) continue;
    if (statements.size() == max_statements) return too_large();
    if (line.starts_with("xml ") && trim(line.substr(4)).starts_with('<')) {  // the XML keeps its quotes
      statements.push_back({"xml", std::string(trim(line.substr(4)))});
      continue;
    }
    auto words = read_words(line);
    if (!words) return pass(words.error());
    statements.push_back(std::move(*words));
  }
  return statements;
}

std::string quote(std::string_view value) {
  if (!value.empty() && value.find_first_of(" \t\"'\\#") == std::string_view::npos) return std::string(value);
  std::string out = "\"";
  for (const char c : value) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + "\"";
}

std::optional<std::pair<std::string, std::string>> pair_of(const std::string& word) {
  const auto equals = word.find('=');
  if (equals == std::string::npos || equals == 0) return std::nullopt;
  return std::pair{word.substr(0, equals), word.substr(equals + 1)};
}

std::pair<std::string, std::string> split_at_colon(const std::string& word) {
  const auto colon = word.find(':');
  return {word.substr(0, colon), colon == std::string::npos ? std::string() : word.substr(colon + 1)};
}

Words words_from(const Words& words, std::size_t first) {
  return {words.begin() + static_cast<std::ptrdiff_t>(std::min(first, words.size())), words.end()};
}

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> choices) {
  return std::find(choices.begin(), choices.end(), word) != choices.end();
}

bool has_word(const Words& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

}  // namespace relevo::cli::crmsh
