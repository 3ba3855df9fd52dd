// The crm_resource commands that run an agent directly on this node: --validate and the --force-* actions.
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Maps each option to the agent action that it runs.
constexpr std::pair<const char*, const char*> agent_actions[] = {
    {"force-start", "start"},   {"force-stop", "stop"},     {"force-promote", "promote"},
    {"force-demote", "demote"}, {"force-check", "monitor"}, {"validate", "validate-all"}};

/// Prepares the agent call with the resource's parameters for the local node.
/// A CIB file has no local node, so the first node is used.
metadata::Run run_of(const Call& call, const scheduler::ClusterState& cluster, const scheduler::Resource& resource) {
  metadata::Run run;
  run.agent = {std::string(resource.agent_class), std::string(resource.provider), std::string(resource.type)};
  run.resource = call.id;
  const auto here = scheduler::find_node(cluster, call.session.snapshot().local_node).value_or(scheduler::NodeIndex(0));
  if (!cluster.nodes.empty() && !resource.instances.empty())
    for (const auto& [name, value] : scheduler::parameters(cluster, *resource.instances.begin(), here))
      run.parameters.emplace(name, value);
  return run;
}

}  // namespace

int run_agent(Call& call) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(call.session.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, call.id);
  if (!at || cluster.resources[*at].kind != scheduler::ResourceKind::primitive)
    return report("crm_resource", {msg::pacemaker_tool::not_a_primitive(call.id), ErrorKind::invalid});
  auto run = run_of(call, cluster, cluster.resources[*at]);
  const char* option = "";
  for (const auto& [name, action] : agent_actions)
    if (call.arguments.has(name)) {
      option = name;
      run.action = action;
    }
  // The optional argument of --force-check and --validate is the check level.
  if (const auto level = call.arguments.value(option); !level.empty()) run.parameters["OCF_CHECK_LEVEL"] = level;
  const auto limit = time_limit(call, run.timeout);
  if (!limit) return report("crm_resource", limit.error());
  run.timeout = *limit;
  const auto result = metadata::run(run);
  if (!result) return report("crm_resource", result.error());
  fmt::print("Operation {} for {} ({}) returned {} ({})\n", option, call.id, metadata::to_string(run.agent),
             result->exit_code, model::agent_result(result->exit_code));
  fmt::print("{}", result->out);
  fmt::print(stderr, "{}", result->err);
  return result->exit_code;
}

}  // namespace relevo::cli::pacemaker::resource
