// Takes the first word of each simple command.
#include "common/script_scan/programs.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/script_scan/shell_syntax.hpp"

namespace relevo::script_scan {
namespace {

/// Source: dash(1), "Builtins".
constexpr std::string_view shell_commands =
    ". : [ { } alias bg break case cd command continue echo eval exec exit export false fg for getopts hash jobs kill "
    "local printf pwd read readonly return set shift test times trap true type ulimit umask unalias unset wait";

bool is_assignment(const Word& word) {
  if (word.empty() || !word.front().variable.empty()) return false;
  const std::string_view text = word.front().text;
  return name_length(text) > 0 && text.substr(name_length(text)).starts_with('=');
}

/// Returns an empty string if the word has a variable.
std::string literal_text(const Word& word) {
  std::string text;
  for (const auto& part : word) {
    if (!part.variable.empty()) return {};
    text += part.text;
  }
  return text;
}

}  // namespace

std::set<std::string> programs_of(std::string_view command) {
  const auto commands = parse_shell(command);
  // A sourced file can define functions and change the search path.
  bool is_search_known = command.find("PATH=") == std::string_view::npos;
  std::set<std::string> programs;
  for (const auto& one : commands) {
    const auto word = std::ranges::find_if_not(one.words, is_assignment);
    const auto name = word == one.words.end() ? "" : literal_text(*word);
    if (name == ".") is_search_known = false;
    // parse_shell() turns an input redirection into a call of `cat`, which the text does not have.
    if (name.empty() || is_listed(name, shell_commands) || command.find(name) == std::string_view::npos) continue;
    if (name.find_first_of("*?[~") != std::string::npos) continue;
    if (name.starts_with('/') || (is_search_known && name.find('/') == std::string::npos)) programs.insert(name);
  }
  for (const auto& one : commands) programs.erase(one.function);
  return programs;
}

std::vector<std::string> interpreters_of(std::string_view start) {
  if (!start.starts_with("#!")) return {};
  auto all = words(start.substr(2, start.find_first_of(std::string_view("\n\0", 2)) - 2));
  const bool runs_env = all.size() > 1 && all[0].ends_with("/env") && !all[1].starts_with('-');
  all.resize(std::min<std::size_t>(all.size(), runs_env ? 2 : 1));
  return all;
}

}  // namespace relevo::script_scan
