// The environment variables that an administrator defines for all resource, fence and alert agents.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::model {

/// Environment variables by name.
using Environment = std::map<std::string, std::string>;

/// The result of reading the environment files.
struct AgentVariables {
  Environment values;
  std::vector<UserMessage> warnings;  ///< about ignored lines and unreadable files; they never contain a value
};

/// Parses `[export] NAME=VALUE` lines into `variables`. Quotes, backslashes and comments work as in a shell, and
/// nothing is expanded. `path` is used in warnings.
void parse_agent_variables(std::string_view text, std::string_view path, AgentVariables& variables);

/// Reads /etc/sysconfig/pacemaker, /etc/default/pacemaker and /etc/relevo/agents.env below `root`. A later file
/// overrides an earlier one, and a missing file is skipped.
[[nodiscard]] AgentVariables read_agent_variables(
    const std::string& root, const std::function<Result<std::string>(const std::string& path)>& read_file);

/// Adds `variables` to an agent's environment. The cluster's own variables win, except for the locale and the log
/// settings. A new PATH keeps `tools_directory` in front, so that agents still call this cluster's tools.
void add_agent_variables(Environment& environment, const Environment& variables, const std::string& tools_directory);

}  // namespace relevo::model
