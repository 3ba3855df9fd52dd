// Parses the agents' environment files without running a shell, and merges their variables into an environment.
#include "resmgr/model/agent_variables.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "common/base/text.hpp"
#include "common/message/codes/model.hpp"

namespace relevo::model {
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

void parse_agent_variables(std::string_view text, std::string_view path, AgentVariables& variables) {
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
      variables.values.insert_or_assign(std::string(name), std::move(*value));
    } else {
      // One bad line must not hide the lines after it.
      text = start.substr(line.size());
      // `export NAME` follows an assignment in files that a shell reads, and it adds nothing here.
      const bool is_bare_export = equals == std::string_view::npos && name != content && is_variable_name(name);
      if (!content.empty() && content[0] != '#' && content[0] != ';' && !is_bare_export)
        variables.warnings.push_back(msg::model::environment_line_ignored(path, line_number));
    }
    if (!text.empty()) text.remove_prefix(1);
    line_number += static_cast<std::size_t>(std::ranges::count(start.substr(0, start.size() - text.size()), '\n'));
  }
}

AgentVariables read_agent_variables(const std::string& root,
                                    const std::function<Result<std::string>(const std::string& path)>& read_file) {
  AgentVariables variables;
  for (const auto* file : {"/etc/sysconfig/pacemaker", "/etc/default/pacemaker", "/etc/relevo/agents.env"}) {
    const auto path = root + file;
    if (const auto text = read_file(path))
      parse_agent_variables(*text, path, variables);
    else if (text.error().kind != ErrorKind::not_found)
      variables.warnings.push_back(msg::model::environment_file_unreadable(text.error().reason));
  }
  return variables;
}

void add_agent_variables(Environment& environment, const Environment& variables, const std::string& tools_directory) {
  constexpr std::array<std::string_view, 5> overridable{"LC_ALL", "HA_debug", "HA_LOGFACILITY", "PCMK_debug",
                                                        "PCMK_logfacility"};
  for (const auto& [name, value] : variables) {
    if (name == "PATH") {
      // `$PATH` is the one reference that such files commonly contain. Taken literally, it would break every agent.
      std::vector<std::string> directories{tools_directory};
      for (const auto& directory : split(value, ':'))
        if (!directory.empty())
          directories.push_back(directory == "$PATH" || directory == "${PATH}" ? environment[name] : directory);
      environment[name] = join(directories, ":");
    } else if (std::ranges::find(overridable, name) != overridable.end()) {
      environment[name] = value;
    } else {
      environment.emplace(name, value);
    }
  }
}

}  // namespace relevo::model
