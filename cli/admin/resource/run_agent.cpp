// Builds an agent call from the configuration of a resource, and runs it.
#include "cli/admin/resource/run_agent.hpp"

#include <algorithm>

#include "cli/admin/resource/location.hpp"
#include "cli/admin/resource/lookup.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/ordering/agent_meta.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// The names of an action.
struct ActionNames {
  const char* for_agent;
  const char* for_output;  ///< the option of crm_resource
};

ActionNames names_of(AgentAction action) {
  switch (action) {
    case AgentAction::start:
      return {"start", "force-start"};
    case AgentAction::stop:
      return {"stop", "force-stop"};
    case AgentAction::promote:
      return {"promote", "force-promote"};
    case AgentAction::demote:
      return {"demote", "force-demote"};
    case AgentAction::validate:
      return {"validate-all", "validate"};
    case AgentAction::monitor:
      break;
  }
  return {"monitor", "force-check"};
}

/// Prepares the agent call with the variables that the cluster would pass on the local node.
/// A CIB file has no local node, so the first node is used.
metadata::Run run_of(const session::Session& session, const std::string& id, const scheduler::ClusterState& cluster,
                     scheduler::ResourceIndex index, AgentAction action) {
  const auto& resource = cluster.resources[index];
  metadata::Run run;
  run.agent = {std::string(resource.agent_class), std::string(resource.provider), std::string(resource.type)};
  run.resource = id;
  if (cluster.nodes.empty() || resource.instances.empty()) return run;
  const auto here = scheduler::find_node(cluster, session.snapshot().local_node).value_or(scheduler::NodeIndex(0));
  auto instance = scheduler::instance_on(cluster, index, here);
  for (const auto named : resource.instances)
    if (cluster.instances[named].name == id) instance = named;
  run.resource = cluster.instances[instance].history_name;
  run.parameters = scheduler::agent_variables(cluster, instance, here, names_of(action).for_agent);
  return run;
}

void add_agent_result(const AgentRequest& request, const metadata::Run& run, const metadata::RunResult& result) {
  auto action = pacemaker::add_element(
      pacemaker::xml_result(), "resource-agent-action",
      {{"action", names_of(request.action).for_output}, {"class", run.agent.standard}, {"type", run.agent.type}});
  pacemaker::add_optional_attribute(action, "rsc", request.target.resource);
  pacemaker::add_optional_attribute(action, "provider", run.agent.provider);
  const auto overrides = action.append_child("overrides");
  for (const auto& [name, value] : request.overrides)
    pacemaker::add_optional_attribute(pacemaker::add_element(overrides, "override", {{"name", name}, {"value", value}}),
                                      "rsc", request.target.resource);
  const auto code = std::to_string(result.exit_code);
  pacemaker::add_element(action, "agent-status",
                         {{"code", code},
                          {"message", model::agent_result(result.exit_code)},
                          {"execution_code", "0"},
                          {"execution_message", "complete"}});
  if (result.out.empty() && result.err.empty()) return;
  const auto command = pacemaker::add_element(action, "command", {{"code", code}});
  for (const auto& [source, text] : {std::pair("stdout", &result.out), std::pair("stderr", &result.err)})
    if (!text->empty())
      pacemaker::add_optional_attribute(pacemaker::add_text_element(command, "output", *text), "source", source);
}

/// Completes the call from the request, runs the agent and prints the result. Returns the exit code.
int execute(const AgentRequest& request, metadata::Run run) {
  const auto names = names_of(request.action);
  run.action = names.for_agent;
  run.root = request.target.root;
  run.trace = request.trace;
  for (const auto& [name, value] : request.overrides) run.parameters[name] = value;
  if (!request.check_level.empty()) run.parameters["OCF_CHECK_LEVEL"] = request.check_level;
  const auto limit = time_limit(request.timeout, run.timeout);
  if (!limit) return pacemaker::report("crm_resource", limit.error());
  run.timeout = *limit;
  const auto result = metadata::run(run);
  if (!result) return pacemaker::report("crm_resource", result.error());
  pacemaker::write_line("Operation {}{} ({}) returned {} ({})", names.for_output,
                        request.agent ? "" : " for " + request.target.resource, metadata::to_string(run.agent),
                        result->exit_code, model::agent_result(result->exit_code));
  pacemaker::write_text(result->out);
  if (pacemaker::xml_result())
    add_agent_result(request, run, *result);
  else
    fmt::print(stderr, "{}", result->err);
  return result->exit_code;
}

bool may_activate(AgentAction action) {
  return action == AgentAction::start || action == AgentAction::promote || action == AgentAction::demote;
}

}  // namespace

int run_agent(const AgentRequest& request) {
  if (request.agent) {
    metadata::Run run;
    run.agent = *request.agent;
    run.resource = "test";
    return execute(request, std::move(run));
  }
  const auto session = open_cib(request.target, Needs::resource);
  if (!session) return session.error();
  auto id = request.target.resource;
  const auto cluster = cluster_state_of(*session);
  auto at = find_named_resource(cluster, id);
  if (at && cluster.resources[*at].kind == scheduler::ResourceKind::clone && !cluster.resources[*at].children.empty()) {
    if (may_activate(request.action) && !request.force && !active_nodes(*session, id).empty()) {
      pacemaker::write_error(fmt::format("crm_resource: {}", msg::tool_option::clone_already_active(id)));
      return pacemaker::exit_unsafe;
    }
    at = cluster.resources[*at].children[0];
    id = cluster.resources[*at].id;
  }
  if (!at || cluster.resources[*at].kind != scheduler::ResourceKind::primitive)
    return pacemaker::report("crm_resource", {msg::pacemaker_tool::not_a_primitive(id), ErrorKind::unsupported});
  return execute(request, run_of(*session, id, cluster, *at, request.action));
}

}  // namespace relevo::cli::resource_admin
