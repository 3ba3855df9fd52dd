// Names of agents as people type them; see resource_agents.hpp.
#include "resmgr/metadata/resource_agents.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/metadata.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/fence_agents.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::metadata {
namespace {

/// A type alone: the providers that most agents are of come first. Capital letters need not be right.
Result<edit::Agent> from_bare_type(const std::string& typed) {
  auto providers = metadata::providers();
  std::stable_partition(providers.begin(), providers.end(), [](const auto& name) { return name == "pacemaker"; });
  std::stable_partition(providers.begin(), providers.end(), [](const auto& name) { return name == "heartbeat"; });
  for (const bool exactly : {true, false})
    for (const auto& provider : providers)
      for (const auto& type : types("ocf", provider))
        if (exactly ? type == typed : equals_ignoring_case(type, typed)) return edit::Agent{"ocf", provider, type};
  return fail(ErrorKind::not_found, msg::metadata::agent_type_missing(typed));
}

Result<RunResult> validate_fence_device(Run run) {
  const auto decrypted = secrets::substitute_from_files(io::find_root(run.root), run.resource, run.parameters);
  if (!decrypted.status) return pass(decrypted.status.error());
  auto result = validate_fence_parameters(run.agent.type, {run.parameters.begin(), run.parameters.end()});
  if (result)
    for (auto* text : {&result->out, &result->err}) *text = secrets::redact(*text, decrypted.values);
  return result;
}

}  // namespace

Result<edit::Agent> resolve_agent(const std::string& typed) {
  const auto parts = split(typed, ':');
  if (parts.size() == 1 && !typed.empty()) return from_bare_type(typed);
  if (parts.size() == 2 && model::agent_class(parts[0]).has_provider) return from_bare_type(parts[1]);
  const auto agent = parse_agent(typed);
  if (!agent || model::agent_class(agent->standard).id == model::AgentClass::unknown)
    return fail(ErrorKind::invalid, msg::metadata::invalid_agent_name(typed));
  return edit::Agent{agent->standard, agent->provider, agent->type};
}

Result<edit::AgentMetadata> ask_agent(const edit::Agent& agent) {
  const auto metadata = metadata::metadata({agent.standard, agent.provider, agent.type});
  const auto facts = metadata ? edit::parse_metadata(*metadata) : Result<edit::AgentMetadata>(pass(metadata.error()));
  if (facts) return facts;
  return fail(ErrorKind::not_found, msg::metadata::agent_unavailable(to_string(agent), facts.error().reason));
}

Status validate_by_agent(const edit::Agent& agent, const std::string& resource, const edit::Pairs& parameters,
                         const std::string& root) {
  Run run{{agent.standard, agent.provider, agent.type}, resource, "validate-all", {}};
  run.parameters.insert(parameters.begin(), parameters.end());
  run.root = root;
  run.reads_environment = false;
  const auto result = model::is_fence_class(agent.standard) ? validate_fence_device(run) : metadata::run(run);
  if (!result) return pass(result.error());
  if (result->exit_code == 0) return {};
  // Agents mark the sentence that is for people. Source: OCF resource agent API 1.1, "ocf-exit-reason".
  constexpr std::string_view mark = "ocf-exit-reason:";
  std::string said(trim(result->err + result->out));
  if (said.starts_with(mark)) said.erase(0, mark.size());
  const auto failure = msg::metadata::validation_failed(result->exit_code);
  return fail(ErrorKind::invalid, said.empty() ? failure : msg::general::context(failure, said));
}

}  // namespace relevo::metadata
