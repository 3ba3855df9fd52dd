// Runs the agent of a resource directly, for `crm_resource --force-start` and `pcs resource debug-start`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/resource_admin/target.hpp"

namespace relevo::cli::resource_admin {

/// The actions that an administrator can run directly.
enum class AgentAction : std::uint8_t { start, stop, promote, demote, monitor, validate };

/// The parameters of run_agent().
struct AgentRequest {
  Target target{};  ///< must be a primitive
  AgentAction action = AgentAction::monitor;
  std::string check_level{};             ///< OCF_CHECK_LEVEL, unless it is empty
  std::optional<std::string> timeout{};  ///< a duration such as `30s`
};

/// Runs the agent on this node without notifying the cluster, and prints its output.
/// Returns the exit code of the agent, or that of crm_resource if the agent cannot be run.
int run_agent(const AgentRequest& request);

}  // namespace relevo::cli::resource_admin
