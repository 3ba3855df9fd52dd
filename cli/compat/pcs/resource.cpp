// Declares the `pcs resource` commands, and implements the short ones.
#include "cli/compat/pcs/resource.hpp"

#include <fmt/format.h>

#include "cli/compat/pcs/cib_element.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/resource_agents.hpp"
#include "cli/compat/pcs/resource_bundle.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_create.hpp"
#include "cli/compat/pcs/resource_delete.hpp"
#include "cli/compat/pcs/resource_group_clone.hpp"
#include "cli/compat/pcs/resource_move.hpp"
#include "cli/compat/pcs/resource_relations.hpp"
#include "cli/compat/pcs/resource_relocate.hpp"
#include "cli/compat/pcs/resource_state.hpp"
#include "cli/compat/pcs/resource_update.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/admin/resource/enable_manage.hpp"
#include "cli/session/move_simulation.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::cli::pcs {
namespace {

/// Lists the other resources that disabling `ids` would affect.
Status print_affected_resources(const session::Session& session, const std::vector<std::string>& ids, bool only_stops) {
  const auto& document = session.document();
  const auto change = edit::disable({document}, ids);
  if (!change.errors.empty()) return fail(ErrorKind::invalid, join_messages(change.errors, "\nError: "));
  const auto others = session::others_affected(document, change.operations, ids, only_stops, session.conditions());
  if (!others) return pass(others.error());
  for (const auto& id : *others) fmt::print("{}\n", id);
  return {};
}

Status set_managed(const Arguments& arguments) {
  const auto change = arguments.verb() == "manage" ? resource_admin::manage : resource_admin::unmanage;
  return change(arguments, arguments.words, arguments.has("--monitor"));
}

Status move_resource(const Arguments& arguments) {
  return resource_move(arguments, arguments.verb() == "move-with-constraint");
}

Status clean_up_resource(const Arguments& arguments) {
  return resource_cleanup(arguments, arguments.verb() == "refresh");
}

}  // namespace

Status resource_enable(const Arguments& arguments) {
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  return resource_admin::enable(arguments, edit::with_tags_expanded(session->document(), arguments.words));
}

Status resource_disable(const Arguments& arguments) {
  using resource_admin::DisableCheck;
  const bool safe = arguments.verb() == "safe-disable";
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  // The checks of --safe and --wait need the members of a tag.
  const auto ids = edit::with_tags_expanded(session->document(), arguments.words);
  const auto check = arguments.has("--no-strict")      ? DisableCheck::stops
                     : safe || arguments.has("--safe") ? DisableCheck::any_effect
                                                       : DisableCheck::none;
  if (arguments.has("--brief") && !ids.empty()) {
    if (arguments.plan) return print_affected_resources(*session, ids, check == DisableCheck::stops);
    if (check == DisableCheck::none) print_warning(msg::resource_edit::brief_has_no_effect());
  }
  return resource_admin::disable(arguments, ids, arguments.has("--simulate") ? DisableCheck::none : check);
}

CommandTable resource_table() {
  constexpr auto clears_failures =
      without_preview(msg::pcs::effect_cleanup, "relevo simulate --cleanup RESOURCE");
  const StatusHandler relocate = with_command_words(2, resource_relocate);
  return {
      {"resource,resource status", "[status [RESOURCE|TAG] [node=NODE]]", "--hide-inactive --node --json",
       [](const Arguments& a) { return status_resources(a); },
       "Show which resources run on which nodes. --hide-inactive omits stopped resources.", default_listing},
      {"resource config,resource show", "[RESOURCE...]", "--output-format --show-secrets", resource_config,
       "Show the resource configuration as text, as commands, or as JSON.\n"
       "Passwords in ordinary parameters are always shown. With --show-secrets, root also sees secret parameters.",
       read_only},
      {"resource create",
       "NAME [CLASS:[PROVIDER:]]AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] "
       "[clone|promotable [ID] [meta] [OPTION=VALUE...] | group ID "
       "[before RESOURCE | after RESOURCE] | --group ID [--before RESOURCE | --after RESOURCE] | bundle ID]",
       "--group --before --after --with --disabled --no-default-ops --wait --future --agent-validation --force",
       resource_create,
       "Create a resource and start it.\n"
       "To run a systemd unit behind a virtual IP in one step, run 'relevo service add UNIT --vip ADDRESS'.\n"
       "  --with RESOURCE     Colocate the new resource with RESOURCE, and start it after RESOURCE\n"
       "  --group ID          Add the resource to a group, and create the group if necessary\n"
       "  clone               Run an instance of the resource on every node\n"
       "  promotable          Create a clone whose instances can be promoted\n"
       "  --disabled          Do not start the resource\n"
       "  --no-default-ops    Do not add the agent's default operations, except monitor\n"
       "  --future            Treat 'meta' options after 'clone' or 'promotable' as clone meta attributes\n"
       "  --agent-validation  Do not create the resource if the agent's validate-all action fails\n"
       "Example: relevo resource create VIP IPaddr2 ip=10.0.0.100\n"
       "Example: relevo resource create web systemd:nginx --with VIP"},
      {"resource delete|remove", "RESOURCE...", "--force --no-stop", resource_delete,
       "Stop resources and delete them, together with the constraints that refer to them.\n"
       "The resources are also removed from tags, ACLs and fencing levels.\n"
       "--no-stop or --force deletes the resources without waiting for them to stop."},
      {"resource update", "RESOURCE [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...]",
       "--wait --agent-validation --force", resource_update,
       "Change the parameters of a resource. An empty value removes a parameter.\n"
       "An 'op' clause replaces the first existing operation that has the same action and role.\n"
       "Example: relevo resource update VIP ip=10.0.0.101"},
      {"resource meta", "RESOURCE OPTION=VALUE...", "--wait --force", resource_meta,
       "Set meta attributes of a resource, such as resource-stickiness or migration-threshold.\n"
       "Example: relevo resource meta web resource-stickiness=100"},
      {"resource description", "RESOURCE [TEXT]", "", resource_description,
       "Set the description of a resource, or print it if TEXT is omitted. An empty TEXT removes the description."},
      {"resource op add", "RESOURCE ACTION [OPTION=VALUE...]", "--force", resource_op_add,
       "Add an operation to a resource. To add a second operation with the same action and role, use --force.\n"
       "Example: relevo resource op add web monitor interval=30s"},
      {"resource op remove|delete", "RESOURCE ACTION [OPTION=VALUE...]", "", resource_op_remove, help_of_next_row},
      {"resource op remove|delete", "OPERATION_ID", "", resource_op_remove, "Remove an operation from a resource."},
      {"resource group add", "GROUP RESOURCE... [--before RESOURCE | --after RESOURCE]", "--before --after --wait",
       resource_group_add,
       "Add resources to a group, and create the group if necessary.\n"
       "The members of a group run on the same node and start in order.\n"
       "Example: relevo resource group add website VIP web"},
      {"resource group remove|delete", "GROUP [RESOURCE...]", "--wait", resource_ungroup, help_of_next_row},
      {"resource ungroup", "GROUP [RESOURCE...]", "--wait", resource_ungroup,
       "Remove the named resources, or all resources, from a group without deleting them."},
      {"resource group list", "", "", resource_group_list, "List the groups and their members.", read_only},
      {"resource clone", "RESOURCE|GROUP [ID] [meta] [OPTION=VALUE...]", "--wait --force", resource_clone,
       "Clone a resource or group, so that it runs on several nodes. By default, one instance runs on every node."},
      {"resource promotable", "RESOURCE|GROUP [ID] [meta] [OPTION=VALUE...]", "--wait --force", resource_clone,
       "Create a promotable clone, for example for a database with a primary and replicas."},
      {"resource unclone", "CLONE|RESOURCE|GROUP", "--wait", resource_unclone,
       "Convert a clone back into a single resource or group.\n"
       "If you name a member of a cloned group, only that member is removed from the clone."},
      {"resource bundle create",
       "BUNDLE container docker|podman image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] "
       "[port-map OPTION=VALUE...]... [storage-map OPTION=VALUE...]... [meta OPTION=VALUE...]",
       "--disabled --wait --force", resource_bundle, help_of_next_row},
      {"resource bundle reset",
       "BUNDLE container image=IMAGE [OPTION=VALUE...] [network OPTION=VALUE...] [port-map OPTION=VALUE...]... "
       "[storage-map OPTION=VALUE...]... [meta OPTION=VALUE...]", "--disabled --wait --force", resource_bundle,
       help_of_next_row},
      {"resource bundle update",
       "BUNDLE [container OPTION=VALUE...] [network OPTION=VALUE...] "
       "[port-map|storage-map add OPTION=VALUE...|remove ID...]... [meta OPTION=VALUE...]", "--wait --force",
       resource_bundle,
       "Create, reset or update a container bundle. Running a resource inside a bundle is not supported yet."},
      {"resource enable", "RESOURCE...", "--wait", resource_enable, "Allow resources to start."},
      {"resource disable", "RESOURCE... [--safe [--no-strict]]", "--safe --no-strict --simulate --wait --brief --force",
       resource_disable,
       "Stop resources and keep them stopped. --simulate previews the change without applying it.\n"
       "--safe refuses the change if other resources would move or stop. --no-strict allows other resources to "
       "move.\n"
       "--simulate with --brief lists only the other resources that would be affected."},
      {"resource safe-disable", "RESOURCE...", "--no-strict --wait --simulate --brief --force", resource_disable,
       "Disable resources only if no other resource would move or stop. --no-strict allows other resources to move."},
      {"resource manage|unmanage", "RESOURCE...", "--monitor", set_managed,
       "Put resources into managed or unmanaged mode. The cluster does not start, stop or recover unmanaged "
       "resources.\n"
       "--monitor also enables or disables their monitor operations."},
      {"resource restart", "RESOURCE [NODE] [--wait=SECONDS]", "--wait", resource_restart,
       "Stop a resource and start it again. For a clone, name a node to restart only the instance on that node.",
       without_preview(msg::pcs::effect_restart, "relevo resource disable RESOURCE --plan")},
      {"resource move", "RESOURCE [NODE]", "--promoted --wait --strict --node", move_resource,
       "Move a resource to another node, without leaving a constraint behind.\n"
       "The resource may move back if its stickiness is too low. --strict refuses a move that affects other "
       "resources.\n"
       "Example: relevo resource move web node2"},
      {"resource move-with-constraint", "RESOURCE [NODE] [lifetime=PT10M]", "--promoted --wait --strict --node",
       move_resource,
       "Move a resource by creating a location constraint.\n"
       "The constraint remains until its lifetime expires or you run 'relevo resource clear'."},
      {"resource ban", "RESOURCE [NODE] [lifetime=PT10M]", "--promoted --wait --node", resource_ban,
       "Prevent a resource from running on a node. NODE defaults to the resource's current node.\n"
       "The ban remains until its lifetime expires or you run 'relevo resource clear'.\n"
       "Example: relevo resource ban web node1 lifetime=PT1H"},
      {"resource clear", "RESOURCE [NODE]", "--promoted --expired --wait --node", resource_clear,
       "Remove the constraints that 'ban' and 'move-with-constraint' created. --expired removes only expired "
       "constraints."},
      {"resource cleanup,stonith cleanup", "[RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]",
       "--strict --node --wait", clean_up_resource,
       "Clear resource failures, so that the cluster tries to start the failed resources again.\n"
       "If RESOURCE is in a group, the command affects the whole group. --strict limits the command to RESOURCE.\n"
       "Example: relevo resource cleanup web node=node1", clears_failures},
      {"resource refresh,stonith refresh", "[RESOURCE] [node=NODE]", "--strict --node --wait", clean_up_resource,
       "Discard the operation history of resources and probe their state again.\n"
       "If RESOURCE is in a group, the command affects the whole group. --strict limits the command to RESOURCE.",
       clears_failures},
      {"resource failcount,stonith failcount", "[show [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]]",
       "--full --node", resource_failcount, "Show resource fail counts. --full lists each operation separately.",
       read_only},
      {"resource failcount reset|delete,stonith failcount reset|delete", "[RESOURCE] [node=NODE]", "--node --wait",
       with_command_words(2, resource_failcount),
       "Reset resource fail counts. This is the same as 'relevo resource cleanup --strict'.", clears_failures},
      {"resource utilization", "[RESOURCE]", "", resource_utilization,
       "Show the utilization attributes of one resource or of all resources.", read_only},
      {"resource utilization", "RESOURCE NAME=NUMBER...", "", resource_utilization,
       "Set the utilization attributes of a resource (the capacity that it requires).\n"
       "Utilization is ignored unless the placement-strategy property is set."},
      {"resource relocate show|dry-run|run", "[RESOURCE...]", "--wait", relocate,
       "Move resources to their preferred nodes, ignoring stickiness. 'show' and 'dry-run' only preview the moves."},
      {"resource relocate clear", "", "", relocate,
       "Remove the constraints that an interrupted 'relevo resource relocate run' left behind."},
      {"resource relations", "RESOURCE", "--full", resource_relations,
       "Show a tree of the resources that are related to RESOURCE through constraints or groups.", read_only},
      {"resource debug-start|debug-stop|debug-monitor|debug-promote|debug-demote", "RESOURCE", "--full --force",
       with_command_words(1, resource_debug),
       "Run a resource's agent directly on this node and show its output. --full traces a shell agent.\n"
       "--force runs the agent of a clone even if the clone is active.\n"
       "Warning: this bypasses the cluster. Starting a resource that is running on another node can corrupt data.",
       without_preview(msg::pcs::effect_run_resource_agent)},
      {"resource list", "[FILTER]", "--nodesc", resource_list,
       "List the resource agents that are installed on this node. --nodesc omits their descriptions.", reads_host},
      {"resource describe", "[CLASS:[PROVIDER:]]AGENT", "--full", resource_describe,
       "Show the parameters of a resource agent.\n"
       "Example: relevo resource describe IPaddr2", reads_host},
      {"resource standards", "", "", resource_names, "List the supported agent standards.", reads_host},
      {"resource providers", "", "", resource_names, "List the installed OCF providers.", reads_host},
      {"resource agents", "[CLASS[:PROVIDER]]", "", resource_names,
       "List the names of all agents, or those of one standard or provider.", reads_host},
      usage_fallback("resource bundle", "resource bundle"),
      usage_fallback("resource relocate", "resource relocate"),
  };
}

}  // namespace relevo::cli::pcs
