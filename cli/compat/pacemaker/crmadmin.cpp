// crmadmin: shows the DC, the state of a node's controller, or the list of nodes.
#include <algorithm>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/timeout_option.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Prints the controller state of a node. It uses Pacemaker's state names, because scripts wait for S_IDLE.
int print_state(session::Session& session, const std::string& requested, bool quiet) {
  const auto found = edit::find_node(session.document(), requested);
  if (!found) return report("crmadmin", found.error());
  const auto node = std::string(xml::attribute_or(*found, "uname"));
  // The CIB shows a dead node as online until its loss has been detected.
  if (const auto answered = session.client().ping(node); !answered)
    return report("crmadmin",
                  {msg::pacemaker_tool::no_answer_from_node(node, answered.error().reason), answered.error().kind});
  if (const auto read = session.refresh(); !read) return report("crmadmin", read.error());
  const auto& snapshot = session.snapshot();
  for (const auto& state : session.document().section("status").children("node_state"))
    if (xml::attribute_or(state, "uname") == node && cib::read_membership(state).has_controller) {
      const auto* word = node != snapshot.dc ? "S_NOT_DC" : snapshot.idle ? "S_IDLE" : "S_TRANSITION_ENGINE";
      write_line("{}", quiet ? word : fmt::format("Controller on {} in state {}: ok", node, word));
      add_element(xml_result(), "crmd", {{"node_name", node}, {"state", word}, {"result", "ok"}});
      return exit_ok;
    }
  return report("crmadmin", {msg::pacemaker_tool::cluster_not_running_on_node(node), ErrorKind::timeout});
}

int print_nodes(const session::Session& session, const Arguments& arguments) {
  const auto wanted = split(arguments.value("nodes"), ',');
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  const auto list = xml_result().append_child("nodes");
  for (const auto& node : cluster.nodes) {
    if (node.kind == scheduler::NodeKind::bundle) continue;
    const std::string type = node.kind == scheduler::NodeKind::cluster  ? "cluster"
                             : node.kind == scheduler::NodeKind::remote ? "remote"
                                                                        : "guest";
    const auto is_wanted = [&](const std::string& word) { return word.empty() || word == "all" || word == type; };
    if (std::none_of(wanted.begin(), wanted.end(), is_wanted)) continue;
    add_element(list, "node", {{"type", type}, {"name", node.name}, {"id", node.id}});
    if (arguments.has("bash-export"))
      write_line("export {}={}", node.name, node.id);
    else if (arguments.has("quiet"))
      write_line("{}", node.name);
    else
      write_line("{} node: {} ({})", type, node.name, node.id);
  }
  return exit_ok;
}

int run_admin_command(const Arguments& arguments) {
  constexpr auto default_timeout = std::chrono::seconds(30);
  auto session = open_with_timeout(arguments, default_timeout);
  if (!session) return report("crmadmin", session.error());
  const bool quiet = arguments.has("quiet");
  if (arguments.has("nodes")) return print_nodes(*session, arguments);
  if (!session->live())
    return report("crmadmin", {msg::pacemaker_tool::file_has_no_controller(), ErrorKind::unsupported});
  if (arguments.has("status")) return print_state(*session, arguments.value("status"), quiet);
  if (arguments.has("pacemakerd")) {
    write_line("{}{}", quiet ? "" : "Status of pacemakerd: ", quiet ? "running" : "'running'");
    add_element(xml_result(), "pacemakerd",
                {{"sys_from", "pacemakerd"},
                 {"state", "running"},
                 {"last_updated", status::format_timestamp(io::local_now().at.seconds)}});
    return exit_ok;
  }
  const auto& dc = session->snapshot().dc;
  if (dc.empty()) return report("crmadmin", {msg::pacemaker_tool::no_dc(), ErrorKind::not_found});
  write_line("{}{}", quiet ? "" : "Designated Controller is: ", dc);
  add_element(xml_result(), "dc", {{"node_name", dc}});
  return exit_ok;
}

constexpr tool::ToolCommand admin_commands[] = {
    {{"-D, --dc_lookup", "Print the name of the DC"}, "timeout", run_admin_command},
    {{"-S, --status NODE", "Ask the node for its controller state (S_IDLE on the DC of an idle cluster)"},
     "timeout",
     run_admin_command},
    {{"-N, --nodes [TYPES]", "List the nodes of these types: all (default), cluster, guest or remote"},
     "bash-export timeout",
     run_admin_command},
    {{"-P, --pacemakerd", "Show whether the cluster is running on this node"}, "timeout", run_admin_command}};

constexpr Option admin_options[] = {
    {"-B, --bash-export", "With -N, print each node as 'export NAME=ID'"},
    {"-q, --quiet", "Print only the result"},
    {"-t, --timeout TIME", "Fail if there is no answer within this time (default: 30s)"},
    {"-i, --ipc-name NAME", ""}};

}  // namespace

const tool::Tool crmadmin_tool{
    .name = "crmadmin",
    .introduction =
        "Usage: crmadmin COMMAND [options]\n"
        "Show the Designated Controller (DC), the controller state of a node, or the list of nodes.",
    .commands = admin_commands,
    .options = admin_options};

int crmadmin(const std::vector<std::string>& args) { return tool::run(crmadmin_tool, args); }

}  // namespace relevo::cli::pacemaker
