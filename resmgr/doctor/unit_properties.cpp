// Splits the lines, lists and commands that `systemctl show` prints.
#include "resmgr/doctor/unit_properties.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/fence_parameters.hpp"

namespace relevo::doctor {
namespace {

/// Splits at white space outside quotes, and removes the quotes and the backslashes.
std::vector<std::string> unquoted_words(std::string_view text) {
  std::vector<std::string> all;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_separator = quote == 0 && (c == ' ' || c == '\t' || c == '\n');
    if (!is_separator && !is_in_word) all.emplace_back();
    is_in_word = !is_separator;
    if (is_separator) continue;
    if (c == '\\' && i + 1 < text.size())
      all.back() += text[++i];
    else if (quote == 0 ? c == '"' || c == '\'' : c == quote)
      quote = quote == 0 ? c : '\0';
    else
      all.back() += c;
  }
  return all;
}

std::string_view text_between(std::string_view text, std::string_view before, std::string_view after) {
  const auto start = text.find(before);
  if (start == std::string_view::npos) return {};
  text.remove_prefix(start + before.size());
  return text.substr(0, text.find(after));
}

}  // namespace

UnitProperties::UnitProperties(std::string_view shown) {
  for (const auto& line : split(shown, '\n'))
    if (const auto equals = line.find('='); equals != std::string::npos && equals + 1 < line.size())
      values_.emplace(line.substr(0, equals), line.substr(equals + 1));
}

std::string UnitProperties::value(const std::string& name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? "" : found->second;
}

std::vector<std::string> UnitProperties::lines(const std::string& name) const {
  std::vector<std::string> all;
  for (auto [at, end] = values_.equal_range(name); at != end; ++at) all.push_back(at->second);
  return all;
}

std::vector<std::string> UnitProperties::list(const std::string& name) const { return unquoted_words(value(name)); }

std::vector<UnitCommand> UnitProperties::commands(const std::string& setting) const {
  std::vector<UnitCommand> all;
  for (const auto& line : lines(setting + "Ex")) {
    const auto program = text_between(line, "path=", " ; argv[]=");
    auto arguments = words(text_between(line, " ; argv[]=", " ; flags="));
    if (program.empty() || arguments.empty()) continue;
    arguments.erase(arguments.begin());
    const auto flags = words(text_between(line, " ; flags=", "; "));
    const auto has = [&](const char* flag) { return std::ranges::count(flags, flag) != 0; };
    all.push_back(
        {std::string(program), std::move(arguments), has("ignore-failure"), has("privileged") || has("no-setuid")});
  }
  return all;
}

std::vector<std::string> expand_arguments(const std::vector<std::string>& arguments,
                                          const std::map<std::string, std::string>& environment) {
  std::vector<std::string> expanded;
  for (auto argument : arguments) {
    if (argument.size() > 1 && argument[0] == '$' && argument[1] != '{' && argument[1] != '$') {
      for (auto& word : unquoted_words(model::value_in(environment, argument.substr(1))))
        expanded.push_back(std::move(word));
      continue;
    }
    for (auto at = argument.find("${"); at != std::string::npos; at = argument.find("${", at)) {
      const auto close = argument.find('}', at);
      if (close == std::string::npos) break;
      const auto value = model::value_in(environment, argument.substr(at + 2, close - at - 2));
      argument.replace(at, close + 1 - at, value);
      at += value.size();
    }
    expanded.push_back(std::move(argument));
  }
  return expanded;
}

}  // namespace relevo::doctor
