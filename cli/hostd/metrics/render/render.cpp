// Decides whether the cluster is up, and writes the native series about the host, the cluster, its nodes and its links.
#include "cli/hostd/metrics/render/render.hpp"

#include <algorithm>
#include <functional>

#include <nlohmann/json.hpp>

#include "cli/hostd/metrics/render/series.hpp"
#include "common/base/text.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/manifest/state/ownership.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

/// Returns how many members can fail at once without a loss of quorum, if those with the most votes fail first.
std::size_t tolerated_failures(const nlohmann::json& quorum) {
  if (number_in(quorum, "quorate") == 0) return 0;
  std::vector<double> votes;
  for (const auto& node : member(quorum, "members")) votes.push_back(number_in(node, "votes"));
  std::ranges::sort(votes, std::greater{});
  auto spare = number_in(quorum, "total_votes") - number_in(quorum, "quorum");
  std::size_t count = 0;
  for (; count + 1 < votes.size() && votes[count] <= spare; ++count) spare -= votes[count];
  return count;
}

void write_witness_series(Writer& out, const nlohmann::json& witness) {
  if (!witness.is_object()) return;
  const auto state = label_in(witness, "state");
  out.gauge("witness_ready", "Whether either node could claim the witness's vote.").add({}, state == "ready");
  out.gauge("witness_holding", "Whether this node holds the witness's vote.").add({}, state == "holding");
  out.gauge("witness_problem", "Whether this node has a problem with the witness.")
      .add({}, !label_in(witness, "trouble").empty());
  out.gauge("witness_suspended", "Whether claims are suspended because the store accepted a record twice.")
      .add({}, state == "suspended");
  out.gauge("witness_claim_seconds", "Expected duration of a claim.").add({}, number_in(witness, "claim_ms") / 1000);
}

void write_membership_series(Writer& out, const nlohmann::json& host) {
  const auto& report = member(host, "membership");
  const auto& quorum = member(report, "quorum");
  out.gauge("quorate", "Whether the partition of this host has quorum.").add({}, number_in(quorum, "quorate"));
  out.gauge("tolerated_failures", "Number of nodes that can fail without a loss of quorum.")
      .add({}, tolerated_failures(quorum));
  write_witness_series(out, member(quorum, "witness"));
  out.gauge("link_up", "Whether the link to the peer works.");
  for (const auto& peer : member(report, "peers"))
    for (const auto& link : member(peer, "links"))
      out.add({{"peer", label_in(peer, "name")}, {"link", label_in(link, "link")}}, number_in(link, "up"));
  out.gauge("link_latency_seconds", "Average latency of a working link.");
  for (const auto& peer : member(report, "peers"))
    for (const auto& link : member(peer, "links"))
      if (number_in(link, "up") != 0)
        out.add({{"peer", label_in(peer, "name")}, {"link", label_in(link, "link")}},
                number_in(link, "latency_average_us") / 1e6);
  out.gauge("link_timeout_seconds", "Value of link_timeout in cluster.conf.")
      .add({}, number_in(member(report, "options"), "link_timeout_ms") / 1000);
  out.gauge("stall_max_seconds", "Longest recorded stall of the membership daemon in the last 15 minutes.")
      .add({}, number_in(host, "stall_max_ms") / 1000);
  const auto& counters = member(report, "counters");
  out.counter("ring_changes_total", "Membership changes.").add({}, number_in(counters, "ring.installs"));
  out.counter("schedule_misses_total", "Stalls of the membership daemon.").add({}, number_in(counters, "links.stalls"));
  if (host.contains("key_age_seconds"))
    out.gauge("key_age_seconds", "Age of the active cluster key.").add({}, number_in(host, "key_age_seconds"));
}

void write_cluster_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster) {
  const auto any = [](const auto& table, auto test) { return std::any_of(table.begin(), table.end(), test); };
  out.gauge("maintenance", "Whether the cluster, a node or a resource is in maintenance mode.")
      .add({}, cluster.options.maintenance || any(cluster.nodes, [](const auto& node) { return node.maintenance; }) ||
                   any(cluster.resources, [](const auto& resource) { return resource.options.maintenance; }));
  out.gauge("operations_pending", "Operations that are changing the state of a resource.")
      .add({}, std::count_if(cluster.histories.begin(), cluster.histories.end(), [](const auto& history) {
             return history.pending != scheduler::AgentTask::none && history.pending != scheduler::AgentTask::monitor;
           }));
  out.gauge("fencing_enabled", "Whether fencing is enabled.").add({}, cluster.options.fencing);
  out.gauge("config_epoch", "Epoch of the CIB.").add({}, scrape.cib->version().epoch);
  out.gauge("config_drift", "Whether the configuration differs from the file that was applied last.")
      .add({}, manifest::count_drifted(*scrape.cib) > 0);
}

void write_node_series(Writer& out, const Scrape& scrape, const status::ClusterStatus& status) {
  out.gauge("node_info", "Name of the node on this host.").add({{"node", scrape.local_node}}, 1);
  out.gauge("node_online", "Whether the node is online.");
  for (const auto& node : status.nodes) out.add({{"node", node.name}}, node.online);
  out.gauge("node_standby", "Whether the node is in standby.");
  for (const auto& node : status.nodes) out.add({{"node", node.name}}, node.standby);
  out.gauge("node_maintenance", "Whether the node is in maintenance mode.");
  for (const auto& node : status.nodes) out.add({{"node", node.name}}, node.maintenance);
  out.gauge("node_unclean", "Whether the node must be fenced before its resources can be recovered.");
  for (const auto& node : status.nodes) out.add({{"node", node.name}}, node.unclean);
  out.counter("fence_attempts_total", "Completed fence attempts.");
  auto attempts = scrape.events.fence_attempts;
  for (const auto& node : status.nodes) {
    out.add({{"target", node.name}, {"result", "success"}}, attempts[node.name].succeeded);
    out.add({{"target", node.name}, {"result", "failed"}}, attempts[node.name].failed);
  }
}

void write_sbd_series(Writer& out, const Scrape& scrape) {
  const auto watchdogs = cib::node_watchdogs(*scrape.cib);
  const auto own = std::ranges::find(watchdogs, scrape.local_node, &cib::NodeWatchdog::node);
  // /etc/default/sbd can still name disks after SBD has been disabled.
  if (own == watchdogs.end()) return;
  // The membership daemon notices a disk that rejects writes, but it reports no disks if it could not arm the watchdog.
  // Reading the headers covers that case.
  const auto& devices = member(scrape.host, "sbd");
  const auto [usable, configured] = own->disk_counts();
  const auto unreadable =
      std::count_if(devices.begin(), devices.end(), [](const auto& header) { return header.is_null(); });
  const auto disks = std::max(devices.size(), configured);
  const auto lost = std::max(static_cast<std::size_t>(unreadable), configured - std::min(usable, configured));
  if (disks == 0) return;
  out.gauge("sbd_disks", "SBD disks that are configured on this host.").add({{"node", own->node}}, disks);
  out.gauge("sbd_disks_lost", "SBD disks that this host cannot use.").add({{"node", own->node}}, lost);
}

void write_collector_series(Writer& out, const Scrape& scrape, bool is_up) {
  std::map<std::string_view, Duration> collectors{{"corosync", scrape.host_time}, {"pacemaker", scrape.cib_time}};
  if (!member(scrape.host, "sbd").empty()) collectors.emplace("sbd", scrape.host_time);
  out.gauge("scrape_success", "Whether the collector succeeded.");
  for (const auto& [name, time] : collectors) out.add({{"collector", name}}, is_up);
  out.gauge("scrape_duration_seconds", "Time that the collector took.");
  for (const auto& [name, time] : collectors)
    out.add({{"collector", name}}, std::chrono::duration<double>(time).count());
}

}  // namespace

std::string render(const Scrape& scrape) {
  std::string text;
  Writer native(text, "relevo_", {{"cluster", label_in(scrape.host, "cluster")}}), exporter(text, "ha_cluster_");
  // Safe mode means that evaluating this configuration has crashed a resource manager. It could crash relevo-hostd too.
  const bool is_up = scrape.cib && member(scrape.host, "membership").is_object() &&
                     !cib::has_notice(*scrape.cib, cib::safe_mode_notice);
  native.gauge("up", "Whether both cluster daemons answer on this host.").add({}, is_up);
  native.gauge("build_info", "Version of relevo-hostd.").add({{"version", scrape.version}}, 1);
  native.gauge("restart_needed", "Whether an upgrade or a change of cluster.conf takes effect only after a restart.")
      .add({}, number_in(scrape.host, "restart_needed"));
  if (scrape.certificate_expiry)
    native.gauge("certificate_expiry_timestamp_seconds", "Expiry time of the web certificate.")
        .add({}, scrape.certificate_expiry->seconds);
  write_collector_series(exporter, scrape, is_up);
  if (!is_up) return text;

  const auto cluster = scheduler::read_cluster_state(*scrape.cib, scrape.now.at, scrape.now.utc_offset);
  const auto status = status::read_full_status(cluster, *scrape.cib);
  write_membership_series(native, scrape.host);
  write_cluster_series(native, scrape, cluster);
  write_node_series(native, scrape, status);
  write_sbd_series(native, scrape);
  write_resource_series(native, scrape, cluster, status);
  write_exporter_series(exporter, scrape, cluster, status);
  return text;
}

}  // namespace relevo::cli::hostd::metrics
