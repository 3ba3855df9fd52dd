// Parses the agents' environment files without running a shell, and merges their variables into an environment.
#include "resmgr/model/agent_variables.hpp"

#include <algorithm>
#include <array>

#include "common/base/environment_file.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/model.hpp"

namespace relevo::model {

void parse_agent_variables(std::string_view text, std::string_view path, AgentVariables& variables) {
  const auto file = parse_environment_file(text);
  for (const auto& assignment : file.assignments) variables.values.insert_or_assign(assignment.name, assignment.value);
  for (const auto line : file.invalid_lines)
    variables.warnings.push_back(msg::model::environment_line_ignored(path, line));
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
