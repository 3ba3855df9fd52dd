// Argument parsing and output for `relevo fencing`.
#include "cli/commands/fencing/fencing.hpp"

#include "cli/commands/fencing/reboot_test.hpp"
#include "cli/commands/fencing/setup.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/hostd/client/child_process.hpp"
#include "cli/sbd_admin/confirm.hpp"
#include "cli/sbd_admin/pause.hpp"
#include "cli/sbd_admin/report.hpp"
#include "cli/sbd_admin/settings.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::fencing {
namespace {

using Args = std::vector<std::string>;

int show_status(const Args& args) {
  std::string root;
  bool as_json = false;
  Options options("relevo fencing status [--json]",
                  "Show each node's fencing method and watchdog, and how long failover waits for a watchdog reset.\n\n"
                  "Example:\n"
                  "  relevo fencing status");
  options.flag("--json", "Print the status as JSON", as_json);
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto shown = sbd_admin::print_fencing(io::find_root(root), as_json);
  return shown ? exit_ok : print_error(shown.error());
}

int run_setup(const Args& args) {
  SetupOptions setup;
  Options options("relevo fencing setup [OPTION...]",
                  "Examine the nodes, recommend a way to fence them, and configure and test it.\n"
                  "On a terminal, the command asks for what it needs. All nodes must be online.\n\n"
                  "Examples:\n"
                  "  relevo fencing setup\n"
                  "  relevo fencing setup --device ipmi --user admin --password-file /root/bmc --yes\n"
                  "  relevo fencing setup --disk /dev/disk/by-id/wwn-0x5000 --test --yes");
  declare_options(options, setup);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto done = set_up_fencing(setup);
  return done ? exit_ok : print_error(done.error());
}

int run_test(const Args& args) {
  std::string root;
  bool yes = false;
  Args nodes;
  Options options("relevo fencing test NODE [--yes]",
                  "Move the resources off another node, fence it, and check that it really reboots and rejoins.\n\n"
                  "Example:\n"
                  "  relevo fencing test node2");
  options.flag("--yes", "Do not ask for confirmation", yes);
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  if (const auto ended = options.words(1, 1).parse_or_end(args, nodes)) return *ended;
  const auto cluster = read_complete_cluster(io::find_root(root));
  const auto node = cluster ? sbd_admin::find_node_name(nodes.front(), cluster->node_names()) : pass(cluster.error());
  if (!node) return print_error(node.error());
  if (*node == cluster->live->local_node)
    return print_error({msg::fencing_setup::local_node(*node), ErrorKind::failed});
  const auto done = sbd_admin::confirm(msg::fencing_setup::confirm_test(*node), yes, "--yes").and_then([&] {
    return test_by_reboot(cluster->root, *node);
  });
  return done ? exit_ok : print_error(done.error());
}

int start_pause(const Args& args) {
  std::string root, text;
  Options options(
      "relevo fencing pause --for DURATION",
      "Disarm the watchdogs of all nodes, for example during network maintenance.\n"
      "Warning: during the pause, the resources of a failed node are recovered only if a fence device can fence it.\n\n"
      "Example:\n"
      "  relevo fencing pause --for 30m");
  options.value("--for", "DURATION", "Resume watchdog fencing after DURATION, such as 30m (at most 24h)", text);
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto duration = parse_duration(text);
  if (!duration || *duration < 1s || *duration > sbd_admin::max_pause)
    return print_usage_error(msg::sbd_command::pause_duration_invalid());
  const auto paused = sbd_admin::pause_fencing(io::find_root(root), std::chrono::ceil<std::chrono::seconds>(*duration));
  if (!paused) return print_error(paused.error());
  say("Watchdog fencing is paused for {}. To end the pause earlier, run 'relevo fencing resume'.", text);
  print_warning(msg::sbd_command::pause_risk());
  return exit_ok;
}

int end_pause(const Args& args) {
  std::string root;
  Options options("relevo fencing resume",
                  "Resume watchdog fencing on all nodes after 'relevo fencing pause'.\n\n"
                  "Example:\n"
                  "  relevo fencing resume");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (const auto resumed = sbd_admin::resume_fencing(io::find_root(root)); !resumed)
    return print_error(resumed.error());
  say("Watchdog fencing is active.");
  return exit_ok;
}

/// The helper of release 0.3.0 runs this command. It passes a secret on standard input, never in the request.
int serve_request(const Args& args) {
  auto request = resmgr::read_json(args.size() == 1 ? args.front() : "");
  if (!request || request->contains("secret")) return print_usage_error(msg::sbd_command::request_invalid());
  const auto& store_token = hostd::ops.store_arbiter_token.wire;
  if (resmgr::text_of(*request, store_token.member) == store_token.value) (*request)["secret"] = prompt_line("", false);
  hostd::Handlers handlers;
  add_handlers(handlers);
  return hostd::client::perform(handlers, store_token.name, *request);
}

}  // namespace

int run(const Args& args) {
  if (args.empty() || (args[0].starts_with("--") && args[0] != "--help")) return show_status(args);
  return run_command("relevo fencing",
                     {{"status", "Show how each node is fenced (default)", show_status},
                      {"setup,enable", "Find, configure and test a way to fence the nodes", run_setup},
                      {"test", "Reboot another node by fencing it, and check that it returns", run_test},
                      {"pause", "Pause watchdog fencing on all nodes for a limited time", start_pause},
                      {"resume", "Resume watchdog fencing on all nodes", end_pause},
                      {"node-request", "", serve_request}},
                     args);
}

}  // namespace relevo::cli::fencing
