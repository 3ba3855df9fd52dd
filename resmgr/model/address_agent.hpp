// Recognizes the resource agents that manage a virtual IP.
#pragma once

#include <string_view>

#include "resmgr/model/agent_class.hpp"

namespace relevo::model {

/// Returns whether the agent is IPaddr2 or IPaddr.
[[nodiscard]] inline bool is_address_agent(std::string_view standard, std::string_view provider,
                                           std::string_view type) {
  return agent_class(standard).id == AgentClass::ocf && provider == "heartbeat" && type.starts_with("IPaddr");
}

}  // namespace relevo::model
