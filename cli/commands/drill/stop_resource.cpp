// Stops a resource with its agent, with systemctl or with its init script.
#include "cli/commands/drill/stop_resource.hpp"

#include "cli/admin/resource/run_agent.hpp"
#include "cli/session/session.hpp"
#include "cli/support/process.hpp"
#include "common/io/child.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/drill.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/doctor/tool_search.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::drill {
namespace {

/// Returns the command that has the effect of the cluster's own stop operation.
Result<io::ChildSpec> stop_command(const model::AgentClassInfo& agent_class, const std::string& type) {
  const std::map<std::string, std::string> environment{{"PATH", std::string(relevo::doctor::systemd_path)}};
  // The class `service` means the unit if there is one, and otherwise the init script.
  if (!agent_class.uses_init_script ||
      (agent_class.uses_systemd && systemd::is_running() && metadata::unit_metadata(type)))
    return find_tool("systemctl").map([&](const std::string& program) {
      return io::ChildSpec{program, {"stop", "--", model::full_unit_name(type)}, environment};
    });
  if (agent_class.uses_systemd) return io::ChildSpec{"/usr/sbin/service", {type, "stop"}, environment};
  return io::ChildSpec{"/etc/init.d/" + type, {"stop"}, environment};
}

Duration stop_timeout(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource) {
  for (const auto index : cluster.resources[resource].operations)
    if (const auto& op = cluster.operations[index]; op.enabled && op.task == scheduler::AgentTask::stop)
      return op.timeout;
  return scheduler::default_operation(cluster, resource, "stop").timeout;
}

}  // namespace

Status stop_resource(const std::string& primitive, const std::string& root) {
  const auto failure = [&](const UserMessage& cause) {
    return fail(msg::drill::service_stop_failed(primitive, cause));
  };
  const auto session = session::Session::open({"", root});
  if (!session) return failure(session.error().reason);
  if (const auto found = edit::find_resource(session->document(), primitive); !found)
    return failure(found.error().reason);
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  const auto index = scheduler::find_resource(cluster, primitive);
  const auto& agent_class = model::agent_class(index ? cluster.resources[*index].agent_class : "");
  if (!agent_class.is_system_service) {
    const int code =
        resource_admin::run_agent({.target = {primitive, root}, .action = resource_admin::AgentAction::stop});
    return code == 0 ? Status{} : fail(msg::drill::stop_failed(primitive, code));
  }
  auto command = stop_command(agent_class, std::string(cluster.resources[*index].type));
  if (!command) return failure(command.error().reason);
  command->timeout = stop_timeout(cluster, *index);
  const auto result = io::run_and_wait(*command);
  if (!result.started) return failure(result.error);
  if (result.timed_out) return failure(msg::drill::stop_timed_out(command->program));
  fmt::print(stderr, "{}", result.err);
  return result.exit_code == 0 ? Status{} : fail(msg::drill::stop_failed(primitive, result.exit_code));
}

}  // namespace relevo::cli::drill
