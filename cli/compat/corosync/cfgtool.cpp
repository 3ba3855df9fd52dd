// corosync-cfgtool: options, one question or command to the membership daemon, the exit code.
#include <cstdio>

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/corosync_commands.hpp"
#include "cli/admin/cluster/dlm_stop.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/compat/tool/no_effect.hpp"
#include "cli/reports/cfg_text.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/corosync_tool.hpp"

namespace relevo::cli::corosync {
namespace {

constexpr const char* cfg_usage =
    "Usage: corosync-cfgtool [-i LINK] [-b] -s | -n | -R | -L | -k NODEID | -a NODEID | -H [--force]\n";

constexpr Option cfg_options[] = {
    {"-s, --status", "Show the links of this node and the nodes that are connected over each link"},
    {"-b, --brief", "With -s, print one character per node (n: this node, 3: connected, 1: disconnected)"},
    {"-i, --interface LINK", "With -s, show only the link with this number or address"},
    {"-n, --nodes", "List the reachable nodes and their links"},
    {"-R, --reload", "Apply the configuration file of this node to all nodes"},
    {"-L, --reopen", "Reopen the log files on this node"},
    {"-k, --kill NODEID", "Stop the membership daemon on the given node, so that the node leaves the cluster"},
    {"-a, --address NODEID", "Print the addresses of a node"},
    {"-H, --shutdown", "Stop the membership daemon on this node"},
    {"--force", "With -H, stop the daemon even if DLM is in use"},
    root_option,
    tool::help_option,
    tool::version_option};

constexpr tool::CommandLine cfg_command{"corosync-cfgtool", cfg_usage, cfg_options, tool::corosync_failed};

/// A node id as the original wants it: zero is none.
std::optional<std::uint32_t> node_id(const std::string& text) {
  const auto value = parse_uint(text);
  if (!value || *value == 0 || *value > UINT32_MAX) return std::nullopt;
  return static_cast<std::uint32_t>(*value);
}

int bad_node_id() {
  fmt::print(stderr, "{}\n", msg::corosync_tool::invalid_node_id());
  return tool::corosync_failed;
}

int show(const Result<std::string>& text) {
  if (!text) return cfg_command.complain(text.error().reason);
  fmt::print("{}", *text);
  return 0;
}

Status command(RingDaemon& daemon, const std::string& words, const std::string& before, const std::string& after) {
  if (!before.empty()) fmt::print("{}\n", before);
  std::fflush(stdout);
  const auto done = daemon.command(words);
  if (!done) {
    (void)cfg_command.complain(done.error().reason);
    return pass(done.error());
  }
  if (!done->empty()) fmt::print(stderr, "{}\n", *done);
  if (!after.empty()) fmt::print("{}\n", after);
  return {};
}

int code_of(const Status& done) { return done ? 0 : tool::corosync_failed; }

int act(RingDaemon& daemon, const std::string& action, const Arguments& arguments) {
  if (action == "reopen") return code_of(command(daemon, "reopen-logs", "", ""));
  if (action == "shutdown") return code_of(command(daemon, "shutdown", "Shutting down corosync", ""));
  if (action == "kill") {
    const auto id = *node_id(arguments.value("kill"));
    return code_of(command(daemon, fmt::format("leave-node {}", id), fmt::format("Killing node {}", id), ""));
  }
  const auto report = daemon.report("status");
  if (!report) return cfg_command.complain(report.error().reason);
  if (action == "nodes") return show(reports::cfg_nodes(*report));
  const auto addresses = reports::cfg_addresses(*report, *node_id(arguments.value("address")));
  if (addresses || addresses.error().kind != ErrorKind::not_found) return show(addresses);
  fmt::print(stderr, "{}\n", addresses.error().message);
  return tool::corosync_failed;
}

}  // namespace

int cfgtool(const std::vector<std::string>& args) {
  Arguments arguments;
  if (const auto ended = cfg_command.parse(args, arguments)) return *ended;
  if (!arguments.has("shutdown")) tool::warn_of_no_effect(arguments, {"force"});
  if (arguments.has("version")) return cfg_command.show_version();
  std::string action;
  for (const std::string name : {"status", "nodes", "reload", "reopen", "kill", "address", "shutdown"}) {
    if (!arguments.has(name)) continue;
    if (!action.empty()) return cfg_command.complain(msg::corosync_tool::conflicting_commands(action, name));
    action = name;
  }
  if (arguments.has("help") || (action.empty() && arguments.words().empty())) return cfg_command.show_usage();
  if (const auto refused = cfg_command.refuse_words(arguments)) return *refused;
  for (const std::string with_id : {"kill", "address"})
    if (action == with_id && !node_id(arguments.value(with_id))) return bad_node_id();
  const auto root = arguments.value("root");
  if (action == "reload") return cluster_admin::reload_corosync_conf(root);
  if (action == "status")
    return cluster_admin::show_links(
        {.brief = arguments.has("brief"), .link = arguments.value("interface"), .root = root});
  if (action == "shutdown" && !arguments.has("force"))
    if (const auto unused = cluster_admin::check_no_lockspaces(io::find_root(root)); !unused)
      return cfg_command.complain(unused.error().reason);
  const auto daemon = cluster_admin::connect_as_cfgtool(root);
  if (!daemon) return tool::corosync_failed;
  return act(*daemon, action, arguments);
}

}  // namespace relevo::cli::corosync
