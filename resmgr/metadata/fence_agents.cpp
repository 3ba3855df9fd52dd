// Reads the metadata of a fence agent, and adds the options that every fence device accepts.
#include "resmgr/metadata/fence_agents.hpp"

#include "common/message/codes/metadata.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::metadata {

Result<edit::AgentMetadata> fence_agent_metadata(const edit::Agent& agent) {
  const auto metadata = metadata::metadata({agent.standard, agent.provider, agent.type});
  if (!metadata)
    return fail(ErrorKind::not_found,
                msg::metadata::agent_unavailable("stonith:" + agent.type, metadata.error().reason));
  auto parsed = edit::parse_metadata(*metadata);
  if (!parsed) return parsed;
  for (const auto& option : model::fence_device_options())
    parsed->parameters.push_back(
        {std::string(option.name), "string", std::string(option.default_value), std::string(option.description), ""});
  // The cluster passes the action and the target node itself, so the configuration need not contain them.
  for (auto& parameter : parsed->parameters)
    if (parameter.name == "action" || parameter.name == "port" || parameter.name == "plug") parameter.required = false;
  return parsed;
}

}  // namespace relevo::metadata
