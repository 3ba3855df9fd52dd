// Reads the metadata of a fence agent, and adds the options that every fence device accepts.
#include "resmgr/metadata/fence_agents.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/message/codes/metadata.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_agents.hpp"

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
  // The cluster implements these two actions for every device.
  for (const auto* action : {"start", "stop"})
    if (!parsed->actions.empty() && !parsed->has_action(action)) parsed->actions.push_back({action});
  return parsed;
}

Result<RunResult> validate_fence_parameters(const std::string& type, const edit::Pairs& parameters) {
  if (const auto valid = parse_agent("stonith:" + type); !valid) return pass(valid.error());
  std::string input;
  for (const auto& [name, value] : parameters) {
    const auto line = fmt::format("{}={}", name, value);
    if (line.find_first_of("\r\n") != std::string::npos)
      return fail(ErrorKind::invalid, msg::resource_edit::parameter_has_line_break(name));
    // No parameter may select another action. `option` is the former name of `action`.
    if (trim(name) != "action" && trim(name) != "option" && !name.starts_with("pcmk_")) input += line + "\n";
  }
  // The cluster supplies the target only when it fences a node, but the agents require one for validation.
  if (edit::value_or(parameters, "plug", edit::value_or(parameters, "port")).empty())
    input.insert(0, "nodename=node1\nport=node1\n");
  input += "action=validate-all\n";
  for (const auto* directory : model::fence_agent_dirs) {
    io::ChildSpec spec{fmt::format("{}/{}", directory, type), {}, {{"LC_ALL", "C"}, {"PATH", "/usr/sbin:/usr/bin"}}};
    spec.timeout = std::chrono::seconds(20);
    auto result = io::run_and_wait(spec, input);
    if (result.timed_out) return fail(ErrorKind::timeout, msg::metadata::agent_timed_out(type));
    if (result.started) return RunResult{result.exit_code, std::move(result.out), std::move(result.err)};
  }
  return fail(ErrorKind::not_found, msg::metadata::agent_missing(type));
}

}  // namespace relevo::metadata
