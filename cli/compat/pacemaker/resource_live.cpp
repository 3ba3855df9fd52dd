// The crm_resource commands that need a running cluster (--wait, --cleanup, --refresh and --restart), and --delete.
#include <algorithm>
#include <vector>

#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/resource_admin/location.hpp"
#include "cli/resource_admin/lookup.hpp"
#include "cli/resource_admin/target.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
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

/// Applies the operations, waits until the cluster is idle, and reads the CIB again.
/// The steps of a restart have no guard, because a busy cluster must not prevent the step that starts the resource.
Status apply_and_wait(Call& call, std::vector<cib::Operation> operations, Duration limit) {
  if (!operations.empty())
    if (auto done = call.session.apply(std::move(operations), "crm_resource"); !done) return done;
  if (auto idle = call.session.client().wait_idle(limit); !idle) return idle;
  return call.session.refresh();
}

/// Returns the operations that set target-role, or that remove it if `role` is empty.
std::vector<cib::Operation> role_operations(const Call& call, const std::optional<std::string>& role) {
  const auto& document = call.session.document();
  return role ? cib::edit::set_meta_attribute(document, call.id, "target-role", *role)
              : cib::edit::unset_meta_attribute(document, call.id, "target-role");
}

/// Returns the operations that revert edit::ban(). They restore an existing ban that it would replace.
std::vector<cib::Operation> unban_operations(const cib::Document& document, const edit::MoveRequest& ban) {
  const auto id = fmt::format("cli-ban-{}-on-{}", ban.resource, ban.node);
  std::vector<cib::Operation> operations;
  operations.push_back(
      {cib::Verb::remove, "constraints", fmt::format("<rsc_location id=\"{}\"/>", xml::escape(id)), false, true});
  if (const auto old = xml::find(document.section("constraints"), "rsc_location", id))
    operations.push_back({cib::Verb::create, "constraints", xml::print(old)});
  return operations;
}

/// Returns the ID of the clone or bundle to ban in order to stop the resource on one node.
/// Returns an empty string if the resource has only one instance.
/// Errors: unsupported, if the ban would also stop other members of the clone or bundle.
Result<std::string> resource_to_ban(const Call& call) {
  const auto resource = edit::find_resource(call.session.document(), call.id);
  if (!resource) return pass(resource.error());
  for (auto at = *resource; at; at = at.parent()) {
    const std::string_view kind = at.name();
    if (kind != "clone" && kind != "master" && kind != "bundle") continue;
    std::string id(xml::attribute_or(at, "id"));
    if (at == *resource || (kind != "bundle" && at == resource->parent())) return id;
    return fail(ErrorKind::unsupported, msg::pacemaker_tool::member_restart_unsupported(call.id, id));
  }
  return std::string();
}

/// Returns the nodes on which the resource is active. If `node` is not empty, other nodes are omitted.
std::vector<resource_admin::ActiveAt> active_on(const Call& call, const std::string& node) {
  auto locations = resource_admin::active_nodes(call.session, call.id);
  std::erase_if(locations, [&node](const resource_admin::ActiveAt& at) { return !node.empty() && at.node != node; });
  return locations;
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
  const auto& node = call.node;
  if (!edit::find_resource(call.session.document(), call.id))
    return resource_admin::report_not_found("Resource", call.id);
  const auto banned = node.empty() ? Result<std::string>(std::string()) : resource_to_ban(call);
  if (!banned) return report("crm_resource", banned.error());
  if (active_on(call, node).empty()) {
    write_error(fmt::format("{} is not running {} and so cannot be restarted", call.id,
                            node.empty() ? "anywhere" : "on " + node));
    return exit_no_such_object;
  }
  if (require_client(call, "--restart") == nullptr) return exit_usage;
  // A clone instance has no target-role of its own, so a temporary ban stops it.
  const bool uses_ban = !banned->empty();
  const edit::MoveRequest request{*banned, node};
  const auto unban = uses_ban ? unban_operations(call.session.document(), request) : std::vector<cib::Operation>();
  const auto before = cib::edit::pair_value(
      cib::edit::resource_pairs(call.session.document(), call.id, "meta_attributes"), "target-role");
  const auto stopped = apply_and_wait(
      call, uses_ban ? edit::ban({call.session.document()}, request).operations : role_operations(call, "Stopped"),
      *limit);
  const auto not_stopped = active_on(call, node);
  // Revert the change even if the stop failed or timed out, so that the resource does not remain disabled.
  if (auto read = call.session.refresh(); !read) return report("crm_resource", read.error());
  const auto started = apply_and_wait(call, uses_ban ? unban : role_operations(call, before), *limit);
  if (!stopped) return report("crm_resource", stopped.error());
  if (!started) return report("crm_resource", started.error());
  if (!not_stopped.empty())
    return report("crm_resource", Error(msg::pacemaker_tool::restart_did_not_stop(call.id, not_stopped[0].node)));
  // A resource with one instance may start on another node.
  const auto locations = active_on(call, uses_ban ? node : std::string());
  if (locations.empty()) return report("crm_resource", Error(msg::pacemaker_tool::restart_did_not_start(call.id)));
  if (!call.arguments.has("quiet")) write_line("{} was restarted and is running on {}", call.id, locations[0].node);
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
