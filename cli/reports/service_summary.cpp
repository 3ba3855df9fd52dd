// A healthy service takes one line. Each problem adds an indented line.
#include "cli/reports/service_summary.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/local_data.hpp"

namespace relevo::cli::reports {
namespace {

/// A service, or virtual IPs that move together.
struct SummaryEntry {
  std::string name{};  ///< empty without a service
  std::string state{}, node{}, stopped_resource{};
  std::vector<const VipStatus*> addresses{};
  std::set<std::string> resources{};
  std::optional<takeover::LocalData> local_data{};
};

/// Adds the address, and the other members of its group.
void add_address(const VipStatus& address, const status::ClusterView& cluster, SummaryEntry& entry) {
  entry.addresses.push_back(&address);
  entry.resources.insert(address.id);
  for (const auto& line : cluster.resources)
    if (!line.inside.empty() && cluster.collections[line.inside.back()].id == address.unit_id)
      entry.resources.insert(line.id);
}

void read_address_state(const status::ClusterView& cluster, SummaryEntry& entry) {
  std::vector<std::string> nodes;
  bool is_disabled = false;
  for (const auto& line : cluster.resources) {
    if (!entry.resources.contains(line.id)) continue;
    const bool is_running = !line.nodes.empty() && !line.failed && !line.unclean;
    if (!is_running && entry.stopped_resource.empty()) entry.stopped_resource = line.id;
    if (line.id != entry.addresses.front()->id) continue;
    is_disabled = line.disabled;
    if (is_running) nodes.insert(nodes.end(), line.nodes.begin(), line.nodes.end());
  }
  entry.node = join(nodes, ", ");
  if (nodes.empty())
    entry.state = is_disabled ? "disabled" : "stopped";
  else
    entry.state = entry.stopped_resource.empty() ? "running" : "degraded";
}

/// Returns the end of the first line. The worst resource decides, and the first one gives the target.
std::string failover_phrase(const SummaryEntry& entry, const std::vector<forecast::Readiness>& failover,
                            std::vector<std::string>& problems) {
  const forecast::Readiness* worst = nullptr;
  std::string target;
  for (const auto& one : failover) {
    if (!entry.resources.contains(one.resource)) continue;
    if (worst == nullptr || one.verdict > worst->verdict) worst = &one;
    if (target.empty() && one.is_sole) target = " to " + one.target;
  }
  if (worst == nullptr || entry.node.empty()) return "";
  if (worst->verdict == takeover::Verdict::ready) return ", can fail over" + target;
  problems.push_back(fmt::format("{}: {}", worst->resource, worst->reason));
  if (worst->verdict == takeover::Verdict::blocked) return ", CANNOT fail over";
  return fmt::format(", failover{} is unchecked", worst->target.empty() ? "" : target);
}

/// Adds each finding once, although the resources of an entry share those about a whole node.
void add_comparison_notes(const SummaryEntry& entry, const std::vector<forecast::Readiness>& failover,
                          std::vector<std::string>& problems) {
  for (const auto& one : failover) {
    if (!entry.resources.contains(one.resource)) continue;
    auto notes = one.comparison_notes;
    // The first line gives only the reason of the worst resource.
    if (one.reason.is(msg::comparison::with_remedy)) notes.insert(notes.begin(), one.reason);
    for (const auto& note : texts_of(notes))
      if (std::ranges::none_of(problems, [&](const auto& line) { return line.ends_with(note); }))
        problems.push_back("Note: " + note);
  }
}

void add_failures(const SummaryEntry& entry, const status::ClusterView& cluster, std::vector<std::string>& problems) {
  const status::FailedAction* last = nullptr;
  for (const auto& failure : cluster.failed)
    if (entry.resources.contains(failure.resource) && (last == nullptr || failure.at >= last->at)) last = &failure;
  if (last != nullptr)
    problems.push_back(fmt::format("Last failure: {} of {} on {} at {}{}{}", last->task, last->resource, last->node,
                                   status::date_text(last->at), last->exit_reason.empty() ? "" : ": ",
                                   last->exit_reason));
  if (entry.addresses.empty()) return;
  for (const auto& priority : entry.addresses.front()->priorities) {
    if (!priority.reasons) continue;
    for (const auto& effect : priority.reasons->effects)
      // A weighted file has a value instead of a result.
      if (effect.failed_since != 0 && (!effect.check.starts_with("file ") || effect.points.value_or(0) == 0))
        problems.push_back(fmt::format("The check '{}' fails on {}.", effect.check, priority.node));
  }
}

void add_entry(SummaryEntry entry, const status::ClusterView& cluster, const std::vector<forecast::Readiness>& failover,
               ServiceSummary& summary) {
  std::vector<std::string> addresses, problems;
  addresses.reserve(entry.addresses.size());
  for (const auto* one : entry.addresses) addresses.push_back(one->address);
  for (const auto& line : cluster.resources) {
    if (!entry.resources.contains(line.id)) continue;
    if (line.nodes.size() > 1)
      problems.push_back(fmt::format("{} is active on {}.", line.id, join(line.nodes, " and ")));
    // Until a lost node has been fenced, the service is neither running nor stopped.
    if (line.unclean && (entry.node.empty() || std::ranges::count(line.nodes, entry.node) != 0)) {
      entry.state = fmt::format("unknown, because {} is lost and has not been fenced", join(line.nodes, ", "));
      entry.node.clear();
    }
  }
  auto readiness = failover_phrase(entry, failover, problems);
  if (entry.local_data) {
    if (!readiness.empty()) readiness = msg::local_data::readiness(readiness).text();
    problems.push_back("Note: " + entry.local_data->finding().text());
  }
  add_comparison_notes(entry, failover, problems);
  add_failures(entry, cluster, problems);
  if (!entry.stopped_resource.empty() && entry.state != "disabled")
    problems.push_back(fmt::format("Run 'relevo explain {}' to see why it is not running.", entry.stopped_resource));
  summary.lines.push_back(fmt::format("{}{}{}: {}{}{}", entry.name,
                                      entry.name.empty() || addresses.empty() ? "" : " at ", join(addresses, ", "),
                                      entry.state, entry.node.empty() ? "" : " on " + entry.node, readiness));
  for (const auto& problem : problems) summary.lines.push_back("  " + problem);
  summary.resources.merge(entry.resources);
}

}  // namespace

ServiceSummary summarize_services(const cib::Document& document, const status::ClusterView& cluster,
                                  const std::vector<VipStatus>& addresses,
                                  const std::vector<forecast::Readiness>& failover, LocalTime now) {
  ServiceSummary summary;
  for (const auto& one : service::list_services(document, now)) {
    const bool is_serving = one.state == "running" || one.state == "degraded";
    SummaryEntry entry{one.service.definition.name, one.state_text(), is_serving ? one.node : "", one.stopped_resource};
    entry.local_data = one.local_data;
    entry.resources.insert(one.service.primitives.begin(), one.service.primitives.end());
    for (const auto& address : addresses)
      if (address.id == one.service.address_id || address.unit_id == one.service.group_id)
        add_address(address, cluster, entry);
    add_entry(std::move(entry), cluster, failover, summary);
  }
  for (const auto& first : addresses) {
    if (summary.resources.contains(first.id)) continue;
    SummaryEntry entry;
    for (const auto& address : addresses)
      if (address.unit_id == first.unit_id) add_address(address, cluster, entry);
    read_address_state(cluster, entry);
    add_entry(std::move(entry), cluster, failover, summary);
  }
  return summary;
}

}  // namespace relevo::cli::reports
