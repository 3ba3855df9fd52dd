// crm_node: names and ids of nodes, and the quorum; see programs.hpp.
#include <algorithm>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/node_admin/node_list.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_node -n | -i | -l | -p | -q | -N ID | -R NAME\n"
    "Show node names, node IDs and quorum, or remove a node.\n"
    "  -n, --name             Print the name of this node\n"
    "  -i, --cluster-id       Print the ID of this node\n"
    "  -l, --list             List all nodes with their ID, name and state (member or lost)\n"
    "  -p, --partition        List the members of this partition\n"
    "  -q, --quorum           Print 1 if this partition has quorum, and 0 otherwise\n"
    "  -N, --name-for-id ID   Print the name of the node with this ID\n"
    "  -R, --remove NAME      Remove a node that has permanently left the cluster (requires --force)\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{{'n', "name"},         {'i', "cluster-id"}, {'l', "list"},
                                             {'p', "partition"},    {'q', "quorum"},     {'N', "name-for-id", true},
                                             {'R', "remove", true}, {'f', "force"},      {'Q', "quiet"},
                                             {'V', "verbose"},      {0, "root", true},   {'h', "help"},
                                             {'?', "help"}};
  return all;
}

using node_admin::Node;

int print_id(const std::vector<Node>& nodes, const std::string& name) {
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name == name; });
  if (found == nodes.end())
    return report("crm_node", {msg::pacemaker_tool::node_not_in_cib(name), ErrorKind::not_found});
  fmt::print("{}\n", found->id);
  return exit_ok;
}

int print_name_of(const std::vector<Node>& nodes, const std::string& id) {
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.id == id; });
  if (found == nodes.end())
    return report("crm_node", {msg::pacemaker_tool::node_id_not_in_cib(id), ErrorKind::not_found});
  fmt::print("{}\n", found->name);
  return exit_ok;
}

int print_partition(const std::vector<Node>& nodes) {
  std::vector<std::string> names;
  for (const auto& node : nodes)
    if (node.member) names.push_back(node.name);
  std::sort(names.begin(), names.end());
  fmt::print("{}\n", join(names, " "));
  return exit_ok;
}

int run(const session::Session& session, const tool::Arguments& arguments, const std::string& command) {
  const auto& snapshot = session.snapshot();
  if (!session.live() && (command == "name" || command == "cluster-id" || command == "quorum"))
    return report("crm_node", {msg::pacemaker_tool::file_has_no_local_node(), ErrorKind::unsupported});
  const auto nodes = node_admin::cluster_nodes(session);
  if (command == "name") fmt::print("{}\n", snapshot.local_node);
  if (command == "quorum") fmt::print("{}\n", snapshot.quorate ? 1 : 0);
  if (command == "name-for-id") return print_name_of(nodes, arguments.value("name-for-id"));
  if (command == "cluster-id") return print_id(nodes, snapshot.local_node);
  if (command == "partition") return print_partition(nodes);
  return exit_ok;
}

}  // namespace

int crm_node(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = tool::CommandLine{"crm_node", usage, options, exit_usage}.begin(args, arguments))
    return *ended;
  // As in Pacemaker, the last query wins: the RabbitMQ agent calls `crm_node -l -p`.
  const auto command = arguments.last_of({"name", "cluster-id", "list", "partition", "quorum", "name-for-id"});
  if (command.empty() != arguments.has("remove"))
    return report_usage_error("crm_node", msg::pacemaker_tool::node_command_required(), usage);
  if (arguments.has("remove"))
    return node_admin::remove_node(
        {.name = arguments.value("remove"), .force = arguments.has("force"), .root = arguments.value("root")});
  if (command == "list") return node_admin::list_nodes(arguments.value("root"));
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_node", session.error());
  return run(*session, arguments, command);
}

}  // namespace relevo::cli::pacemaker
