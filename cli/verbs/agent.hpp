// What an agent says of itself, as the verbs need it. Finding and asking agents is for those who call them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::verbs {

/// `ocf:heartbeat:IPaddr2` in its parts; only ocf has a provider.
struct Agent {
  std::string standard, provider, type;
  bool operator==(const Agent&) const = default;
};
[[nodiscard]] std::string to_string(const Agent& agent);

struct AgentParameter {
  std::string name, type, default_value, shortdesc, longdesc;
  bool required = false, unique = false, deprecated = false;
  bool secret = false;                 ///< what it holds is for the agent alone
  std::vector<std::string> choices{};  ///< the values that it may have, where the agent names them
  std::string obsoletes{};             ///< the older name that still means the same
};

struct AgentAction {
  std::string name, timeout{}, interval{}, role{}, depth{}, start_delay{};
  bool on_target = false, automatic = false;  ///< set by a fence agent that unfences with its action `on`
};

struct AgentFacts {
  std::string api;  ///< version of the OCF resource agent API that it follows
  std::string shortdesc, longdesc;
  std::vector<AgentParameter> parameters;
  std::vector<AgentAction> actions;

  [[nodiscard]] bool has_action(std::string_view name) const;
};

/// Reads meta-data as the OCF resource agent API describes it. Errors: invalid.
Result<AgentFacts> read_facts(const std::string& metadata);

/// Asks an agent of this machine. Errors: not_found, with the reason.
using AskAgent = std::function<Result<AgentFacts>(const Agent&)>;

}  // namespace relevo::cli::verbs
