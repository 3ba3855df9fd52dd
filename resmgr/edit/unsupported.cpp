// Reports unsupported agents and parameters: as a forceable error in a running cluster, as a warning for a CIB file.
#include "resmgr/edit/unsupported.hpp"

#include "common/message/codes/secret.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/model/unsupported_agents.hpp"

namespace relevo::edit {
namespace {

void report_unsupported(const EditContext& context, const UserMessage& why, const std::string& option,
                        EditResult& change) {
  if (why.empty()) return;
  if (context.live)
    change.add_forceable_error(context, why, option);
  else
    change.warnings.push_back(why);
}

}  // namespace

void check_agent_is_supported(const EditContext& context, const Agent& agent, EditResult& change) {
  report_unsupported(context, model::why_agent_is_unsupported(agent.standard, agent.provider, agent.type), {}, change);
}

void check_parameters_are_supported(const EditContext& context, const Agent& agent, const Pairs& parameters,
                                    EditResult& change) {
  for (const auto& [name, value] : parameters) {
    if (value == model::secret_placeholder) change.warnings.push_back(msg::secret::needs_stored_value(name));
    report_unsupported(context, model::why_parameter_is_unsupported(agent.type, name, value), name, change);
  }
}

}  // namespace relevo::edit
