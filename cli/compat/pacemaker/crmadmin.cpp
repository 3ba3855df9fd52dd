// crmadmin: shows the DC, the state of a node's controller, or the list of nodes.
#include <algorithm>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* admin_usage =
    "Usage: crmadmin -D | -S NODE | -N [TYPES] | -P\n"
    "Show the Designated Controller (DC), the controller state of a node, or the list of nodes.\n"
    "  -D, --dc_lookup        Print the name of the DC\n"
    "  -S, --status NODE      Show the controller state of the node (S_IDLE on the DC of an idle cluster)\n"
    "  -N, --nodes [TYPES]    List the nodes of these types: all (default), cluster, guest or remote\n"
    "  -B, --bash-export      With -N, print each node as 'export NAME=ID'\n"
    "  -P, --pacemakerd       Show whether the cluster is running on this node\n"
    "  -q, --quiet            Print only the result\n"
    "  -t, --timeout TIME     Ignored; accepted for compatibility\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& admin_options() {
  static const std::vector<tool::Option> all{
      {'D', "dc_lookup"},   {'S', "status", true}, {'N', "nodes", true, true}, {'P', "pacemakerd"},
      {'B', "bash-export"}, {'q', "quiet"},        {'t', "timeout", true},     {'i', "ipc-name", true},
      {'V', "verbose"},     {0, "root", true},     {'$', "version"},           {'h', "help"},
      {0, "help-all"},      {'?', "help"}};
  return all;
}

/// Prints the controller state of a node. It uses Pacemaker's state names, because scripts wait for S_IDLE.
int print_state(const session::Session& session, const std::string& requested) {
  const auto& snapshot = session.snapshot();
  const auto found = edit::find_node(session.document(), requested);
  if (!found) return report("crmadmin", found.error());
  const auto node = std::string(xml::attribute_or(*found, "uname"));
  for (const auto& state : session.document().section("status").children("node_state"))
    if (xml::attribute_or(state, "uname") == node && xml::attribute_or(state, "crmd") == "online") {
      const auto* word = node != snapshot.dc ? "S_NOT_DC" : snapshot.idle ? "S_IDLE" : "S_TRANSITION_ENGINE";
      fmt::print("Controller on {} in state {}: ok\n", node, word);
      return exit_ok;
    }
  return report("crmadmin", {msg::pacemaker_tool::cluster_not_running_on_node(node), ErrorKind::timeout});
}

int print_nodes(const session::Session& session, const tool::Arguments& arguments) {
  const auto wanted = split(arguments.value("nodes"), ',');
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  for (const auto& node : cluster.nodes) {
    const std::string type = node.kind == scheduler::NodeKind::cluster  ? "cluster"
                             : node.kind == scheduler::NodeKind::remote ? "remote"
                                                                        : "guest";
    const auto is_wanted = [&](const std::string& word) { return word.empty() || word == "all" || word == type; };
    if (std::none_of(wanted.begin(), wanted.end(), is_wanted)) continue;
    if (arguments.has("bash-export"))
      fmt::print("export {}={}\n", node.name, node.id);
    else if (arguments.has("quiet"))
      fmt::print("{}\n", node.name);
    else
      fmt::print("{} node: {} ({})\n", type, node.name, node.id);
  }
  return exit_ok;
}

}  // namespace

int crmadmin(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crmadmin", admin_usage, admin_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  if (arguments.has("dc_lookup") + arguments.has("status") + arguments.has("nodes") + arguments.has("pacemakerd") != 1)
    return report_usage_error("crmadmin", msg::pacemaker_tool::option_choice_required("-D, -S, -N, -P"), admin_usage);
  const auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crmadmin", session.error());
  const bool quiet = arguments.has("quiet");
  if (arguments.has("nodes")) return print_nodes(*session, arguments);
  if (!session->live())
    return report("crmadmin", {msg::pacemaker_tool::file_has_no_controller(), ErrorKind::unsupported});
  if (arguments.has("status")) return print_state(*session, arguments.value("status"));
  if (arguments.has("pacemakerd")) {
    fmt::print("{}{}\n", quiet ? "" : "Status of pacemakerd: ", quiet ? "running" : "'running'");
    return exit_ok;
  }
  const auto& dc = session->snapshot().dc;
  if (dc.empty()) return report("crmadmin", {msg::pacemaker_tool::no_dc(), ErrorKind::not_found});
  fmt::print("{}{}\n", quiet ? "" : "Designated Controller is: ", dc);
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker
