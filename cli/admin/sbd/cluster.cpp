// Queries and polls the watchdog report of the membership daemon.
#include "cli/admin/sbd/cluster.hpp"

#include <algorithm>

#include "cli/session/session.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/process.hpp"
#include "common/config/fencing_section.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/message/codes/supervisor.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::cli::sbd_admin {
namespace {

constexpr std::chrono::seconds daemon_timeout{5};
/// Nodes that start together can each need several attempts to allocate a slot.
constexpr std::chrono::seconds change_timeout{90};
/// A report that is read right after a change can still describe the previous settings.
constexpr std::chrono::seconds failure_confirmation{5};

Result<watchdog::State> query_state(const io::Root& root) {
  const auto report =
      supervisor::converse(root, daemon_timeout, msg::supervisor::membership_timed_out(),
                           [](auto& client, const supervisor::Answered& done) { client.report("watchdog", done); });
  return report ? watchdog::decode_state(as_bytes(*report)) : pass(report.error());
}

/// Errors: try_again, unless a node reports that its watchdog has failed.
Status check_members(const io::Root& root, const NodeCondition& condition) {
  const auto cluster = read_cluster(root);
  if (!cluster) return fail(ErrorKind::try_again, cluster.error().reason);
  if (!cluster->live) return fail(msg::sbd_command::cluster_not_running());
  std::vector<UserMessage> pending;
  for (const auto& node : cluster->live->members) {
    const auto state = cluster->state_of(node);
    if (condition(node, state)) continue;
    if (state.mode == watchdog::Mode::failed) return fail(msg::general::context(node, state.problem));
    pending.push_back(state.problem.empty() ? msg::sbd_command::change_not_confirmed(node)
                                            : msg::general::context(node, state.problem));
  }
  return pending.empty() ? Status() : fail(ErrorKind::try_again, join_messages(pending, "\n"));
}

}  // namespace

bool Cluster::is_enabled() const { return config::fencing_of(config).watchdog; }

std::vector<std::string> Cluster::node_names() const {
  std::vector<std::string> names;
  names.reserve(config.nodes.size());
  for (const auto& node : config.nodes) names.push_back(node.name);
  return names;
}

bool Cluster::is_member(const std::string& node) const { return live && std::ranges::count(live->members, node) != 0; }

watchdog::NodeState Cluster::state_of(const std::string& node) const {
  if (live && !live->watchdog.enabled) return {.mode = watchdog::Mode::disabled};
  const auto found = std::ranges::find(config.nodes, node, &config::NodeConfig::name);
  const auto* state = live && found != config.nodes.end() ? live->watchdog.find(found->id) : nullptr;
  return state != nullptr ? *state : watchdog::NodeState{};
}

Result<Cluster> read_cluster(const io::Root& root) {
  const auto file = session::read_config_file(root);
  const auto config = file ? config::parse_cluster_config(file->text, file->path) : pass(file.error());
  if (!config) return pass(config.error());
  Cluster cluster{root, *file, *config};
  const auto ring = supervisor::ask_ring_summary(root, daemon_timeout);
  if (!ring && ring.error().kind == ErrorKind::not_connected) return cluster;
  if (!ring) return pass(ring.error());
  const auto state = query_state(root);
  // The daemon of an earlier release rejects the report, and has no watchdog fencing.
  if (!state && (cluster.is_enabled() || state.error().kind == ErrorKind::timeout)) return pass(state.error());
  cluster.live = LiveState{ring->node, ring->members, ring->quorate, state.value_or(watchdog::State{})};
  return cluster;
}

Result<Cluster> read_active_cluster(const io::Root& root) {
  auto cluster = read_cluster(root);
  if (cluster && !cluster->is_enabled()) return fail(msg::sbd_command::not_enabled());
  if (cluster && !cluster->live) return fail(ErrorKind::not_connected, msg::sbd_command::cluster_not_running());
  return cluster;
}

bool is_enabled(const io::Root& root) {
  const auto config = supervisor::check_config(root);
  return config && config::fencing_of(*config).watchdog;
}

Result<cib::Document> read_cib(const Cluster& cluster) {
  if (cluster.live) {
    const auto session = session::Session::open_for_tool(cluster.root.prefix, "");
    return session ? cib::Document::parse(session->snapshot().cib) : pass(session.error());
  }
  const auto text = io::read_file(cluster.root.cib_file());
  if (!text && text.error().kind == ErrorKind::not_found) return cib::Document();
  return text ? cib::Document::parse(*text) : pass(text.error());
}

Status reload_with(const Cluster& cluster, const Result<std::string>& text) {
  if (!text) return pass(text.error());
  // The checks before a change take seconds, and another command may have changed the file meanwhile.
  if (const auto now = session::read_config_file(cluster.root); now && now->text != cluster.file.text)
    return fail(ErrorKind::try_again, msg::sbd_command::changed_concurrently(cluster.file.path));
  const auto done = session::change_everywhere(cluster.root.prefix, cluster.file, *text);
  return done ? Status() : pass(done.error());
}

bool is_ready(watchdog::Mode mode) {
  return mode == watchdog::Mode::armed || mode == watchdog::Mode::paused || mode == watchdog::Mode::no_device;
}

Status wait_for_resource_manager(const Cluster& cluster) {
  const auto has_watchdog = [&cluster] {
    const auto cib = read_cib(cluster);
    return cib && cib::bool_option(*cib, "have-watchdog");
  };
  if (wait_until(has_watchdog, change_timeout, 100ms)) return {};
  return fail(msg::sbd_command::change_not_confirmed(cluster.live->local_node));
}

Status wait_for_watchdogs(const io::Root& root, const NodeCondition& condition, std::chrono::seconds stable_for) {
  const auto start = std::chrono::steady_clock::now();
  auto last_unmet = start;
  while (true) {
    auto met = check_members(root, condition);
    const auto now = std::chrono::steady_clock::now();
    if (met && now - last_unmet >= stable_for) return met;
    if (!met && now - start >= (met.error().kind == ErrorKind::try_again ? change_timeout : failure_confirmation))
      return met;
    if (!met) last_unmet = now;
    pause_for(100ms);
  }
}

}  // namespace relevo::cli::sbd_admin
