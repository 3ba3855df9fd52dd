// Lists the agents of all standards (resource classes) that are installed on this host, and reads their metadata.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::metadata {

/// The name of an agent, such as `ocf:heartbeat:IPaddr2`, `systemd:nginx` or `stonith:fence_ipmilan`.
struct Agent {
  std::string standard, provider, type;  ///< `provider` is empty unless the standard is ocf
};
/// Parses `STANDARD:[PROVIDER:]TYPE`. Fails with `invalid` if the name is malformed. The agent need not be installed.
Result<Agent> parse_agent(std::string_view name);
[[nodiscard]] std::string to_string(const Agent& agent);

/// Returns those of ocf, lsb, service, systemd and stonith that have at least one agent on this host.
[[nodiscard]] std::vector<std::string> standards();
/// Returns the OCF providers. If `type` is given, returns only those that have an agent of that type.
[[nodiscard]] std::vector<std::string> providers(const std::string& type = {});
/// Returns the sorted agent types of a standard. An empty `provider` selects all providers.
[[nodiscard]] std::vector<std::string> types(const std::string& standard, const std::string& provider = {});

/// Returns the agent's metadata as XML. For a service, it is generated from the unit file or init script.
/// Fails with not_found if the agent does not exist or returns no metadata.
Result<std::string> metadata(const Agent& agent);
/// Returns the agent's short description, or an empty string. For speed, it is read from the source of an OCF script
/// where possible, without running the script.
[[nodiscard]] std::string title(const Agent& agent);

/// Adds the variables that the resource manager gives to every agent, from the environment files below `root`.
void add_agent_variables(std::map<std::string, std::string>& environment, const std::string& root);

/// Returns the parameters that this process has in its OCF_RESKEY_NAME and OCF_CHECK_LEVEL variables, by name.
[[nodiscard]] std::map<std::string, std::string> parameters_from_environment();

/// A manual call of an agent, outside the cluster's control.
struct Run {
  Agent agent;
  std::string resource;
  std::string action;                             ///< start, monitor, validate-all and so on
  std::map<std::string, std::string> parameters;  ///< see scheduler::agent_variables(); also OCF_CHECK_LEVEL
  Duration timeout = std::chrono::seconds(60);
  std::string root{};             ///< the value of --root
  bool trace = false;             ///< make a shell agent print its commands on standard error
  bool reads_environment = true;  ///< add parameters_from_environment() to `parameters`, which take precedence
};
/// The exit code and the output of the agent.
struct RunResult {
  int exit_code = 0;
  std::string out, err;
};
/// Runs an OCF agent and waits for it. Fails with `unsupported` for other standards, with not_found if the agent cannot
/// be started, and with `timeout`. Also fails if a signal kills the agent.
Result<RunResult> run(const Run& run);

}  // namespace relevo::metadata
