// Reports unsupported agents and parameters: as a forceable error in a running cluster, as a warning for a CIB file.
#include "cli/verbs/unsupported.hpp"

#include "resmgr/model/unsupported_agents.hpp"

namespace relevo::cli::verbs {
namespace {

void report_unsupported(const Asked& asked, const std::string& why, const std::string& option, Change& change) {
  if (why.empty()) return;
  if (asked.live)
    change.object(asked, why, option);
  else
    change.warnings.push_back(why);
}

}  // namespace

void check_agent_is_supported(const Asked& asked, const Agent& agent, Change& change) {
  report_unsupported(asked, model::why_agent_is_unsupported(agent.standard, agent.provider, agent.type), {}, change);
}

void check_parameters_are_supported(const Asked& asked, const Agent& agent, const Pairs& parameters, Change& change) {
  for (const auto& [name, value] : parameters)
    report_unsupported(asked, model::why_parameter_is_unsupported(agent.type, name, value), name, change);
}

}  // namespace relevo::cli::verbs
