// Parses the arguments of the commands that clear and rename nodes, and of those for remote nodes and guest nodes.
#include <algorithm>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/cluster/config_target.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/node.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/session/node_removal.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_cluster.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/remote_nodes.hpp"
#include "resmgr/edit/rename_node.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::pcs {
namespace {

/// Runs `cluster node clear`. It succeeds if the CIB does not have the node.
Status clear_node(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("cluster node clear");
  if (auto live = need_live(arguments); !live) return live;
  const auto& name = arguments.words[0];
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (std::ranges::count(edit::node_names(session->document()), name) == 0) return {};
  const auto file = cluster_admin::read_config({.root = arguments.root});
  const auto configured = file ? config::links_in(file->text) : pass(file.error());
  if (!configured) return pass(configured.error());
  if (auto safe = session::check_node_can_be_removed(*session, name); !safe) return safe;
  // A configured node that is offline may still be running resources.
  if (std::ranges::count(configured->nodes, name) != 0 && !arguments.force)
    return fail(msg::edit::forceable(msg::pcs_cluster::node_still_configured(name)));
  if (node_admin::remove_node({.name = name, .force = true, .root = arguments.root}) == 0) return {};
  return fail(msg::pcs_cluster::node_not_cleared(name));
}

Status rename_cib_node(const Arguments& arguments) {
  if (arguments.words.size() != 2 || arguments.words[0].empty()) return usage_error("cluster node rename-cib");
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return edit::rename_node_references(context, arguments.words[0], arguments.words[1]);
  });
}

Status add_remote(Arguments arguments) {
  if (arguments.empty()) return usage_error("cluster node add-remote");
  edit::NewResource connection;
  connection.id = arguments.take();
  const Sections sections(arguments.words, {"op", "meta"});
  auto options = sections.words("");
  auto address = connection.id;
  if (!options.empty() && options.front().find('=') == std::string::npos) {
    address = options.front();
    options.erase(options.begin());
  }
  const auto parameters = parse_pairs(options), meta = parse_pairs(sections.words("meta"));
  if (!parameters || !meta) return pass(parameters ? meta.error() : parameters.error());
  const auto operations = read_operations(sections);
  if (!operations) return pass(operations.error());
  connection.parameters = *parameters;
  connection.meta = *meta;
  connection.operations = *operations;
  connection.only_monitors = arguments.no_default_ops;
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return edit::add_remote_node(context, connection, address, metadata::ask_agent);
  });
}

Status add_guest(Arguments arguments) {
  if (arguments.words.size() < 2) return usage_error("cluster node add-guest");
  const auto name = arguments.take(), resource = arguments.take();
  const auto options = parse_pairs(arguments.words);
  if (!options) return pass(options.error());
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::add_guest_node(context, name, resource, *options); });
}

Status remove_remote_or_guest(const Arguments& arguments) {
  const bool is_guest = arguments.verb().ends_with("-guest");
  if (arguments.words.size() != 1)
    return usage_error(is_guest ? "cluster node remove-guest" : "cluster node remove-remote");
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return is_guest ? edit::remove_guest_node(context, arguments.words[0])
                    : edit::remove_remote_node(context, arguments.words[0]);
  });
}

}  // namespace

CommandTable cluster_node_table() {
  return {
      {"cluster node rename-cib", "NODE NAME", "--force", rename_cib_node,
       "Update constraints, rules, fencing levels and fence devices after NODE has been renamed to NAME."},
      {"cluster node clear", "NODE", "--force", clear_node,
       "Delete a former cluster node from the CIB. With --force, NODE can be an offline node that is still in "
       "cluster.conf.\n"
       "Warning: power off the node before you delete it. Otherwise, its resources can become active on two nodes.",
       without_preview(msg::pcs_cluster::effect_clear_node)},
      {"cluster node add-remote",
       "NAME [ADDRESS] [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...]",
       "--no-default-ops --force", add_remote, help_of_next_row},
      {"cluster node add-guest", "NAME RESOURCE [OPTION=VALUE...]", "", add_guest,
       "Add a remote or guest node to a CIB file (-f) for use with Pacemaker.\n"
       "Relevo itself does not support remote or guest nodes."},
      {"cluster node delete-remote|remove-remote|delete-guest|remove-guest", "NAME", "--force", remove_remote_or_guest,
       "Remove a remote node or a guest node from the CIB. --force removes all nodes with that name or address."},
      {"cluster standby|unstandby", "[NODE...|--all]", "--all --wait", set_node_mode,
       "Put nodes into standby mode, or take them out of it. These are aliases of 'relevo node standby' and 'relevo "
       "node "
       "unstandby'."},
  };
}

}  // namespace relevo::cli::pcs
