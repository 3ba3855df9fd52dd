// Parses the arguments of the commands that clear and rename nodes, and of those for remote nodes and guest nodes.
#include "cli/compat/pcs/cluster_node.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/cluster_admin/config_target.hpp"
#include "cli/compat/pcs/cluster_config.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/node_admin/node_list.hpp"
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

Status remove_remote(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("cluster node remove-remote");
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::remove_remote_node(context, arguments.words[0]); });
}

Status remove_guest(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("cluster node remove-guest");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_guest_node(context, arguments.words[0]); });
}

const std::map<std::string, std::function<Status(Arguments)>>& cluster_node_subcommands() {
  static const std::map<std::string, std::function<Status(Arguments)>> table{
      {"clear", clear_node},      {"rename-cib", rename_cib_node},  {"rename-corosync", rename_corosync_node},
      {"add-remote", add_remote}, {"delete-remote", remove_remote}, {"remove-remote", remove_remote},
      {"add-guest", add_guest},   {"delete-guest", remove_guest},   {"remove-guest", remove_guest}};
  return table;
}

}  // namespace

bool is_cluster_node_subcommand(const std::string& word) { return cluster_node_subcommands().contains(word); }

Status cluster_node_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (!is_cluster_node_subcommand(verb)) return unknown_subcommand("cluster node", verb);
  return cluster_node_subcommands().at(verb)(std::move(arguments));
}

}  // namespace relevo::cli::pcs
