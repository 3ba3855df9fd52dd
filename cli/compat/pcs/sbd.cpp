// The arguments and the output formats of `pcs stonith sbd`. cli/admin/sbd performs the operations.
#include <map>

#include "cli/admin/sbd/confirm.hpp"
#include "cli/admin/sbd/devices.hpp"
#include "cli/admin/sbd/enable.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/admin/sbd/reconfigure.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/admin/sbd/watchdogs.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::pcs {
namespace {

Status confirm_sbd_action(const Arguments& arguments, const UserMessage& warning) {
  return sbd_admin::confirm(warning, arguments.force || arguments.has("--yes"), "--yes");
}

Status print_sbd_status(const io::Root& root, const sbd_admin::NodeReports& reports, bool full) {
  say("SBD STATUS\n<node name>: <installed> | <enabled> | <running>");
  const auto word = [](bool value) { return value ? "YES" : " NO"; };
  for (const auto& [node, report] : reports) {
    if (report.problem.empty())
      say("{}: YES | {} | {}", node, word(report.enabled), word(report.active));
    else
      say("{}: N/A | N/A | N/A", node);
  }
  if (auto printed = sbd_admin::print_slots(root); !printed || !full) return printed;
  return sbd_admin::print_headers(root);
}

void print_sbd_config(const sbd_admin::NodeReports& reports) {
  std::optional<sbd::Variables> common;
  std::string watchdogs, devices;
  for (const auto& [node, report] : reports) {
    if (!report.problem.empty()) continue;
    const auto settings = report.settings();
    watchdogs +=
        fmt::format("  {}: {}\n", node, settings.watchdog_device.empty() ? "/dev/null" : settings.watchdog_device);
    if (!settings.devices.empty()) devices += fmt::format("  {}: \"{}\"\n", node, join(settings.devices, ";"));
    auto variables = report.variables;
    for (const auto* name : {"SBD_DEVICE", "SBD_WATCHDOG_DEV", "SBD_OPTS"}) variables.erase(name);
    if (!common) common = variables;
    if (*common != variables) print_warning(msg::sbd_command::settings_differ(node));
  }
  for (const auto& [name, value] : common.value_or(sbd::Variables{})) say("{}={}", name, value);
  fmt::print("\nWatchdogs:\n{}", watchdogs);
  if (!devices.empty()) fmt::print("\nDevices:\n{}", devices);
}

/// Implements `status` and `config`.
Status show_sbd(const Arguments& arguments) {
  const auto root = io::find_root(arguments.root);
  const auto& verb = arguments.verb();
  if (!arguments.empty()) return usage_error("stonith sbd " + verb);
  if (!sbd_admin::is_enabled(root)) {
    say("SBD is not in use. To enable it, run 'relevo stonith sbd enable'.");
    return {};
  }
  const auto cluster = sbd_admin::read_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto reports =
      sbd_admin::inspect_nodes(root, sbd_admin::for_nodes(cluster->node_names()), sbd_admin::Inspection::settings);
  if (!reports) return pass(reports.error());
  for (const auto& [node, report] : *reports)
    if (!report.problem.empty()) print_warning(sbd_admin::about_node(node, report.problem));
  if (verb == "status") return print_sbd_status(root, *reports, arguments.full);
  print_sbd_config(*reports);
  return {};
}

Status set_up_sbd_devices(const io::Root& root, const Arguments& arguments) {
  constexpr std::string_view device_prefix = "device=";
  std::vector<std::string> paths, others;
  for (const auto& word : arguments.words) {
    if (word.starts_with(device_prefix))
      paths.push_back(word.substr(device_prefix.size()));
    else
      others.push_back(word);
  }
  const auto options = parse_pairs(others);
  if (!options) return pass(options.error());
  sbd::Timeouts timeouts;
  for (const auto& [name, value] : *options)
    if (auto set = sbd_admin::set_timeout(timeouts, name, value); !set) return set;
  if (paths.empty()) return fail(ErrorKind::invalid, msg::sbd_command::device_required("device=PATH"));
  if (auto valid = sbd::check_device_paths(paths); !valid) return valid;
  if (auto safe = sbd::check_timeouts(timeouts); !safe) return safe;
  if (auto unused = sbd_admin::check_not_configured(root, paths); !unused) return unused;
  if (auto unused = sbd_admin::check_unused(paths); !unused) return unused;
  if (auto agreed = confirm_sbd_action(arguments, msg::sbd_command::overwrite_warning(join(paths, ", "))); !agreed)
    return agreed;
  if (auto done = sbd_admin::initialize_devices(paths, timeouts); !done) return done;
  say("Initialized {} for SBD.", join(paths, ", "));
  return {};
}

Status send_sbd_message(const io::Root& /*root*/, const Arguments& arguments) {
  const auto& words = arguments.words;
  if (words.size() != 3) return usage_error("stonith sbd device");
  const auto type = sbd::parse_message_type(words[2]);
  if (!type) return pass(type.error());
  return sbd_admin::send_message({words[0]}, words[1], {*type, sbd_admin::local_host_name()});
}

Status list_sbd_watchdogs(const io::Root& root, const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("stonith sbd watchdog");
  const auto available = sbd_admin::list_watchdogs(root);
  print_line(available.empty() ? "No available watchdog" : "Available watchdog(s):\n  " + join(available, "\n  "));
  return {};
}

Status test_sbd_watchdog(const io::Root& root, const Arguments& arguments) {
  if (arguments.words.size() > 1) return usage_error("stonith sbd watchdog");
  const auto available = sbd_admin::list_watchdogs(root);
  if (arguments.empty() && available.size() != 1) return fail(msg::sbd_command::watchdog_not_unique(available.size()));
  const auto path = arguments.empty() ? available.front() : arguments.words.front();
  if (const auto info = sbd_admin::describe_watchdog(root, path); !info) return pass(info.error());
  if (sbd_admin::read_active_cluster(root)) return fail(msg::sbd_command::test_needs_stopped_node());
  if (auto agreed = confirm_sbd_action(arguments, msg::sbd_command::reset_warning()); !agreed) return agreed;
  return pass(sbd_admin::let_watchdog_expire(root, path));
}

Status enable_sbd(const io::Root& root, const Arguments& arguments) {
  return sbd_admin::enable(root, arguments.words, !arguments.has("--no-watchdog-validation"));
}

Status disable_sbd(const io::Root& root, const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("stonith sbd");
  return sbd_admin::disable(root, {.allows_no_fencing = arguments.force, .deletes_devices = arguments.force});
}

/// Returns a handler that refuses a CIB file and --plan, because the command acts on the hosts.
StatusHandler on_hosts(Status (*run)(const io::Root&, const Arguments&)) {
  return [run](const Arguments& arguments) -> Status {
    if (auto live = need_live(arguments); !live) return live;
    if (arguments.plan) return fail(ErrorKind::invalid, msg::sbd_command::plan_unsupported());
    return run(io::find_root(arguments.root), arguments);
  };
}

}  // namespace

CommandTable sbd_table() {
  constexpr Traits changes_sbd{.manages_sbd = true};
  return {
      {"stonith sbd enable", "[watchdog=PATH[@NODE]]... [device=PATH[@NODE]]... [SBD_NAME=VALUE]...",
       "--no-watchdog-validation", on_hosts(enable_sbd),
       "Enable watchdog fencing (SBD) on all nodes, optionally with up to three shared disks. No restart is "
       "required.\n"
       "The command briefly activates each watchdog device as a test. --no-watchdog-validation skips the test.",
       changes_sbd},
      {"stonith sbd disable", "", "--force", on_hosts(disable_sbd),
       "Disable watchdog fencing.\n"
       "--force proceeds even if the cluster has no other fencing method, and deletes the fence devices that need "
       "SBD.",
       changes_sbd},
      {"stonith sbd status", "", "--full", show_sbd,
       "Show the SBD status of each node and the messages on the SBD disks. --full adds the disk headers.", read_only},
      {"stonith sbd config", "", "", show_sbd, "Show the SBD settings, and the watchdog and disks of each node.",
       read_only},
      {"stonith sbd device setup", "device=PATH... [NAME=SECONDS]...", "--yes --force", on_hosts(set_up_sbd_devices),
       "Initialize shared disks for SBD. Warning: this destroys the data on the disks.\n"
       "--yes or --force skips the confirmation.\n"
       "NAME is one of watchdog-timeout (default 5), allocate-timeout (2), loop-timeout (1) and msgwait-timeout "
       "(10).\n"
       "The timeouts are in seconds.",
       changes_sbd},
      {"stonith sbd device message", "PATH NODE TYPE", "", on_hosts(send_sbd_message),
       "Send an SBD message to a node through the shared disk PATH. TYPE is test, reset, off, crashdump, exit or "
       "clear.",
       changes_sbd},
      {"stonith sbd watchdog list", "", "", on_hosts(list_sbd_watchdogs),
       "List the watchdog devices of this node without activating them.", read_only},
      {"stonith sbd watchdog test", "[PATH]", "--yes --force", on_hosts(test_sbd_watchdog),
       "Test a watchdog device by letting its timer expire.\n"
       "Warning: this resets the host without a shutdown. --yes or --force skips the confirmation.",
       changes_sbd},
      usage_fallback("stonith sbd", "stonith sbd"),
      usage_fallback("stonith sbd device", "stonith sbd device"),
      usage_fallback("stonith sbd watchdog", "stonith sbd watchdog"),
  };
}

}  // namespace relevo::cli::pcs
