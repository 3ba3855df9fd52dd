// The subset of the shell syntax that environment files use.
#include "common/base/environment_file.hpp"

#include <algorithm>
#include <optional>

#include "common/base/text.hpp"

namespace relevo {
namespace {

bool is_variable_name(std::string_view name) {
  constexpr std::string_view valid = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
  return !name.empty() && name.find_first_not_of(valid) == std::string_view::npos && (name[0] < '0' || name[0] > '9');
}

void skip_line(std::string_view& text) { text.remove_prefix(std::min(text.find('\n'), text.size())); }

/// Consumes a value up to the end of its last line. Returns nothing if a quote is not closed.
std::optional<std::string> take_value(std::string_view& text) {
  std::string value;
  std::string blanks;  // unquoted, and kept only between two parts of the value
  char quote = 0;
  while (!text.empty() && (quote != 0 || text[0] != '\n')) {
    const char c = text[0];
    text.remove_prefix(1);
    if (quote == 0 && (c == ' ' || c == '\t' || c == '\r')) {
      blanks += c;
      continue;
    }
    if (c == '#' && !blanks.empty()) {
      skip_line(text);
      break;
    }
    if (!value.empty()) value += blanks;
    blanks.clear();
    const bool is_escape = c == '\\' && quote != '\'' && !text.empty() &&
                           (quote == 0 || std::string_view("\"\\$`\n").find(text[0]) != std::string_view::npos);
    if (is_escape) {
      if (text[0] != '\n') value += text[0];
      text.remove_prefix(1);
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else if (quote != 0 && c == quote) {
      quote = 0;
    } else {
      value += c;
    }
  }
  return quote == 0 ? std::optional(value) : std::nullopt;
}

}  // namespace

EnvironmentFile parse_environment_file(std::string_view text) {
  EnvironmentFile file;
  const auto size = text.size();
  // Editors on Windows start a file with a byte order mark, which is invisible to the administrator.
  if (constexpr std::string_view byte_order_mark = "\xef\xbb\xbf"; text.starts_with(byte_order_mark))
    text.remove_prefix(byte_order_mark.size());
  for (std::size_t line_number = 1; !text.empty();) {
    const auto start = text;
    const auto line = text.substr(0, text.find('\n'));
    const auto content = trim(line);
    const auto equals = line.find('=');
    auto name = trim(line.substr(0, equals));
    if (name.starts_with("export ") || name.starts_with("export\t"))
      name = trim(name.substr(name.find_first_of(" \t")));
    std::optional<std::string> value;
    if (equals != std::string_view::npos && is_variable_name(name)) {
      text.remove_prefix(equals + 1);
      value = take_value(text);
    }
    if (value && value->find('\0') == std::string::npos) {
      file.assignments.push_back(
          {std::string(name), std::move(*value), size - start.size(), std::min(size, size - text.size() + 1)});
    } else {
      // One bad line must not hide the lines after it.
      text = start.substr(line.size());
      // `export NAME` follows an assignment in files that a shell reads, and it adds nothing here.
      const bool is_bare_export = equals == std::string_view::npos && name != content && is_variable_name(name);
      if (!content.empty() && content[0] != '#' && content[0] != ';' && !is_bare_export)
        file.invalid_lines.push_back(line_number);
    }
    if (!text.empty()) text.remove_prefix(1);
    line_number += static_cast<std::size_t>(std::ranges::count(start.substr(0, start.size() - text.size()), '\n'));
  }
  return file;
}

}  // namespace relevo
