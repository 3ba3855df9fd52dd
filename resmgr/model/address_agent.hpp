// Recognizes the resource agents that manage a virtual IP.
#pragma once

#include <string_view>

#include "resmgr/model/agent_class.hpp"

namespace relevo::model {

/// Returns the parameter that has the virtual IP, or an empty text if the agent manages none.
[[nodiscard]] inline std::string_view address_parameter(std::string_view standard, std::string_view provider,
                                                        std::string_view type) {
  if (agent_class(standard).id != AgentClass::ocf || provider != "heartbeat") return {};
  return type == "IPaddr2" || type == "IPaddr" ? "ip" : type == "IPv6addr" ? "ipv6addr" : "";
}

/// Returns whether the agent is IPaddr2 or IPaddr.
[[nodiscard]] inline bool is_address_agent(std::string_view standard, std::string_view provider,
                                           std::string_view type) {
  return address_parameter(standard, provider, type) == "ip";
}

/// Returns whether the agent is IPaddr2, which is part of Relevo.
[[nodiscard]] inline bool is_builtin_address_agent(std::string_view standard, std::string_view provider,
                                                   std::string_view type) {
  return type == "IPaddr2" && is_address_agent(standard, provider, type);
}

/// A meta attribute of groups. With it, consecutive virtual IPs in the group do not wait for each other.
inline constexpr const char* parallel_addresses_attribute = "relevo-parallel-addresses";

}  // namespace relevo::model
