// Writes one set of series for each primitive. The instances of a clone are added up.
#include <algorithm>

#include <nlohmann/json.hpp>

#include "cli/hostd/metrics/render/series.hpp"
#include "resmgr/forecast/wanted_instances.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/local_data.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;
using scheduler::Role;

struct ResourceCounts {
  std::size_t active_here = 0, promoted_here = 0, wanted = 0, max_active = 0, failed = 0, blocked = 0, maintenance = 0;
  std::optional<std::size_t> max_promoted;  ///< set for a promotable resource
  std::size_t promoted_wanted = 0;
};
using ResourceTable = std::map<std::string_view, ResourceCounts>;

ResourceCounts count_instances(const ClusterState& cluster, ResourceIndex primitive,
                               const forecast::WantedInstances& wanted, std::optional<scheduler::NodeIndex> local) {
  const auto& resource = cluster.resources[primitive];
  ResourceCounts counts;
  for (const auto index : resource.instances) {
    const auto& instance = cluster.instances[index];
    // During a live migration, the history shows the resource on both nodes. Only one of them may count it.
    if (const auto& move = instance.migration; move && instance.active.size() > 1 && move->source == local) continue;
    for (const auto place : instance.active) {
      const auto& history = cluster.histories[place];
      if (history.node != local || !scheduler::is_active(history.role)) continue;
      ++counts.active_here;
      if (history.role == Role::promoted) ++counts.promoted_here;
    }
  }
  counts.max_active = resource.clone.max;
  counts.wanted = wanted.active;
  counts.promoted_wanted = wanted.promoted;
  counts.maintenance = wanted.in_maintenance ? 1 : 0;
  if (resource.has_roles()) counts.max_promoted = resource.clone.promoted_max;
  return counts;
}

ResourceTable count_resources(const Scrape& scrape, const ClusterState& cluster, const status::ClusterStatus& status) {
  ResourceTable table;
  const auto local = scheduler::find_node(cluster, scrape.local_node);
  const auto wanted = forecast::wanted_instances(cluster);
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (resource.kind == scheduler::ResourceKind::primitive && !resource.orphan)
      table[resource.id] = count_instances(cluster, index, wanted[index], local);
  }
  for (const auto& line : status.resources) {
    const auto found = table.find(model::primitive_id(line.id));
    if (found == table.end()) continue;
    if (line.failed) found->second.failed = 1;
    if (line.blocked) found->second.blocked = 1;
  }
  return table;
}

void write_failover_series(Writer& out, const EventCounts& events, const ResourceTable& resources) {
  // increase() misses the first event of a series that starts at 1. The causes that alerts use therefore start at 0.
  using events::Cause;
  constexpr std::array unplanned{Cause::node_lost, Cause::node_fenced, Cause::quorum_lost, Cause::resource_failed,
                                 Cause::unknown};
  out.counter("failovers_total", "Moves of the resource, or of its promoted role, to another node.");
  for (const auto& [id, counts] : resources) {
    const auto found = events.failovers.find(std::string(id));
    auto causes = found == events.failovers.end() ? std::map<Cause, std::uint64_t>{} : found->second;
    for (const auto cause : unplanned) causes.try_emplace(cause);
    for (const auto& [cause, count] : causes) out.add({{"resource", id}, {"cause", to_string(cause)}}, count);
  }
  out.histogram("failover_seconds", "Downtime of a resource during a move to another node.");
  auto durations = events.failover_durations;
  for (const auto cause : unplanned) durations.try_emplace(cause);
  for (const auto& [cause, histogram] : durations) out.add_histogram({{"cause", to_string(cause)}}, histogram);
}

void write_operation_series(Writer& out, const nlohmann::json& statistics, const ResourceTable& resources) {
  out.histogram("operation_seconds", "Run time of agent operations on this host.");
  for (const auto& entry : member(statistics, "durations")) {
    model::DurationHistogram histogram;
    std::size_t next = 0;
    for (const auto& count : member(entry, "buckets"))
      if (count.is_number() && next < histogram.buckets.size()) histogram.buckets[next++] = count.get<std::uint64_t>();
    histogram.count = static_cast<std::uint64_t>(number_in(entry, "count"));
    histogram.sum_ms = static_cast<std::int64_t>(number_in(entry, "sum_ms"));
    out.add_histogram({{"agent", label_in(entry, "agent")}, {"action", label_in(entry, "action")}}, histogram);
  }
  out.gauge("operation_timeout_ratio", "Slowest recent run on this host, divided by its timeout.");
  for (const auto& [id, actions] : member(statistics, "timeout_ratios").items())
    for (const auto& [action, ratio] : actions.items())
      if (resources.contains(id) && ratio.is_number())
        out.add({{"resource", id}, {"action", action}}, ratio.get<double>());
}

void write_certificate_series(Writer& out, const Scrape& scrape, const ClusterState& cluster,
                              const ResourceTable& resources) {
  out.gauge("resource_certificate_expiry_timestamp_seconds",
            "Expiry time of a certificate of the resource on this host.");
  const auto local = scheduler::find_node(cluster, scrape.local_node);
  if (!local) return;
  // Two paths can have the same printable form, and a series must not appear twice.
  std::map<std::pair<std::string, std::string>, std::int64_t> expiries;
  for (const auto& one : takeover::comparison_of(cluster.nodes[*local]).certificates)
    if (resources.contains(one.resource))
      expiries.try_emplace({one.resource, takeover::printable_path(one.path)}, one.not_after);
  for (const auto& [key, expiry] : expiries) out.add({{"resource", key.first}, {"path", key.second}}, expiry);
}

void write_mirror_series(Writer& out, const Scrape& scrape, const ClusterState& cluster) {
  const auto mirrors = takeover::mirrors(cluster);
  out.gauge("mirror_redundant", "Whether two copies of the DRBD resource are current and connected.");
  for (const auto& one : mirrors) out.add({{"resource", one.resource}}, one.is_redundant());
  out.gauge("mirror_copy_state", "The state of the copy on this host. The value is always 1.");
  for (const auto& one : mirrors)
    for (const auto& copy : one.copies)
      if (copy.node == scrape.local_node)
        out.add({{"resource", one.resource}, {"state", takeover::copy_state_name(copy.state)}}, 1);
  out.gauge("mirror_sync_ratio", "The progress of the synchronization of the copy on this host, while one runs.");
  for (const auto& one : mirrors)
    for (const auto& copy : one.copies)
      if (copy.node == scrape.local_node && copy.state == takeover::CopyState::synchronizing)
        out.add({{"resource", one.resource}}, copy.percent / 100.0);
}

}  // namespace

void write_resource_series(Writer& out, const Scrape& scrape, const ClusterState& cluster,
                           const status::ClusterStatus& status) {
  const auto resources = count_resources(scrape, cluster, status);
  const auto write = [&](std::string_view name, std::string_view help, std::size_t ResourceCounts::* field) {
    out.gauge(name, help);
    for (const auto& [id, counts] : resources) out.add({{"resource", id}}, counts.*field);
  };
  write("resource_active_here", "Active instances on this host.", &ResourceCounts::active_here);
  write("resource_promoted_here", "Promoted instances on this host.", &ResourceCounts::promoted_here);
  write("resource_wanted", "Instances that should be active in the cluster.", &ResourceCounts::wanted);
  write("resource_max_active", "Instances that may be active in the cluster.", &ResourceCounts::max_active);
  write("resource_failed", "Whether an instance has failed and has not been recovered.", &ResourceCounts::failed);
  write("resource_blocked", "Whether recovery waits for an administrator.", &ResourceCounts::blocked);
  write("resource_maintenance", "Whether the cluster leaves the resource to the administrator.",
        &ResourceCounts::maintenance);
  out.gauge("resource_promoted_wanted", "Instances that should be promoted in the cluster.");
  for (const auto& [id, counts] : resources)
    if (counts.max_promoted) out.add({{"resource", id}}, counts.promoted_wanted);
  out.gauge("resource_max_promoted", "Instances that may be promoted in the cluster.");
  for (const auto& [id, counts] : resources)
    if (counts.max_promoted) out.add({{"resource", id}}, *counts.max_promoted);
  out.gauge("resource_takeover_ready", "Whether the resource would fail over if its node were lost now.");
  for (const auto& [id, is_ready] : scrape.takeover_ready) out.add({{"resource", id}}, is_ready);
  out.gauge("resource_takeover_unchecked", "Whether the node that would take over has not run the takeover checks.");
  for (const auto& [id, is_ready] : scrape.takeover_ready)
    out.add({{"resource", id}}, scrape.takeover_unchecked.contains(id));
  out.counter("resource_failures_total", "Failed operations of the resource on any node.");
  for (const auto& [id, counts] : resources) {
    const auto found = scrape.events.failures.find(std::string(id));
    out.add({{"resource", id}}, found == scrape.events.failures.end() ? 0 : found->second);
  }
  write_certificate_series(out, scrape, cluster, resources);
  write_mirror_series(out, scrape, cluster);
  write_check_series(out, scrape, cluster);
  write_failover_series(out, scrape.events, resources);
  write_operation_series(out, scrape.statistics, resources);
}

}  // namespace relevo::cli::hostd::metrics
