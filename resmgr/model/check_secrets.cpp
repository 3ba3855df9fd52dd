// Knows each parameter in which Relevo stores the text of a check.
#include "resmgr/model/check_secrets.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/takeover_attribute.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::model {
namespace {

/// The cluster property that has the YAML file of `relevo run`.
constexpr std::string_view run_file_property = "relevo-run-file";

/// Keeps only the program. The first word can also assign a variable, as in `PGPASSWORD=x psql`.
std::string without_arguments(std::string_view command) {
  const auto program = command.substr(0, command.find_first_not_of(std::string(health::name_characters) + "/"));
  return program == command ? std::string(command) : fmt::format("{} {}", program, hidden_secret);
}

std::string without_query(std::string_view text) {
  const auto start = text.find('?');
  return start == std::string_view::npos ? std::string(text)
                                         : fmt::format("{}?{}", text.substr(0, start), hidden_secret);
}

/// `line` ends with the text of a check.
std::string without_secret_operand(std::string_view line) {
  constexpr std::string_view type = "command ";
  const auto start = line.find(type);
  if (start == std::string_view::npos) return without_query(line);
  return without_query(line.substr(0, start + type.size())) + without_arguments(line.substr(start + type.size()));
}

std::string run_file_without_secrets(std::string_view text) {
  std::vector<std::string> lines;
  // A command of several lines is a block scalar. Its further lines have at least the indentation of the first one.
  auto block_indentation = std::string::npos;
  for (const auto& line : split(text, '\n')) {
    const auto indentation = line.find_first_not_of(' ');
    if (block_indentation != std::string::npos && indentation >= block_indentation) continue;
    block_indentation = health::without_options(line).starts_with("command ") ? indentation : std::string::npos;
    lines.push_back(without_secret_operand(line));
  }
  return join(lines, "\n");
}

/// Returns whether a name shows at most a type, a program, a port, a process or a file.
bool is_harmless_name(std::string_view name) {
  const auto type = name.substr(0, name.find('-'));
  if (name == type) return true;
  if (!health::is_check_kind(type)) return false;
  if (health::is_numbered_name(name, type)) return true;
  // An option of a command gives two hyphens in a row.
  return (type == "tcp" || type == "process" || type == "file") &&
         name.find("--", type.size() + 1) == std::string_view::npos;
}

/// Returns where the name of a check starts in a parameter name or an ID, or the size of the word.
std::size_t start_of_check_name(std::string_view word) {
  auto start = word.size();
  for (const std::string_view prefix : {health::script_prefix, "check-"})
    if (const auto at = word.find(prefix); at != std::string_view::npos) start = std::min(start, at + prefix.size());
  return word.substr(0, start).find("instance-") == std::string_view::npos ? start : word.size();
}

}  // namespace

std::string without_check_secrets(std::string_view parameter, std::string_view value) {
  if (parameter == "url_path") return without_query(value);
  if (parameter == check_command_attribute) return without_arguments(value);
  if (parameter.starts_with(health::check_parameter)) return without_secret_operand(value);
  if (parameter.starts_with(health::script_prefix))
    return health::check_from_script(std::string(value)).kind == health::Check::Kind::command ? without_arguments(value)
                                                                                              : without_query(value);
  return parameter == run_file_property ? run_file_without_secrets(value) : std::string(value);
}

std::string without_url_queries(std::string_view text) {
  std::string out;
  for (auto start = text.find("://"); start != std::string_view::npos; start = text.find("://")) {
    const auto end = std::min(text.find_first_of(" \t\n", start), text.size());
    out.append(text.substr(0, start)).append(without_query(text.substr(start, end - start)));
    text.remove_prefix(end);
  }
  return out.append(text);
}

std::string replace_check_names(std::string_view text,
                                const std::function<std::string(std::string_view)>& replacement) {
  std::string out;
  while (!text.empty()) {
    const auto word = text.substr(0, text.find_first_not_of(health::name_characters));
    text.remove_prefix(word.size());
    // In a value, a name is followed by the weight that `relevo vip` gives to every check.
    const auto start = text.starts_with(":-10") ? 0 : start_of_check_name(word);
    const auto name = word.substr(start);
    out.append(word.substr(0, start));
    out.append(is_harmless_name(name) ? std::string(name)
               : replacement          ? replacement(name)
                                      : std::string(hidden_secret));
    const auto separator = text.substr(0, text.find_first_of(health::name_characters));
    out.append(separator);
    text.remove_prefix(separator.size());
  }
  return out;
}

void hide_check_secrets(pugi::xml_node top) {
  std::map<std::string, std::size_t> numbers;
  const auto rename = [&](std::string_view name) {
    return fmt::format("hidden_{}", numbers.emplace(name, numbers.size() + 1).first->second);
  };
  const auto names_tracker = [](const pugi::xml_attribute& one) {
    return std::string_view(one.value()).find(vip_score::vip_check_tracker) != std::string_view::npos;
  };
  // A patch has the new value of a pair in <change-attr>, and the name of the pair in <change-result>.
  for (const auto& found : top.select_nodes(".//nvpair | .//change-attr[@name='value']")) {
    const auto element = found.node();
    const bool is_pair = std::string_view(element.name()) == "nvpair";
    const auto pair = is_pair ? element : element.parent().parent().child("change-result").child("nvpair");
    auto value = element.attribute("value");
    value.set_value(without_check_secrets(pair.attribute("name").value(), value.value()).c_str());
    if (names_tracker(pair.attribute("id")) || names_tracker(pair.attribute("name")))
      for (auto attribute : element.attributes())
        attribute.set_value(replace_check_names(attribute.value(), rename).c_str());
  }
  for (const auto& found : top.select_nodes(".//change/@path"))
    if (auto path = found.attribute(); names_tracker(path))
      path.set_value(replace_check_names(path.value(), rename).c_str());
}

std::string line_without_check_secrets(std::string_view line) {
  auto text = without_url_queries(line);
  // Release 0.4.0 and earlier logged a change as `RESOURCE: PARAMETER set to VALUE`.
  for (const std::string_view parameter :
       {std::string_view(health::script_prefix), {health::check_parameter}, {"url_path"}, run_file_property})
    if (const auto start = text.find(fmt::format(": {}", parameter)); start != std::string::npos)
      if (const auto end = text.find(' ', start + 2); end != std::string::npos)
        text = fmt::format("{} {}", text.substr(0, end), hidden_secret);
  return text.find(vip_score::vip_check_tracker) == std::string::npos ? text : replace_check_names(text);
}

}  // namespace relevo::model
