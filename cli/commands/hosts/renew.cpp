// Restarts the daemons of one node at a time. Maintenance mode keeps the resources running meanwhile. See
// docs/guide/upgrade.md.
#include "cli/commands/hosts/renew.hpp"

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/dlm_stop.hpp"
#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/cluster/membership_check.hpp"
#include "cli/admin/sbd/pause.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/commands/hosts/hostd_restart.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/temporary/claim.hpp"
#include "resmgr/temporary/confirmations.hpp"

namespace relevo::cli::hosts {
namespace {

using Args = std::vector<std::string>;
using cluster_admin::configured_nodes;
constexpr const char* maintenance_property = "maintenance-mode";

/// Runs the installed `relevo` tool, which can communicate with the daemons of both releases. Returns its output.
Result<std::string> run_relevo(const Args& words) {
  io::ChildSpec spec;
  spec.program = io::installation().tool;
  spec.arguments = words;
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C.UTF-8"}, {"HOME", "/root"}};
  const auto done = io::run_and_wait(spec);
  if (done.exit_code == 0) return done.out;
  const auto output = trim(done.err.empty() ? done.out : done.err);
  return fail(msg::general::context("relevo " + join(words, " "), done.started ? verbatim(output) : done.error));
}

/// Kills the resource manager, and waits until it has been restarted from the installed program.
///
/// Every release resumes managing the running resources after a kill. A normal shutdown is not safe, because in the
/// first release it stopped resources that should have kept running.
Status restart_resmgrd(const io::Root& root) {
  const auto old = supervisor::what_runs(root).daemons[supervisor::resmgrd].process;
  if (is_alive(old) && !kill_and_wait(old, 5s)) return fail(ErrorKind::permission, msg::hosts::resmgr_kill_denied());
  const auto is_new = [&] {
    const auto now = supervisor::what_runs(root).daemons[supervisor::resmgrd].process;
    return is_alive(now) && !(now == old) && supervisor::resmgr_answers(root);
  };
  if (wait_until(is_new, 60s, 50ms)) return {};
  return fail(ErrorKind::timeout, msg::hosts::resmgr_restart_timeout());
}

/// Tells the membership daemon that the next stop belongs to a renewal, so that it keeps its tenure.
Status announce_renewal(const io::Root& root) {
  const auto daemon = RingDaemon::connect(root.prefix);
  const auto done = daemon ? (*daemon)->command("expect-renewal") : pass(daemon.error());
  return done ? Status{} : pass(done.error());
}

Status restart_daemons(const io::Root& root, bool keeps_tenure) {
  const auto ring = supervisor::ask_ring_summary(root, 5s);
  const auto members = ring ? ring->members : Args{};
  if (auto restart_status = restart_resmgrd(root); !restart_status) return restart_status;
  // Any earlier, a failed renewal would leave the announcement to an administrator's stop.
  if (keeps_tenure)
    if (auto announced = announce_renewal(root); !announced) return announced;
  // Nothing stops in maintenance mode, and this node is back at once.
  if (const auto stopped = run_relevo({"cluster", "stop", "--force"}); !stopped) return pass(stopped.error());
  if (const auto started = run_relevo({"cluster", "start"}); !started) return pass(started.error());
  if (auto joined = cluster_admin::wait_for_members(root, members, cluster_admin::default_join_limit); !joined)
    return joined;
  // Wait until the cluster has probed the resources on this node.
  const auto idle = run_relevo({"crm_resource", "--wait", "--timeout=120"});
  return idle ? Status{} : pass(idle.error());
}

/// This process makes the change itself, because the cluster records the sender as its owner.
Result<temporary::Confirmations> enter_maintenance_mode(const io::Root& root) {
  auto session = session::Session::open_for_tool(root.prefix, "");
  if (!session) return pass(session.error());
  const auto entered = session->update("crm_attribute", [&]() -> Result<cib::Edit> {
    return cib::Edit{
        temporary::with_claim(cib::edit::set_cluster_property(session->document(), maintenance_property, "true"),
                              {temporary::Purpose::renewal})};
  });
  if (!entered) return pass(entered.error());
  return session->refresh() ? temporary::Confirmations(session->document()) : temporary::Confirmations();
}

bool is_maintenance_mode_confirmed(const io::Root& root, const temporary::Confirmations& confirmations) {
  const auto session = session::Session::open_for_tool(root.prefix, "");
  return session && confirmations.has_maintenance_mode(session->document());
}

/// Restarts the local daemons in maintenance mode, and then restores the previous value of that property.
Status restart_in_maintenance_mode(const io::Root& root, bool keeps_tenure) {
  const auto before = run_relevo({"crm_attribute", "--name", maintenance_property, "--query", "--quiet"});
  const auto value = before ? std::string(trim(*before)) : std::string();
  const bool is_on = parse_bool(value).value_or(false);
  const auto confirmations = is_on ? temporary::Confirmations() : enter_maintenance_mode(root);
  if (!confirmations) return pass(confirmations.error());
  if (auto restart_status = restart_daemons(root, keeps_tenure); !restart_status)
    return fail(restart_status.error().kind,
                msg::hosts::maintenance_mode_left_on(restart_status.error().reason, maintenance_property));
  if (is_on) return {};
  if (is_maintenance_mode_confirmed(root, *confirmations)) {
    print_warning(msg::hosts::maintenance_mode_confirmed(maintenance_property));
    return {};
  }
  const auto restored = value.empty()
                            ? run_relevo({"crm_attribute", "--name", maintenance_property, "--delete"})
                            : run_relevo({"crm_attribute", "--name", maintenance_property, "--update", value});
  return restored ? Status{} : pass(restored.error());
}

/// Checks that a node without another member will still know after the restart that the absent nodes are stopped.
/// It would otherwise wait for them or fence them, and could not end maintenance mode.
/// Returns whether the node must keep its tenure for that.
Result<bool> check_lone_node(const io::Root& root) {
  const auto report = supervisor::ask_ring(root, 5s);
  if (!report) return false;
  const auto ring = supervisor::summarize(*report);
  if (ring.members.size() != 1 || ring.missing.empty()) return false;
  const auto session = session::Session::open_for_tool(root.prefix, "");
  if (!session) return pass(session.error());
  const auto& document = session->document();
  const auto quorum = report->value("quorum", nlohmann::json::object());
  if (!quorum.value("wait_for_all", false) && !quorum.value("device_configured", false) &&
      !cib::bool_option(document, "stonith-enabled"))
    return false;
  const auto refuse = [](const UserMessage& why) { return fail(ErrorKind::no_quorum, msg::hosts::renew_alone(why)); };
  for (const auto& name : ring.missing) {
    const auto state = document.section("status").find_child_by_attribute("node_state", "uname", name.c_str());
    if (const auto node = cib::read_membership(state); !node.is_known || node.is_expected)
      return refuse(msg::hosts::renew_peer_not_stopped());
  }
  const auto daemon = RingDaemon::connect(root.prefix);
  if (!daemon) return pass(daemon.error());
  if (!(*daemon)->command("check-renewal")) return refuse(msg::hosts::renew_forgets_peer());
  return true;
}

/// Pauses watchdog fencing for the restart, because the node keeps its resources while no daemon feeds its watchdog.
Status renew_local_node(const io::Root& root) {
  if (!supervisor::any_daemon(supervisor::what_runs(root)))
    return fail(ErrorKind::not_connected, msg::hosts::renew_not_running());
  const auto keeps_tenure = check_lone_node(root);
  if (!keeps_tenure) return pass(keeps_tenure.error());
  if (auto unused = cluster_admin::check_no_lockspaces(root); !unused) return unused;
  if (auto safe = witness_admin::check_node_may_stop(root); !safe) return safe;
  // An interruption would leave the node stopped, and the cluster in maintenance mode.
  const DeferredSignals deferred(msg::hosts::renew_continues(maintenance_property));
  return sbd_admin::with_fencing_paused(root, [&] { return restart_in_maintenance_mode(root, *keeps_tenure); });
}

int renew(const Arguments& args) {
  auto names = args.words();
  if (args.has("all") && !names.empty()) return print_usage_error(msg::hosts::all_with_nodes());
  const auto root = io::find_root("");
  if (args.has("all")) {
    const auto configured = configured_nodes(root);
    if (!configured) return hostd::client::print_errors(configured.error());
    names = *configured;
  }
  if (names.empty()) {
    if (const auto renewed = renew_local_node(root); !renewed) return hostd::client::print_errors(renewed.error());
    if (const auto restarted = restart_outdated_hostd(root); !restarted)
      return hostd::client::print_errors(restarted.error());
    print_line("This node is now running the installed version");
    DeferredSignals::raise_received();
    return exit_ok;
  }
  int code = exit_ok;
  for (const auto& name : names) {
    const auto renewed =
        hostd::client::request(root, hostd::ops.renew_hosts, {.hosts = {name}}, hostd::client::Progress::hidden);
    if (!renewed) return hostd::client::print_errors(renewed.error());
    if (const auto current = wait_for_current_hostd(root, name); !current)
      code =
          hostd::client::print_errors(current.error());  // the cluster is healthy, so the other nodes are still renewed
    else
      say("{}: Now running the installed version", name);
  }
  return code;
}

}  // namespace

Command renew_command() {
  return Command(
      "renew", "Restart the cluster daemons after an upgrade, without stopping resources", renew,
      Usage("[--all | <node>...]", 0, 99,
            "Restart the cluster daemons after an upgrade, without stopping resources.\n"
            "By default, only this node's daemons are restarted. Multiple nodes are handled one at a time.\n"
            "Resource monitoring, recovery and watchdog fencing pause for a few seconds during each restart.\n\n"
            "Examples:\n"
            "  relevo cluster renew --all",
            {{"--all", "Restart the daemons on all nodes of the cluster"}}));
}

}  // namespace relevo::cli::hosts
