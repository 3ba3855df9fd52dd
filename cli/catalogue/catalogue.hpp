// The agents that are installed on this machine, of every standard, and what each says of itself as XML.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::catalogue {

/// `ocf:heartbeat:IPaddr2`, `systemd:nginx`, `stonith:fence_ipmilan`.
struct Agent {
  std::string standard, provider, type;  ///< only ocf has providers
};
/// Errors: invalid, it is no such name.
Result<Agent> parse_agent(std::string_view name);
[[nodiscard]] std::string to_string(const Agent& agent);

/// Those that have agents here: ocf, lsb, service, systemd, stonith.
[[nodiscard]] std::vector<std::string> standards();
/// The providers of OCF agents; of those with an agent of this type, when one is given.
[[nodiscard]] std::vector<std::string> providers(const std::string& type = {});
/// Types, sorted. An empty provider means all.
[[nodiscard]] std::vector<std::string> types(const std::string& standard, const std::string& provider = {});

/// The agent's meta-data. Services have none of their own: it is made from what their files say.
/// Errors: not_found, there is no such agent or it does not answer.
Result<std::string> metadata(const Agent& agent);
/// What the agent is, in a few words; empty when it does not say. Quick: of a script it is read, not asked.
[[nodiscard]] std::string title(const Agent& agent);

/// Adds the variables that the resource manager gives to every agent, from the environment files below `root`.
void add_agent_variables(std::map<std::string, std::string>& environment, const std::string& root);

/// An agent run by hand: the cluster does not know of it.
struct Run {
  Agent agent;
  std::string resource;
  std::string action;                             ///< start, monitor, validate-all ...
  std::map<std::string, std::string> parameters;  ///< OCF_CHECK_LEVEL may be among them
  Duration timeout = std::chrono::seconds(60);
};
struct RunResult {
  int exit_code = 0;
  std::string out, err;
};
/// Errors: unsupported, the standard is not ocf; not_found; timeout.
Result<RunResult> run(const Run& run);

}  // namespace relevo::cli::catalogue
