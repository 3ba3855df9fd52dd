// crm_node: names and ids of nodes, and the quorum; see programs.hpp.
#include <algorithm>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

using node_admin::Node;

/// Implements --list and --partition.
int list_nodes(const Arguments& arguments, bool only_members) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_node", session.error());
  auto nodes = node_admin::cluster_nodes(*session);
  if (only_members) std::erase_if(nodes, [](const Node& node) { return !node.member; });
  const auto list = nodes.empty() ? pugi::xml_node() : xml_result().append_child("nodes");
  std::vector<std::string> names;
  for (const auto& node : nodes) {
    const auto* const state = node.member ? "member" : "lost";
    add_element(list, "node", {{"id", node.id}, {"name", node.name}, {"state", state}});
    if (!only_members) write_line("{} {} {}", node.id, node.name, state);
    names.push_back(node.name);
  }
  std::sort(names.begin(), names.end());
  if (only_members) write_line("{}", join(names, " "));
  return exit_ok;
}

Result<session::Session> open_live(const Arguments& arguments) {
  if (!session::selected_file().empty())
    return fail(ErrorKind::unsupported, msg::pacemaker_tool::file_has_no_local_node());
  return session::Session::open_for_tool(arguments.value("root"));
}

int write_node(const Node& node, const std::string& text) {
  write_line("{}", text);
  add_element(xml_result(), "node-info", {{"nodeid", node.id}, {"uname", node.name}});
  return exit_ok;
}

int show_local_node(const Arguments& arguments, bool as_id) {
  const auto session = open_live(arguments);
  if (!session) return report("crm_node", session.error());
  const auto& name = session->snapshot().local_node;
  for (const auto& node : node_admin::cluster_nodes(*session))
    if (node.name == name) return write_node(node, as_id ? node.id : name);
  if (!as_id) return write_node({"0", name}, name);
  return report("crm_node", {msg::pacemaker_tool::node_not_in_cib(name), ErrorKind::not_found});
}

int show_name_for_id(const Arguments& arguments) {
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_node", session.error());
  const auto id = arguments.value("name-for-id");
  for (const auto& node : node_admin::cluster_nodes(*session))
    if (node.id == id) return write_node(node, node.name);
  return report("crm_node", {msg::pacemaker_tool::node_id_not_in_cib(id), ErrorKind::not_found});
}

int show_quorum(const Arguments& arguments) {
  const auto session = open_live(arguments);
  if (!session) return report("crm_node", session.error());
  const bool quorate = session->snapshot().quorate;
  write_line("{}", quorate ? 1 : 0);
  if (!quorate && arguments.has("verbose")) fmt::print(stderr, "crm_node: {}\n", session->snapshot().quorum_reason);
  add_element(xml_result(), "cluster-info", {{"quorum", quorate ? "true" : "false"}});
  return exit_ok;
}

int remove_node(const Arguments& arguments) {
  if (!arguments.last_of({"name", "cluster-id", "list", "partition", "quorum", "name-for-id"}).empty())
    return report_usage_error("crm_node", msg::pacemaker_tool::node_command_required());
  return node_admin::remove_node(
      {.name = arguments.value("remove"), .force = arguments.has("force"), .root = arguments.value("root")});
}

constexpr tool::ToolCommand node_commands[] = {
    {{"-n, --name", "Print the name of this node"},
     "",
     [](const Arguments& a) { return show_local_node(a, /*as_id=*/false); }},
    {{"-i, --cluster-id", "Print the ID of this node"},
     "",
     [](const Arguments& a) { return show_local_node(a, /*as_id=*/true); }},
    {{"-l, --list", "List all nodes with their ID, name and state (member or lost)"},
     "",
     [](const Arguments& a) { return list_nodes(a, /*only_members=*/false); }},
    // The RabbitMQ agent calls `crm_node -l -p`.
    {{"-p, --partition", "List the members of this partition"},
     "list",
     [](const Arguments& a) { return list_nodes(a, /*only_members=*/true); }},
    {{"-q, --quorum", "Print 1 if this partition has quorum, and 0 otherwise"}, "verbose", show_quorum},
    {{"-N, --name-for-id ID", "Print the name of the node with this ID"}, "", show_name_for_id},
    {{"-R, --remove NAME", "Remove a node that has permanently left the cluster (requires --force)"},
     "force",
     remove_node}};

constexpr Option node_options[] = {
    {"-f, --force", "Confirm --remove"}, {"-V, --verbose", "With -q, explain why there is no quorum"}, quiet_option};

}  // namespace

const tool::Tool crm_node_tool{.name = "crm_node",
                               .introduction =
                                   "Usage: crm_node COMMAND [options]\n"
                                   "Show node names, node IDs and quorum, or remove a node.",
                               .commands = node_commands,
                               .options = node_options,
                               .conflict = tool::CommandConflict::last_given,
                               .refused_if_unused = "remove"};

int crm_node(const std::vector<std::string>& args) { return tool::run(crm_node_tool, args); }

}  // namespace relevo::cli::pacemaker
