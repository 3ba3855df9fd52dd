// Argument parsing and output for `relevo fencing`.
#include "cli/commands/fencing/fencing.hpp"

#include "cli/admin/sbd/confirm.hpp"
#include "cli/admin/sbd/pause.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/commands/fencing/reboot_test.hpp"
#include "cli/commands/fencing/setup.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/witness_stores.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::fencing {
namespace {

using Args = std::vector<std::string>;

int show_status(const Arguments& args) {
  const auto shown = sbd_admin::print_fencing(io::find_root(args.value("root")), args.has("json"));
  return shown ? exit_ok : print_error(shown.error());
}

int run_setup(const Arguments& args) {
  const auto witness = witness_admin::options_of(args, args.value("witness"), join(args.words(), ""));
  if (witness.type.empty() && witness != witness_admin::WitnessOptions{})
    return print_usage_error(msg::witness_command::options_need_witness());
  const auto done = set_up_fencing({.root = args.value("root"),
                                    .device = args.value("device"),
                                    .ssh_key = args.value("ssh-key"),
                                    .disk = args.value("disk"),
                                    .arbiter = args.value("arbiter"),
                                    .arbiter_token_file = args.value("arbiter-token-file"),
                                    .preferred_node = args.value("prefer"),
                                    .addresses = args.values("address"),
                                    .users = args.values("user"),
                                    .password_files = args.values("password-file"),
                                    .machines = args.values("vm"),
                                    .agent_options = args.values("option"),
                                    .watchdog = args.has("watchdog"),
                                    .softdog = args.has("softdog"),
                                    .insecure = args.has("insecure"),
                                    .reboots = args.has("test"),
                                    .yes = args.has("yes"),
                                    .plan = args.has("plan"),
                                    .witness = witness});
  return done ? exit_ok : print_error(done.error());
}

int run_test(const Arguments& args) {
  const auto cluster = read_complete_cluster(io::find_root(args.value("root")));
  const auto node =
      cluster ? sbd_admin::find_node_name(args.words().front(), cluster->node_names()) : pass(cluster.error());
  if (!node) return print_error(node.error());
  if (*node == cluster->live->local_node)
    return print_error({msg::fencing_setup::local_node(*node), ErrorKind::failed});
  const auto done = sbd_admin::confirm(msg::fencing_setup::confirm_test(*node), args.has("yes"), "--yes").and_then([&] {
    return test_by_reboot(cluster->root, *node);
  });
  return done ? exit_ok : print_error(done.error());
}

int start_pause(const Arguments& args) {
  const auto duration = parse_duration(args.value("for"));
  if (!duration || *duration < 1s || *duration > sbd_admin::max_pause)
    return print_usage_error(msg::sbd_command::pause_duration_invalid());
  const auto paused =
      sbd_admin::pause_fencing(io::find_root(args.value("root")), std::chrono::ceil<std::chrono::seconds>(*duration));
  if (!paused) return print_error(paused.error());
  say("Watchdog fencing is paused for {}. To end the pause earlier, run 'relevo fencing resume'.", args.value("for"));
  print_warning(msg::sbd_command::pause_risk());
  return exit_ok;
}

int end_pause(const Arguments& args) {
  if (const auto resumed = sbd_admin::resume_fencing(io::find_root(args.value("root"))); !resumed)
    return print_error(resumed.error());
  say("Watchdog fencing is active.");
  return exit_ok;
}

}  // namespace

CommandTable commands() {
  static const auto witness_help = fmt::format("Use the witness {}, and the watchdogs if there is no device",
                                               config::list_store_types("{} {}", ", ", " or "));
  return {
      Command(
          "status", "Show how each node is fenced (default)", show_status,
          Usage("[--json]", 0, 0,
                "Show each node's fencing method and watchdog, and how long failover waits for a watchdog reset.\n\n"
                "Example:\n"
                "  relevo fencing status",
                {{"--json", "Print the status as JSON"}, root_option})),
      Command(
          "setup,enable", "Find, configure and test a way to fence the nodes", run_setup,
          Usage("[OPTION...] [--witness TYPE LOCATION]", 0, 1,
                "Examine the nodes, recommend a way to fence them, and configure and test it.\n"
                "On a terminal, the command asks for what it needs. All nodes must be online.\n"
                "Run it again after you add, replace or remove a node. It changes only what differs.\n\n"
                "Examples:\n"
                "  relevo fencing setup\n"
                "  relevo fencing setup --device ipmi --user admin --password-file /root/bmc --yes\n"
                "  relevo fencing setup --watchdog --witness directory /mnt/witness\n"
                "  relevo fencing setup --disk /dev/disk/by-id/wwn-0x5000 --test --yes",
                witness_admin::with_witness_options(
                    {{"--device TYPE",
                      "Power off a failed node through ipmi, redfish, libvirt, proxmox, vmware, aws, azure, google, "
                      "hetzner or openstack"},
                     repeatable_option("--address [NODE=]HOST", "Reach the BMC or hypervisor at HOST"),
                     repeatable_option("--user [NODE=]NAME", "Log in to the BMC, hypervisor or cloud as NAME"),
                     repeatable_option("--password-file [NODE=]FILE",
                                       "Read the password or API key from FILE, or from standard input with -"),
                     {"--ssh-key FILE", "Log in to libvirt's host with this private key, which every node must have"},
                     repeatable_option("--vm NODE=NAME", "Name the virtual machine of a node (for Proxmox, its ID)"),
                     {"--insecure", "Do not verify the TLS certificate of the BMC or hypervisor"},
                     repeatable_option("--option NAME=VALUE", "Set another parameter of the fence agent"),
                     {"--prefer NODE",
                      "Let NODE continue if two nodes lose contact (default: the node with the most resources)"},
                     {"--watchdog", "Use the watchdogs; with a device, use them if the device fails"},
                     {"--softdog", "Use the watchdogs, and load the software watchdog on nodes that have none"},
                     {"--disk PATH", "Use the watchdogs and this shared disk (SBD); the disk is overwritten"},
                     {"--arbiter HOST", "Use the arbiter on HOST, and the watchdogs if there is no device"},
                     {"--arbiter-token-file FILE", "Read the arbiter's token from FILE"},
                     {"--test", "Also reboot each of the other nodes by fencing it"},
                     {"--yes", "Accept the recommendation, and do not ask for confirmation"},
                     {"--plan", "Show the arrangement, and change nothing"},
                     {"--witness TYPE", witness_help}}))),
      Command("test", "Reboot another node by fencing it, and check that it returns", run_test,
              Usage("NODE [--yes]", 1, 1,
                    "Move the resources off another node, fence it, and check that it really reboots and rejoins.\n\n"
                    "Example:\n"
                    "  relevo fencing test node2",
                    {{"--yes", "Do not ask for confirmation"}, root_option})),
      Command("pause", "Pause watchdog fencing on all nodes for a limited time", start_pause,
              Usage("--for DURATION", 0, 0,
                    "Disarm the watchdogs of all nodes, for example during network maintenance.\n"
                    "Warning: during the pause, the resources of a failed node are recovered only if a fence device "
                    "can fence it.\n\n"
                    "Example:\n"
                    "  relevo fencing pause --for 30m",
                    {{"--for DURATION", "Resume watchdog fencing after DURATION, such as 30m (at most 24h)"},
                     root_option})),
      Command("resume", "Resume watchdog fencing on all nodes", end_pause,
              Usage("", 0, 0,
                    "Resume watchdog fencing on all nodes after 'relevo fencing pause'.\n\n"
                    "Example:\n"
                    "  relevo fencing resume",
                    {root_option}))};
}

}  // namespace relevo::cli::fencing
