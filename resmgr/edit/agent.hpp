// Agent names and parsed agent metadata. This module runs no agents: the caller supplies an MetadataLoader function.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::edit {

/// The parts of an agent name such as `ocf:heartbeat:IPaddr2`. Only the ocf standard has a provider.
struct Agent {
  std::string standard, provider, type;
  bool operator==(const Agent&) const = default;
};
/// Returns `STANDARD:PROVIDER:TYPE`, or `STANDARD:TYPE` if there is no provider.
[[nodiscard]] std::string to_string(const Agent& agent);

/// One `<parameter>` element of the agent's metadata.
struct AgentParameter {
  std::string name, type, default_value, shortdesc, longdesc;
  bool required = false, unique = false, deprecated = false;
  bool secret = false;                 ///< the metadata marks the value as private
  std::vector<std::string> choices{};  ///< the allowed values, if the metadata lists them
  std::string obsoletes{};             ///< the deprecated name that this parameter replaces
};

/// One `<action>` element of the agent's metadata, with the suggested operation settings.
struct AgentAction {
  std::string name, timeout{}, interval{}, role{}, depth{}, start_delay{};
  bool on_target = false, automatic = false;  ///< set by a fence agent that unfences with its action `on`
};

/// The parsed metadata of an agent.
struct AgentMetadata {
  std::string api;  ///< the version of the OCF resource agent API that the agent implements
  std::string shortdesc, longdesc;
  std::vector<AgentParameter> parameters;
  std::vector<AgentAction> actions;

  [[nodiscard]] bool has_action(std::string_view name) const;
};

/// Parses metadata in the format of the OCF resource agent API. Errors: invalid.
Result<AgentMetadata> parse_metadata(const std::string& metadata);

/// Returns the metadata of an agent that is installed on this host. Errors: not_found, with the reason.
using MetadataLoader = std::function<Result<AgentMetadata>(const Agent&)>;

}  // namespace relevo::edit
