// Combines the process records of systemd or the supervisor with the report of the membership daemon.
#include "cli/admin/cluster/local_status.hpp"

#include <unistd.h>

#include <filesystem>

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/service_manager.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cluster.hpp"

namespace relevo::cli::cluster_admin {
namespace {

nlohmann::json process_json(const ProcessId& process) {
  return is_alive(process) ? nlohmann::json(process.pid) : nlohmann::json(nullptr);
}

void print_daemon(const char* name, const supervisor::DaemonRecord& daemon) {
  if (is_alive(daemon.process))
    say("  {:<20} running (PID {}{})", name, daemon.process.pid,
        daemon.restarts > 0 ? fmt::format(", restarts: {}", daemon.restarts) : "");
  else
    say("  {:<20} not running{}", name, daemon.last_end.empty() ? "" : " (" + daemon.last_end.text() + ")");
}

void print_ring(const supervisor::RingSummary& ring) {
  say("Cluster {}, this node is {}", ring.cluster, ring.node);
  say("  ring {} ({}), {} of {} nodes: {}", ring.ring, ring.state, ring.members.size(),
      ring.members.size() + ring.missing.size(), join(ring.members, ", "));
  if (!ring.missing.empty()) say("  missing nodes: {}", join(ring.missing, ", "));
  say("  quorum: {}{}", ring.quorate ? "yes" : "no",
      ring.quorum_reason.empty() ? "" : " (" + ring.quorum_reason.text() + ")");
}

/// Returns whether the executable of a running process has been replaced, as a package update does.
bool is_outdated(const ProcessId& process) {
  std::error_code error;
  const auto file = std::filesystem::read_symlink(fmt::format("/proc/{}/exe", process.pid), error).string();
  return !error && file.ends_with(" (deleted)");
}

/// Returns the daemons that still run a replaced executable.
std::vector<std::string> outdated_daemons(const supervisor::Running& running) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < supervisor::daemon_names.size(); ++i)
    if (is_alive(running.daemons[i].process) && is_outdated(running.daemons[i].process))
      names.emplace_back(supervisor::daemon_names[i]);
  return names;
}

/// Returns warnings about daemons that do not respond, and about a missing supervisor.
std::vector<UserMessage> process_warnings(const supervisor::ServiceManager& service_manager,
                                          const supervisor::Running& running, bool ring_answers, bool manager_answers) {
  std::vector<UserMessage> troubles;
  const auto hangs = [&](std::size_t i, bool answers) {
    if (is_alive(running.daemons[i].process) && !answers) troubles.push_back(service_manager.not_responding_warning(i));
  };
  hangs(supervisor::membershipd, ring_answers);
  hangs(supervisor::resmgrd, manager_answers);
  if (auto warning = service_manager.unsupervised_warning(running); !warning.empty())
    troubles.push_back(std::move(warning));
  return troubles;
}

}  // namespace

int print_local_status(const io::Root& root, bool as_json) {
  const auto service_manager = supervisor::ServiceManager::select(root);
  const auto running = service_manager->processes();
  const auto report = supervisor::ask_ring(root, 5s);
  auto ring = report ? supervisor::summarize(*report) : supervisor::RingSummary{};
  const bool manager = supervisor::resmgr_answers(root);
  auto troubles = process_warnings(*service_manager, running, report.has_value(), manager);
  if (const auto& daemon = running.daemons[supervisor::membershipd];
      !is_alive(daemon.process) && !daemon.last_end.empty()) {
    const auto checked = supervisor::check_config(root).and_then(
        [&](const auto& config) { return supervisor::check_key(root, config); });
    // Only root can read the key, so a failure for another user does not indicate a problem.
    if (!checked && ::geteuid() == 0)
      troubles.push_back(
          msg::cluster::daemon_cannot_start(supervisor::daemon_names[supervisor::membershipd], checked.error().reason));
  }
  ring.troubles.insert(ring.troubles.end(), troubles.begin(), troubles.end());
  if (manager)
    for (auto& notice : supervisor::safe_mode_notices(root)) ring.troubles.push_back(std::move(notice));
  const auto outdated = outdated_daemons(running);
  const int code = report ? exit_ok : exit_not_running;
  if (as_json) {
    nlohmann::json json = {{"running", report.has_value()},
                           {"resource_manager", manager},
                           {"cluster", ring.cluster},
                           {"node", ring.node},
                           {"ring", ring.ring},
                           {"state", ring.state},
                           {"quorate", ring.quorate},
                           {"quorum_reason", ring.quorum_reason.text()},
                           {"members", ring.members},
                           {"members_online", ring.members.size()},
                           {"missing", ring.missing},
                           {"troubles", texts_of(ring.troubles)},
                           {"updated", outdated},
                           {"supervisor_pid", process_json(running.supervisor)}};
    for (std::size_t i = 0; i < supervisor::daemon_names.size(); ++i)
      json["daemons"][supervisor::daemon_names[i]] = {{"pid", process_json(running.daemons[i].process)},
                                                      {"restarts", running.daemons[i].restarts},
                                                      {"last_end", running.daemons[i].last_end.text()}};
    if (!report) json["why"] = report.error().message;
    print_json(json);
    return code;
  }
  if (report)
    print_ring(ring);
  else if (report.error().kind == ErrorKind::not_connected)
    say("The cluster is not running on this node: {}", report.error().message);
  else
    say("Cannot determine whether the cluster is running on this node: {}", report.error().message);
  for (std::size_t i = 0; i < supervisor::daemon_names.size(); ++i)
    print_daemon(supervisor::daemon_names[i], running.daemons[i]);
  if (const auto text = service_manager->status_text(running); !text.empty()) say("  {:<20} {}", "supervisor", text);
  for (const auto& trouble : ring.troubles) say("  problem: {}", trouble);
  if (!outdated.empty())
    say("  The old version of {} is still running. "
        "Run 'relevo cluster renew' to restart the daemons without stopping resources.",
        join(outdated, " and "));
  return code;
}

}  // namespace relevo::cli::cluster_admin
