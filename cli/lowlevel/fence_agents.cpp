// Reads the metadata of a fence agent, and adds the options that every fence device accepts.
#include "cli/lowlevel/fence_agents.hpp"

#include "cli/catalogue/catalogue.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::lowlevel {

Result<verbs::AgentFacts> ask_fence_agent(const verbs::Agent& agent) {
  const auto metadata = catalogue::metadata({agent.standard, agent.provider, agent.type});
  if (!metadata)
    return fail(ErrorKind::not_found, "Agent 'stonith:{}' is not installed or does not provide valid metadata: {}",
                agent.type, metadata.error().message);
  auto facts = verbs::read_facts(*metadata);
  if (!facts) return facts;
  for (const auto& option : model::fence_device_options())
    facts->parameters.push_back(
        {std::string(option.name), "string", std::string(option.fallback), std::string(option.about), ""});
  // The cluster passes the action and the target node itself, so the configuration need not contain them.
  for (auto& parameter : facts->parameters)
    if (parameter.name == "action" || parameter.name == "port" || parameter.name == "plug") parameter.required = false;
  return facts;
}

}  // namespace relevo::cli::lowlevel
