// crm_node: names and ids of nodes, and the quorum; see programs.hpp.
#include <algorithm>

#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_node -n | -i | -l | -p | -q | -N ID | -R NAME\n"
    "  -n, --name             this node's name\n"
    "  -i, --cluster-id       this node's id\n"
    "  -l, --list             all nodes: id, name, member or lost\n"
    "  -p, --partition        the names of the members of this partition\n"
    "  -q, --quorum           1 when this partition has quorum, else 0\n"
    "  -N, --name-for-id ID   the name of the node with this id\n"
    "  -R, --remove NAME      forget a node that has left for good (needs --force)\n"
    "      --root DIR         the cluster whose files are below DIR\n"
    "  -h, --help\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{{'n', "name"},         {'i', "cluster-id"}, {'l', "list"},
                                             {'p', "partition"},    {'q', "quorum"},     {'N', "name-for-id", true},
                                             {'R', "remove", true}, {'f', "force"},      {'Q', "quiet"},
                                             {'V', "verbose"},      {0, "root", true},   {'h', "help"},
                                             {'?', "help"}};
  return all;
}

bool is_member(const cib::Document& document, std::string_view id) {
  const auto state = xml::child(document.section("status"), "node_state", id);
  const auto value = xml::attribute_or(state, "in_ccm", "false");
  return parse_bool(value).value_or(parse_uint(value).value_or(0) > 0);  // a time since 2.1.7, before it true or false
}

struct Node {
  std::string id, name;
  bool member = false;
};

std::vector<Node> nodes_of(const session::Session& session) {
  const auto& document = session.document();
  const auto& snapshot = session.snapshot();
  // The CIB of a node that is cut off still shows the last membership. Agents count the members to judge quorum.
  const bool is_alone = session.live() && !snapshot.synced && !snapshot.quorate;
  std::vector<Node> nodes;
  const auto section = document.section("nodes");
  for (auto node = xml::first_element(section); node; node = xml::next_element(node)) {
    if (xml::attribute_or(node, "type") == "remote") continue;
    const auto id = xml::attribute_or(node, "id");
    const std::string name(xml::attribute_or(node, "uname"));
    nodes.push_back({std::string(id), name, name == snapshot.local_node || (!is_alone && is_member(document, id))});
  }
  return nodes;
}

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

int print_list(const std::vector<Node>& nodes) {
  for (const auto& node : nodes) fmt::print("{} {} {}\n", node.id, node.name, node.member ? "member" : "lost");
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

/// Returns the edit that removes a node from the configuration and from the status section.
/// Errors: not_found; invalid if the node is still a member.
Result<cib::Edit> node_removal(const session::Session& session, const std::string& name) {
  const auto nodes = nodes_of(session);
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name == name; });
  if (found == nodes.end()) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cib(name));
  if (found->member) return fail(ErrorKind::invalid, msg::pacemaker_tool::node_still_member(name));
  cib::Edit removal;
  for (const auto* element : {"node", "node_state"}) {
    const auto section = std::string_view(element) == "node" ? "nodes" : "status";
    cib::Operation operation{cib::Verb::remove, section,
                             fmt::format("<{} id=\"{}\"/>", element, xml::escape(found->id))};
    operation.if_exists = true;
    removal.operations.push_back(std::move(operation));
  }
  return removal;
}

/// Implements --remove. Returns the exit code.
int remove_node(session::Session& session, const std::string& name, bool force) {
  if (const auto removal = node_removal(session, name); !removal) return report("crm_node", removal.error());
  if (!force) return report_usage_error("crm_node", msg::pacemaker_tool::node_removal_needs_force(name));
  const auto done = session.update("crm_node", [&] { return node_removal(session, name); });
  return done ? exit_ok : report("crm_node", done.error());
}

int run(const session::Session& session, const tool::Arguments& arguments, const std::string& command) {
  const auto& snapshot = session.snapshot();
  if (!session.live() && (command == "name" || command == "cluster-id" || command == "quorum"))
    return report("crm_node", {msg::pacemaker_tool::file_has_no_local_node(), ErrorKind::unsupported});
  const auto nodes = nodes_of(session);
  if (command == "name") fmt::print("{}\n", snapshot.local_node);
  if (command == "quorum") fmt::print("{}\n", snapshot.quorate ? 1 : 0);
  if (command == "name-for-id") return print_name_of(nodes, arguments.value("name-for-id"));
  if (command == "cluster-id") return print_id(nodes, snapshot.local_node);
  if (command == "list") return print_list(nodes);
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
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_node", session.error());
  if (arguments.has("remove")) return remove_node(*session, arguments.value("remove"), arguments.has("force"));
  return run(*session, arguments, command);
}

}  // namespace relevo::cli::pacemaker
