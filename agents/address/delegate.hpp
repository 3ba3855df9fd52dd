// Delegates to the standard IPaddr2 (package resource-agents) when a resource uses a feature that this agent lacks.
#pragma once

#include <optional>
#include <string>

#include "agents/lib/ocf.hpp"

namespace relevo::agents::ipaddr2 {

/// Returns the first parameter that requires the standard agent, as NAME=VALUE. The features concerned are addresses
/// shared by several nodes, LVS support, arping and `proto`.
[[nodiscard]] std::optional<std::string> unsupported_parameter(const Call& call);

/// Replaces this process with the standard agent if `call` requires it and it is installed. Otherwise returns, and the
/// caller continues with the action.
void exec_standard_agent(const Call& call);

}  // namespace relevo::agents::ipaddr2
