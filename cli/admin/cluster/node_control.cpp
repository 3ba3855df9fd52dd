// Declares the options of each node action, and performs the action on this node or through relevo-hostd.
#include "cli/admin/cluster/node_control.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "cli/admin/cluster/dlm_stop.hpp"
#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/cluster/local_start.hpp"
#include "cli/admin/cluster/local_status.hpp"
#include "cli/admin/cluster/stop_check.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/supervisor/destroy.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cluster.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using Args = std::vector<std::string>;

bool stops_nodes(NodeAction action) { return action == NodeAction::stop || action == NodeAction::destroy; }

int refuse_quorum_loss(const io::Root& root) {
  if (const auto witness = witness_admin::read_state(root); witness && !witness->obstacle().empty())
    print_warning(msg::witness_command::not_ready(witness->obstacle()));
  return print_error(Error(msg::hosts::stop_loses_quorum()), msg::hosts::stop_loses_quorum_hint());
}

/// Only an explicit --wait waits for a late claim, because the next command usually starts the other node.
int start_this_node(const io::Root& root, const NodeRequest& request) {
  const int code =
      start_local_node({request.root, request.wait_s == 0 ? StartRequest().wait_s : request.wait_s, request.no_wait});
  if (code != exit_ok || request.no_wait) return code;
  print_on_interrupt(msg::cluster::start_interrupted());
  witness_admin::wait_for_claim(root, std::chrono::seconds(request.wait_s));
  return exit_ok;
}

int control_this_node(const NodeRequest& request) {
  const auto root = io::find_root(request.root);
  switch (request.action) {
    case NodeAction::start:
      if (request.is_pcs && supervisor::resmgr_answers(root) && supervisor::ask_ring_summary(root, 5s)) {
        say("The cluster is already running on this node");
        return exit_ok;
      }
      return start_this_node(root, request);
    case NodeAction::stop:
      if (!request.force && stop_costs_quorum(request.root)) return refuse_quorum_loss(root);
      if (const auto kept = request.force ? Status{} : check_mirrors_can_stop(request.root); !kept)
        return print_error(kept.error());
      if (!request.force && stop_causes_reset(request.root)) return print_error(Error(msg::hosts::stop_resets_node()));
      if (const auto released = request.force ? Status{} : release_lockspaces(root); !released)
        return print_error(released.error());
      warn_about_stop(request.root);
      return supervisor::stop_local_node(root, request.if_running);
    case NodeAction::destroy:
      // Playbooks remove a whole cluster by running this command on every node, so only a person is refused.
      if (!request.force && ::isatty(STDIN_FILENO) == 1 && stop_costs_quorum(request.root))
        return refuse_quorum_loss(root);
      if (const auto released = request.force ? Status{} : release_lockspaces(root); !released)
        return print_error(released.error());
      return supervisor::destroy_local_node(root);
    case NodeAction::status:
      // Ansible takes any text on standard output for the status of a running cluster.
      if (request.is_pcs && !request.json && !supervisor::resmgr_answers(root))
        return print_error(Error(msg::pcs::stopped_cluster_status()));
      return print_local_status(root, request.json);
    case NodeAction::enable:
    case NodeAction::disable:
      break;
  }
  const auto done = supervisor::ServiceManager::select(root)->set_enabled(request.action == NodeAction::enable);
  return done ? exit_ok : print_error(done.error());
}

/// Rejects unknown names before any host is changed. Accepts every name if no host is known yet, because this host can
/// then still be addressed by its own name.
Status check_known(const Args& names, const Args& all) {
  for (const auto& name : names) {
    if (all.empty() || std::find(all.begin(), all.end(), name) != all.end()) continue;
    const auto suggestion = did_you_mean(name, all);
    const auto hint = suggestion ? msg::hosts::suggestion(*suggestion) : msg::hosts::auth_hint(name);
    return fail(ErrorKind::not_found, msg::general::context(msg::hosts::host_unknown(name), hint));
  }
  return {};
}

/// `pcs cluster status --all`.
int show_clusters(const io::Root& root, const Args& names) {
  const auto states = hostd::client::request(root, hostd::ops.node_states, {names});
  if (!states) return hostd::client::print_errors(states.error());
  int code = exit_ok;
  for (const auto& [name, state] : *states) {
    const bool runs = state.answer.running;
    if (!runs) code = exit_failed;
    // The host name is not repeated if the error already names that host.
    if (const auto& error = state.message; !error.empty())
      say("  {}", error.argument("host") == verbatim(name) ? error : msg::general::context(name, error));
    else
      say("  {}: {}{}", name, runs ? "the cluster is running" : "the cluster is not running",
          state.answer.enabled ? " (enabled at boot)" : "");
  }
  return code;
}

int run_node_command(NodeRequest request, const Arguments& args) {
  request.nodes = args.words();
  request.all = args.has("all");
  request.root = args.value("root");
  request.wait_s = args.number(args.last_of({"wait", "wait-limit"}), args.number("wait-limit", args.number("wait")));
  if (request.action == NodeAction::start && request.wait_s == 0 && args.has("wait"))
    request.wait_s = StartRequest().wait_s;
  request.force = args.has("force");
  request.if_running = request.if_running || args.has("if-running");
  request.no_wait = args.has("no-wait");
  request.json = args.has("json");
  if (request.action != NodeAction::start && request.wait_s != 0)
    warn_no_effect(fmt::format("--wait={}", request.wait_s));
  if (request.all || !request.nodes.empty()) {
    for (const std::string option : {"if-running", "no-wait", "json"})
      if (args.has(option)) return print_usage_error(msg::hosts::option_needs_this_node("--" + option));
  } else if (request.no_wait && (args.has("wait") || args.has("wait-limit"))) {
    warn_no_effect(args.has("wait") ? "--wait" : "--wait-limit");
  }
  return control_nodes(request);
}

}  // namespace

int control_nodes(const NodeRequest& request) {
  if (!request.all && request.nodes.empty()) return control_this_node(request);
  if (request.all && !request.nodes.empty()) return print_usage_error(msg::hosts::all_with_nodes());
  const auto root = io::find_root(request.root);
  auto names = request.all ? configured_nodes(root) : request.nodes;
  if (!names) return hostd::client::print_errors(names.error());
  if (!request.all) {
    Args known;
    auto valid = expand_host_names(root, *names, &known);
    if (valid) valid = check_known(*names, known);
    if (!valid) return hostd::client::print_errors(valid.error());
    if (stops_nodes(request.action) && !request.force && stop_costs_quorum(request.root, *names))
      return refuse_quorum_loss(root);
    if (stops_nodes(request.action) && !request.force)
      if (const auto kept = check_mirrors_can_stop(request.root, *names); !kept) return print_error(kept.error());
    if (request.action == NodeAction::stop) warn_about_stop(request.root, *names);
  }
  if (request.action == NodeAction::status) return show_clusters(root, *names);
  // The operations are in the order of NodeAction.
  using hostd::ops;
  const std::array operations{ops.start_hosts, ops.stop_hosts, ops.enable_hosts, ops.disable_hosts, ops.destroy_hosts};
  return hostd::client::run_on_hosts(root, operations.at(static_cast<std::size_t>(request.action)),
                                     {*names, request.wait_s, request.force});
}

Command node_command(const NodeRequest& defaults) {
  constexpr auto unused_force = Option{"--force", "Ignored; this command does not ask for confirmation"};
  const auto row = [&](const char* name, const char* summary, const char* about, std::vector<Option> options) {
    const bool is_status = defaults.action == NodeAction::status;
    options.insert(
        options.end(),
        {{"--all", "Run the command on all nodes of the cluster"},
         number_option("--wait[=N]", "Wait for completion (default); for 'start', --wait=N waits up to N seconds", 1,
                       longest_start_wait_s),
         root_option});
    return Command(
        name, summary, [defaults](const Arguments& args) { return run_node_command(defaults, args); },
        Usage(is_status ? "[--all | --json]" : "[--all | NODE...]", 0, is_status ? 0 : any_number, about,
              std::move(options)));
  };
  switch (defaults.action) {
    case NodeAction::start:
      return row("start", "Start the cluster on this node, on the named nodes, or on all nodes",
                 "Start the cluster daemons on this node, and wait until they are ready.\n"
                 "To start other nodes, pass their names or --all.\n\n"
                 "Examples:\n  relevo cluster start\n  relevo cluster start node1 node2\n  relevo cluster start --all",
                 {{"--no-wait", "Do not wait for the daemons of this node to become ready"},
                  number_option("--wait-limit N", "Wait at most N seconds (default: 60)", 1, longest_start_wait_s),
                  unused_force});
    case NodeAction::stop:
      return row(
          "stop", "Stop the cluster on this node, on the named nodes, or on all nodes",
          "Move the resources off this node, and then stop its cluster daemons.\n"
          "To stop other nodes, pass their names or --all.\n\n"
          "Examples:\n  relevo cluster stop\n  relevo cluster stop node2\n  relevo cluster stop --all",
          {{"--if-running", "Do not fail if the cluster is already stopped on this node"},
           {"--force", "Stop even if the remaining nodes lose quorum, DLM is in use, or the node is reset or fenced"}});
    case NodeAction::enable:
      return row("enable", "Start the cluster automatically at boot",
                 "Enable the cluster to start at boot on this node.\n"
                 "To do this on other nodes, pass their names or --all.\n\n"
                 "Example:\n  relevo cluster enable --all",
                 {unused_force});
    case NodeAction::disable:
      return row("disable", "Do not start the cluster at boot",
                 "Disable cluster startup at boot on this node. This does not stop a running cluster.\n"
                 "To do this on other nodes, pass their names or --all.\n\n"
                 "Example:\n  relevo cluster disable node2",
                 {unused_force});
    case NodeAction::destroy:
      return row(
          "destroy", "Stop the cluster and remove its configuration, key and state",
          "Stop the cluster on this node, and remove its configuration, key and state.\n"
          "To destroy the cluster on other nodes, pass their names or --all.\n"
          "The removed files are kept in /var/lib/relevo/destroyed until the next time you run this command.\n"
          "Warning: this command stops all resources on the affected nodes, and does not ask for confirmation.\n\n"
          "Examples:\n  relevo cluster destroy\n  relevo cluster destroy --all",
          {{"--force", "Continue even if the remaining nodes lose quorum, or DLM is in use"},
           {"--yes", unused_force.help}});
    case NodeAction::status:
      break;
  }
  return row("status", "Show the daemons, membership and quorum of this node",
             "Show the daemon status, cluster membership and quorum state on this node.\n"
             "To see which nodes the cluster is running on, use --all.\n\n"
             "Example:\n  relevo cluster status",
             {{"--json", "Print the result as JSON"}, unused_force});
}

}  // namespace relevo::cli::cluster_admin
