// Splits the text of a crm script into statements and words. text.hpp declares the function.
#include "cli/compat/crmsh/text.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Splits the text into lines, and joins each line that ends with a backslash to the next one.
std::vector<std::string> logical_lines(std::string_view text) {
  std::vector<std::string> lines;
  bool is_continuation = false;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);  // a byte order mark
  // Some editors end lines with a carriage return alone.
  for (auto line : split(text, text.find('\n') == std::string_view::npos ? '\r' : '\n')) {
    if (line.ends_with('\r')) line.pop_back();
    const bool more = line.ends_with('\\');
    if (more) line.back() = ' ';
    if (is_continuation)
      lines.back() += line;
    else
      lines.push_back(line);
    is_continuation = more;
  }
  return lines;
}

/// Splits a line at unquoted blanks and removes the quotes. A backslash escapes only inside double quotes.
Result<Statement> read_words(std::string_view line) {
  Statement words;
  std::string word;
  char quote = 0;
  bool is_word = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quote != 0 ? c == quote : c == '"' || c == '\'') {
      quote = quote == 0 ? c : '\0';
      is_word = true;
    } else if (c == '\\' && quote == '"' && i + 1 < line.size()) {
      word += line[++i];
    } else if (quote == 0 && (c == ' ' || c == '\t')) {
      if (is_word) words.push_back(std::exchange(word, {}));
      is_word = false;
    } else {
      word += c;
      is_word = true;
    }
  }
  if (quote != 0) return fail(ErrorKind::invalid, msg::crm::quote_not_closed(quote, line));
  if (is_word) words.push_back(word);
  return words;
}

}  // namespace

Result<std::vector<Statement>> read_statements(std::string_view text) {
  std::vector<Statement> statements;
  for (const auto& line : logical_lines(text)) {
    const auto trimmed = trim(line);
    if (trimmed.empty() || trimmed.starts_with('#')) continue;
    if (trimmed.starts_with("xml ")) {  // keep the XML as one word, including its quotes
      statements.push_back({"xml", std::string(trim(trimmed.substr(4)))});
      continue;
    }
    auto words = read_words(trimmed);
    if (!words) return pass(words.error());
    statements.push_back(std::move(*words));
  }
  return statements;
}

}  // namespace relevo::cli::crmsh
