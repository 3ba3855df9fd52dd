// Generates help and completion candidates from a table of options.
#include "common/args/table.hpp"

#include <fmt/format.h>

#include <set>

#include "common/base/text.hpp"

namespace relevo::args {

std::vector<std::string> all_names(const Table& table) {
  std::vector<std::string> names;
  for (const auto& option : table) names.insert(names.end(), option.names.begin(), option.names.end());
  return names;
}

std::string help_line(std::string_view term, std::string_view description) {
  return fmt::format("  {:<26} {}\n", term, description);
}

std::string help_lines(const Table& table) {
  std::string text;
  for (const auto& option : table) {
    if (option.hidden) continue;
    auto term = join(option.names, ", ");
    if (!option.placeholder.empty()) term.append(" ").append(option.placeholder);
    text += help_line(term, option.help);
  }
  return text;
}

std::vector<std::string> completions(const Table& table, std::string_view prefix) {
  std::set<std::string> found;
  for (const auto& option : table)
    for (const auto& name : option.names)
      if (!option.hidden && name.starts_with(prefix)) found.insert(name);
  return {found.begin(), found.end()};
}

}  // namespace relevo::args
