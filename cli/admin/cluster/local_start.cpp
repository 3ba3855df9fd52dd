// Checks that this node can start, starts its daemons through systemd or the supervisor, and waits for them.
#include "cli/admin/cluster/local_start.hpp"

#include <signal.h>

#include "cli/admin/cluster/dlm_stop.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/cluster.hpp"

namespace relevo::cli::cluster_admin {
namespace {

volatile sig_atomic_t interrupted = 0;

void on_interrupt(int) { interrupted = 1; }

/// Fails if a daemon is not installed.
Status check_daemons_installed() {
  const auto& folder = io::installation().daemons;
  for (const auto* name : supervisor::daemon_names)
    if (!io::file_exists(folder + "/" + name))
      return fail(ErrorKind::not_found, msg::cluster::daemon_not_installed(folder, name));
  return {};
}

/// Fails if the cluster is already running on this node, or cannot start here.
Status check_can_start(const io::Root& root, const supervisor::ServiceManager& manager) {
  if (auto stopped = manager.check_not_running(); !stopped) return stopped;
  if (auto alone = supervisor::check_no_other_stack(); !alone) return alone;
  const auto config = supervisor::check_config(root);
  if (!config) return pass(config.error());
  if (auto key = supervisor::check_key(root, *config); !key)
    return config::is_unfinished(*config) ? fail(ErrorKind::not_found, msg::cluster::not_configured()) : key;
  return check_daemons_installed();
}

/// Returns whether both daemons are operational. Errors: the other nodes have rejected this node.
Result<bool> is_up(const io::Root& root) {
  const auto ring = supervisor::ask_ring_summary(root, 1s);
  if (!ring) return false;
  if (ring->state == "left" && !ring->troubles.empty()) return fail(msg::cluster::join_failed(ring->troubles.front()));
  return ring->state == "operational" && supervisor::resmgr_answers(root);
}

/// Waits until the node has joined the nodes that are running.
///
/// A node first forms a ring of its own, in which the next command would fail for lack of quorum. The wait is short,
/// and reaching its limit is not an error: the daemons run, and the status explains why the node has not joined.
void wait_until_joined(const io::Root& root) {
  constexpr auto discovery_time = 500ms;  // a running node answers well within this time
  const auto discovery_end = std::chrono::steady_clock::now() + discovery_time;
  const auto has_joined = [&] {
    const auto ring = supervisor::ask_ring_summary(root, 1s);
    if (interrupted != 0 || !ring) return true;
    if (ring->state != "operational" || ring->has_joining_peer) return false;
    if (ring->quorate) return supervisor::resmgr_has_quorum(root);
    return std::chrono::steady_clock::now() >= discovery_end;
  };
  (void)wait_until(has_joined, 5s, 20ms);
}

Status wait_until_up(const io::Root& root, supervisor::ServiceManager& manager, std::chrono::seconds limit) {
  struct sigaction action{};
  action.sa_handler = on_interrupt;
  ::sigaction(SIGINT, &action, nullptr);
  Status health;
  const auto settled = [&] {
    health = manager.check_start_progress();
    if (interrupted != 0 || !health) return true;
    const auto up = is_up(root);
    if (!up) health = pass(up.error());
    return !up || *up;
  };
  const bool in_time = wait_until(settled, limit, manager.poll_interval());
  if (interrupted != 0) return fail(msg::cluster::start_interrupted());
  if (!health) {
    // relevo-membershipd may have been running before this start, with DLM lockspaces that depend on it.
    if (check_no_lockspaces(root)) manager.cancel_start();
    return health;
  }
  if (in_time) {
    wait_until_joined(root);
    return {};
  }
  return fail(ErrorKind::timeout, msg::cluster::start_timed_out(limit.count()));
}

Status start_daemons(const StartRequest& request) {
  const auto root = io::find_root(request.root);
  const auto manager = supervisor::ServiceManager::select(root);
  if (auto checked = check_can_start(root, *manager); !checked) return checked;
  if (auto started = manager->start(); !started) return started;
  if (request.no_wait) return {};
  return wait_until_up(root, *manager, std::chrono::seconds(request.wait_s));
}

}  // namespace

int start_local_node(const StartRequest& request) {
  if (auto started = start_daemons(request); !started) return print_error(started.error());
  print_line(request.no_wait ? "The cluster is starting on this node" : "The cluster is running on this node");
  return exit_ok;
}

}  // namespace relevo::cli::cluster_admin
