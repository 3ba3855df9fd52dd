// These readers do not validate. The caller refuses a file in which it finds no complete key.
#include "common/witness/key_formats.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/config/saved_secret.hpp"

namespace relevo::witness {
namespace {

std::vector<std::string> csv_fields(std::string_view line, char separator) {
  std::vector<std::string> fields(1);
  bool is_quoted = false;
  for (const char c : line) {
    if (c == '"')
      is_quoted = !is_quoted;
    else if (c == separator && !is_quoted)
      fields.emplace_back();
    else
      fields.back() += c;
  }
  return fields;
}

}  // namespace

Settings ini_settings(const std::vector<std::string>& lines) {
  Settings settings;
  std::string profile = "default";
  for (const std::string_view line : lines) {
    if (line.starts_with('[')) {
      profile = trim(line.substr(1, line.find(']') - 1));
      settings.push_back({profile, "", ""});  // a section without settings is a profile too
    }
    const auto equals = line.find('=');
    const auto names = words(to_lower(line.substr(0, equals)));  // the first word may be `export`
    if (equals != std::string_view::npos && !names.empty())
      settings.push_back({profile, names.back(), std::string(config::without_quotes(trim(line.substr(equals + 1))))});
  }
  return settings;
}

bool is_csv_header(std::string_view line) {
  return !line.starts_with('[') && line.find('=') == std::string_view::npos &&
         line.find_first_of(",;") != std::string_view::npos &&
         to_lower(line).find("access key id") != std::string::npos;
}

Settings csv_settings(const std::vector<std::string>& lines) {
  // In some locales, a spreadsheet saves the file with semicolons.
  const char separator = lines.front().find(',') == std::string::npos ? ';' : ',';
  const auto names = csv_fields(to_lower(lines.front()), separator);
  Settings settings;
  for (std::size_t row = 1; row < lines.size(); ++row) {
    const auto values = csv_fields(lines[row], separator);
    // With another number of fields, a value could be in the column of another one.
    if (values.size() != names.size()) return {};
    for (std::size_t column = 0; column < names.size(); ++column)
      settings.push_back({std::to_string(row), names[column], std::string(trim(values[column]))});
  }
  return settings;
}

Settings json_settings(std::string_view text) {
  Settings settings;
  std::set<std::string> names;
  std::string previous;
  std::size_t record = 1;
  for (auto start = text.find('"'); start != std::string_view::npos; start = text.find('"')) {
    const bool is_value = trim(text.substr(0, start)) == ":";
    std::string content;
    auto at = start + 1;
    for (; at < text.size() && text[at] != '"'; ++at) {
      if (text[at] == '\\') {
        ++at;
        if (text.find_first_of("\"\\/", at) != at) return {};
      }
      content += text[at];
    }
    if (at == text.size()) return {};
    text.remove_prefix(at + 1);
    if (is_value && !names.insert(previous).second) {
      names = {previous};
      ++record;
    }
    if (is_value) settings.push_back({std::to_string(record), previous, content});
    previous = to_lower(content);
  }
  return settings;
}

}  // namespace relevo::witness
