// The crm_resource commands that need a running cluster (--wait, --cleanup, --refresh and --restart), and --delete.
#include <algorithm>
#include <vector>

#include "cli/admin/resource/location.hpp"
#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "cli/admin/resource/target.hpp"
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/procedure/restart.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Returns the connection to the cluster. For a CIB file, prints that the option `what` needs one and returns null.
resmgr::Client* require_client(Call& call, const char* what) {
  if (call.session.live()) return &call.session.client();
  write_error(fmt::format("crm_resource: {}", msg::pacemaker_tool::running_cluster_required(what)));
  return nullptr;
}

/// The default timeout for --wait and --restart.
constexpr Duration default_wait_timeout = std::chrono::hours(1);

/// Returns the resource to clean up. Without --force, this is the outermost group, clone or bundle.
std::string cleanup_scope(const Call& call) {
  auto resource = edit::find_resource(call.session.document(), call.id).value_or(pugi::xml_node());
  if (!resource || call.arguments.has("force")) return call.id;
  while (const auto parent = edit::parent_resource(resource)) resource = parent;
  return std::string(xml::attribute_or(resource, "id"));
}

/// Implements --cleanup, or with `whole_history` --refresh.
int clean_up_history(Call& call, bool whole_history) {
  if (call.arguments.has("operation")) return refuse_one_operation("crm_resource");
  if (!call.session.live() && whole_history && call.id.empty()) {
    print_warning(msg::tool_option::refresh_skipped());
    return exit_ok;
  }
  auto* client = require_client(call, whole_history ? "--refresh" : "--cleanup");
  if (client == nullptr) return exit_usage;
  const auto& document = call.session.document();
  const auto& node = call.node;
  if (auto cleaned = client->cleanup(cleanup_scope(call), node, whole_history); !cleaned)
    return report("crm_resource", cleaned.error());
  // Like Pacemaker, list every node, including those that had no failure to clear.
  if (call.id.empty())
    write_line("Cleaned up all resources on {}", node.empty() ? "all nodes" : node);
  else
    for (const auto& name : node.empty() ? edit::node_names(document) : std::vector{node})
      write_line("Cleaned up {} on {}", call.id, name);
  return exit_ok;
}

/// Prints why a restart has failed. Some errors have a wording or an exit code on which scripts rely.
int report_restart_error(const Call& call, const Error& error) {
  const auto& reason = error.reason;
  if (reason.is(msg::procedure::restart_not_running) || reason.is(msg::procedure::restart_not_running_on_node)) {
    write_error(fmt::format("{} is not running {} and so cannot be restarted", call.id,
                            call.node.empty() ? "anywhere" : "on " + call.node));
    return exit_no_such_object;
  }
  if (reason.is(msg::procedure::unmanaged)) {
    const auto locations = resource_admin::active_nodes(call.session, reason.argument("resource").text());
    const auto node = call.node.empty() && !locations.empty() ? locations.front().node : call.node;
    return report("crm_resource", Error(msg::pacemaker_tool::restart_did_not_stop(call.id, node)));
  }
  return report("crm_resource", error);
}

/// Waits until no action is pending. Nothing runs the actions of a CIB file, so a file with any times out at once.
Status wait_until_idle(session::Session& session, Duration limit) {
  if (session.live()) return session.client().wait_idle(limit);
  const auto cluster = resource_admin::cluster_state_of(session);
  const auto plan = scheduler::plan(session.document(), cluster);
  const auto is_pending = [](const auto& action) {
    return action.runnable && action.task != scheduler::Task::milestone;
  };
  if (std::none_of(plan.actions.begin(), plan.actions.end(), is_pending)) return {};
  return fail(ErrorKind::timeout, msg::tool_option::file_has_pending_actions());
}

}  // namespace

int wait(Call& call) {
  const auto limit = resource_admin::time_limit(option_value(call.arguments, "timeout"), default_wait_timeout);
  const auto done = limit ? wait_until_idle(call.session, *limit) : Status(pass(limit.error()));
  return done ? exit_ok : report("crm_resource", done.error());
}

int cleanup(Call& call) { return clean_up_history(call, false); }
int refresh(Call& call) { return clean_up_history(call, true); }

int restart(Call& call) {
  const auto limit = resource_admin::time_limit(option_value(call.arguments, "timeout"), default_wait_timeout);
  if (!limit) return report("crm_resource", limit.error());
  if (!edit::find_resource(call.session.document(), call.id))
    return resource_admin::report_not_found("Resource", call.id);
  auto steps = procedure::restart(call.id, call.node);
  // As in Pacemaker, an invalid request is reported even for a CIB file.
  if (!call.session.live())
    if (const auto edits = steps.planned_edits(call.session.document(), io::local_now()); !edits)
      return report_restart_error(call, edits.error());
  if (require_client(call, "--restart") == nullptr) return exit_usage;
  if (const auto done = resource_admin::run_procedure(call.session, steps, {"crm_resource", *limit}); !done)
    return report_restart_error(call, done.error());
  const auto locations = resource_admin::active_nodes(call.session, call.id);
  // A resource with one instance may have started on another node.
  auto at = std::ranges::find(locations, call.node, &resource_admin::ActiveAt::node);
  if (at == locations.end()) at = locations.begin();
  if (at != locations.end() && !call.arguments.has("quiet"))
    write_line("{} was restarted and is running on {}", call.id, at->node);
  return exit_ok;
}

int remove(Call& call) {
  const auto element = edit::find_resource(call.session.document(), call.id);
  const auto type = call.arguments.value("resource-type");
  if (call.id.empty() || type.empty())
    return report_usage_error("crm_resource", msg::tool_option::requires_option(
                                                  "--delete", call.id.empty() ? "--resource" : "--resource-type"));
  if (!element) {
    const auto cluster = resource_admin::cluster_state_of(call.session);
    if (const auto at = resource_admin::find_named_resource(cluster, call.id); at && !cluster.resources[*at].orphan)
      return report_usage_error("crm_resource", msg::tool_option::instance_not_deletable(
                                                    call.id, cluster.resources[scheduler::top_of(cluster, *at)].id));
    // As in Pacemaker 3, a script can repeat a deletion.
    print_warning(msg::tool_option::nothing_to_delete(call.id));
    return exit_ok;
  }
  if (type != element->name())
    return report_usage_error("crm_resource", msg::pacemaker_tool::resource_type_mismatch(call.id, element->name()));
  return resource_admin::update_configuration(call.session, call.id, [&] {
    // A concurrent change can move the resource into a group or a clone, so each attempt looks up its path.
    std::vector<cib::Operation> operations;
    if (const auto current = edit::find_resource(call.session.document(), call.id))
      operations.push_back({cib::Verb::remove, xml::path_of(*current), ""});
    return operations;
  });
}

}  // namespace relevo::cli::pacemaker::resource
