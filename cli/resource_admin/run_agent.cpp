// Builds an agent call from the configuration of a resource, and runs it.
#include "cli/resource_admin/run_agent.hpp"

#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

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

/// Prepares the agent call with the resource's parameters for the local node.
/// A CIB file has no local node, so the first node is used.
metadata::Run run_of(const session::Session& session, const std::string& id, const scheduler::ClusterState& cluster,
                     const scheduler::Resource& resource) {
  metadata::Run run;
  run.agent = {std::string(resource.agent_class), std::string(resource.provider), std::string(resource.type)};
  run.resource = id;
  const auto here = scheduler::find_node(cluster, session.snapshot().local_node).value_or(scheduler::NodeIndex(0));
  if (!cluster.nodes.empty() && !resource.instances.empty())
    for (const auto& [name, value] : scheduler::parameters(cluster, *resource.instances.begin(), here))
      run.parameters.emplace(name, value);
  return run;
}

}  // namespace

int run_agent(const AgentRequest& request) {
  const auto session = open_cib(request.target, Needs::resource);
  if (!session) return session.error();
  const auto& id = request.target.resource;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, id);
  if (!at || cluster.resources[*at].kind != scheduler::ResourceKind::primitive)
    return pacemaker::report("crm_resource", {msg::pacemaker_tool::not_a_primitive(id), ErrorKind::invalid});
  auto run = run_of(*session, id, cluster, cluster.resources[*at]);
  const auto names = names_of(request.action);
  run.action = names.for_agent;
  if (!request.check_level.empty()) run.parameters["OCF_CHECK_LEVEL"] = request.check_level;
  const auto limit = time_limit(request.timeout, run.timeout);
  if (!limit) return pacemaker::report("crm_resource", limit.error());
  run.timeout = *limit;
  const auto result = metadata::run(run);
  if (!result) return pacemaker::report("crm_resource", result.error());
  fmt::print("Operation {} for {} ({}) returned {} ({})\n", names.for_output, id, metadata::to_string(run.agent),
             result->exit_code, model::agent_result(result->exit_code));
  fmt::print("{}", result->out);
  fmt::print(stderr, "{}", result->err);
  return result->exit_code;
}

}  // namespace relevo::cli::resource_admin
