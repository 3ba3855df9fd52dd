// Starts, stops and checks the cluster. Most commands have the same arguments as those of `relevo cluster`.
#include <chrono>

#include "cli/admin/cluster/local_status.hpp"
#include "cli/admin/cluster/node_control.hpp"
#include "cli/admin/cluster/rename.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/session/session.hpp"
#include "cli/support/selected_options.hpp"
#include "common/base/text.hpp"
#include "common/io/blocking_wait.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

using cluster_admin::NodeAction;

Command control_command(const char* name, NodeAction action) {
  return {name, "[ARGUMENT...]", "", [action](const Words& words) {
            const auto command = cluster_admin::node_command({.action = action});
            return command.run("relevo cluster " + command.name, without_ignored_options(words));
          }};
}

Status restart_cluster(const Arguments& arguments) {
  for (const auto action : {NodeAction::stop, NodeAction::start})
    if (cluster_admin::control_nodes(
            {.action = action, .nodes = arguments.words, .all = arguments.all, .if_running = true}) != 0)
      return fail(msg::crm::restart_failed());
  return {};
}

Status rename_cluster(const Arguments& arguments) {
  if (trim(arguments.words[0]).empty()) return fail(ErrorKind::invalid, msg::crm::usage("cluster rename NAME"));
  // `crm -F` is not enough, because a name that changes on one node only splits the cluster.
  const bool force = arguments.given.contains("--force");
  return cluster_admin::rename_cluster({arguments.root, arguments.option("--corosync_conf"), force},
                                       arguments.words[0]);
}

/// Prints the status on one line. The exit code is that of `crm_mon -s`, which monitoring systems evaluate.
int cluster_health(const Words& words) {
  return words.empty() ? run_command("status", *find_command(levels().at(""), "status"), {"simple"})
                       : report_error(msg::crm::health_topic_unsupported(words[0]));
}

int wait_for_startup(const Words& words) {
  const auto limit = parse_duration(words.empty() ? "10" : words[0]);
  if (!limit) return report_error(msg::crm::wrong_word("SECONDS", words[0]));
  const auto start = std::chrono::steady_clock::now();
  for (;;) {
    const auto session = session::Session::open({session::selected_file(), ""});
    if (session) return 0;
    if (std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start) >= *limit)
      return report_error(session.error().reason);
    io::blocking_wait(std::chrono::milliseconds(250));
  }
}

}  // namespace

CommandTable cluster_commands() {
  return {{"status", "", "", [](const Words&) { return cluster_admin::print_local_status(io::find_root(""), false); }},
          control_command("start", NodeAction::start),
          control_command("stop", NodeAction::stop),
          control_command("enable", NodeAction::enable),
          control_command("disable", NodeAction::disable),
          {"rename", "NAME", "--force --corosync_conf --root", rename_cluster},
          {"restart", "[NODE...]", "--all", restart_cluster},
          {"health", "[TOPIC]", "", cluster_health},
          {"wait_for_startup", "[SECONDS]", "", wait_for_startup}};
}

}  // namespace relevo::cli::crmsh
