// Runs the agent of a resource directly, for `crm_resource --force-start` and `pcs resource debug-start`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "cli/admin/resource/target.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::resource_admin {

/// The actions that an administrator can run directly.
enum class AgentAction : std::uint8_t { start, stop, promote, demote, monitor, validate };

/// The parameters of run_agent().
struct AgentRequest {
  Target target{};  ///< a primitive, or a clone of one
  AgentAction action = AgentAction::monitor;
  std::string check_level{};                       ///< OCF_CHECK_LEVEL, unless it is empty
  std::optional<std::string> timeout{};            ///< a duration such as `30s`
  bool trace = false;                              ///< make a shell agent print the commands that it runs
  bool force = false;                              ///< start, promote or demote a clone even if it is active
  std::map<std::string, std::string> overrides{};  ///< parameters that replace the configured ones
  std::optional<metadata::Agent> agent{};          ///< run this agent instead of a configured resource
};

/// Runs the agent on this node without notifying the cluster, and prints its output.
/// Returns the exit code of the agent, or that of crm_resource if the agent cannot be run.
int run_agent(const AgentRequest& request);

}  // namespace relevo::cli::resource_admin
