// A healthy service takes one line. Each problem adds an indented line.
#include "cli/reports/service_summary.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/local_data.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::cli::reports {
namespace {

/// A service, virtual IPs that move together, or another resource.
struct SummaryEntry {
  std::string name{};  ///< empty for addresses without a service
  std::string state{}, node{}, stopped_resource{};
  std::vector<const VipStatus*> addresses{};
  std::set<std::string> resources{};
  std::optional<takeover::LocalData> local_data{};
  bool is_service = true;
  std::vector<std::string> members{};  ///< the resources that neither the name nor the addresses reveal
  std::string revisions{};             ///< of the declared files
  std::string mirror{};                ///< the state of its copies, if they are both current
};

/// The entries so far, and the primitives that they cover.
struct ServiceSummary {
  std::vector<StatusEntry> entries;
  std::set<std::string> resources;
  check_results::CheckResults checks;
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

void add_failures(const SummaryEntry& entry, const status::ClusterView& cluster,
                  const check_results::CheckResults& checks, std::vector<std::string>& problems) {
  const status::FailedAction* last = nullptr;
  for (const auto& failure : cluster.failed)
    if (entry.resources.contains(model::primitive_id_string(failure.resource)) &&
        (last == nullptr || failure.at >= last->at))
      last = &failure;
  if (last != nullptr)
    problems.push_back(fmt::format("Last failure: {} of {} on {} at {}{}{}", last->task, last->resource, last->node,
                                   status::date_text(last->at), last->exit_reason.empty() ? "" : ": ",
                                   last->exit_reason));
  for (const auto& result : checks) {
    const bool is_own = entry.resources.contains(result.resource) ||
                        std::ranges::count(entry.addresses, result.resource, &VipStatus::unit_id) != 0;
    // A check that fails everywhere has a warning.
    if (!is_own || result.is_operation || result.fails_everywhere()) continue;
    for (const auto& [node, answer] : result.failures)
      problems.push_back(fmt::format("The check '{}' fails on {}: {}", result.check, node, answer));
  }
}

StatusEntry::Severity severity_of(const SummaryEntry& entry, const std::vector<std::string>& problems) {
  using enum StatusEntry::Severity;
  if (entry.state != "disabled" && (entry.node.empty() || !entry.stopped_resource.empty())) return error;
  if (problems.empty()) return none;
  return std::ranges::all_of(problems, [](const auto& one) { return one.starts_with("Note: "); }) ? note : warning;
}

void add_entry(SummaryEntry entry, const status::ClusterView& cluster, const std::vector<forecast::Readiness>& failover,
               ServiceSummary& summary) {
  std::vector<std::string> addresses, problems;
  addresses.reserve(entry.addresses.size());
  for (const auto* one : entry.addresses) addresses.push_back(one->address);
  bool is_unmanaged = false;
  for (const auto& line : cluster.resources) {
    if (!entry.resources.contains(model::primitive_id_string(line.id))) continue;
    if (line.blocked && line.failed) problems.push_back(fmt::format("The recovery of {} is blocked.", line.id));
    is_unmanaged |= !line.managed && !cluster.maintenance_mode;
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
  if (!entry.revisions.empty()) readiness += "; files: " + entry.revisions;
  if (!entry.mirror.empty()) readiness += "; mirror: " + entry.mirror;
  add_comparison_notes(entry, failover, problems);
  if (is_unmanaged) problems.emplace_back("It is unmanaged or in maintenance, so the cluster does not recover it.");
  add_failures(entry, cluster, summary.checks, problems);
  if (!entry.stopped_resource.empty() && entry.state != "disabled")
    problems.push_back(fmt::format("Run 'relevo explain {}' to see why it is not running.", entry.stopped_resource));
  auto title =
      fmt::format("{}{}{}", entry.name, entry.name.empty() || addresses.empty() ? "" : " at ", join(addresses, ", "));
  if (!entry.members.empty()) title += fmt::format(" ({})", join(entry.members, ", "));
  // A shared line must still name a database in the group of an address.
  auto name = entry.name.empty() ? title : entry.name;
  const auto severity = severity_of(entry, problems);
  summary.entries.push_back(
      {std::move(name), std::move(title),
       fmt::format("{}{}{}", entry.state, entry.node.empty() ? "" : " on " + entry.node, readiness),
       std::move(problems), severity, entry.is_service && entry.members.empty(),
       entry.state != "stopped" && entry.state != "disabled"});
  summary.resources.merge(entry.resources);
}

using ResourceLines = std::vector<const status::ResourceLine*>;

void collect_uncovered(const status::ResourceTree& tree, const std::set<std::string>& covered, ResourceLines& lines,
                       bool& is_whole) {
  if (tree.instance != nullptr && covered.contains(model::primitive_id_string(tree.instance->id)))
    is_whole = false;
  else if (tree.instance != nullptr)
    lines.push_back(tree.instance);
  for (const auto& member : tree.members) collect_uncovered(member, covered, lines, is_whole);
}

/// Sets the state of a primitive, a group or a clone. A clone needs no instance on every node to count as running.
void read_resource_state(const ResourceLines& lines, bool is_promotable, SummaryEntry& entry) {
  std::set<std::string> running, promoted, unpromoted;
  for (const auto* line : lines) {
    if (line->nodes.empty() || line->unclean || (line->failed && !line->failure_ignored)) continue;
    running.insert(model::primitive_id_string(line->id));
    (line->role == "Promoted" ? promoted : unpromoted).insert(line->nodes.begin(), line->nodes.end());
  }
  std::erase_if(unpromoted, [&](const auto& node) { return promoted.contains(node); });
  for (const auto* line : lines)
    if (const auto id = model::primitive_id_string(line->id);
        entry.stopped_resource.empty() && !line->disabled && !running.contains(id))
      entry.stopped_resource = id;
  const auto others = join({unpromoted.begin(), unpromoted.end()}, ", ");
  if (running.empty()) {
    entry.state = entry.stopped_resource.empty() ? "disabled" : "stopped";
  } else if (!promoted.empty()) {
    entry.state = "promoted";
    entry.node = join({promoted.begin(), promoted.end()}, ", ") + (others.empty() ? "" : ", unpromoted on " + others);
  } else {
    entry.state = is_promotable ? "NOT promoted, running" : entry.stopped_resource.empty() ? "running" : "degraded";
    entry.node = others;
  }
}

/// Adds what the services and the addresses do not cover of a top-level resource.
void add_other_resource(const status::ResourceTree& tree, const status::ClusterView& cluster,
                        const std::vector<forecast::Readiness>& failover, ServiceSummary& summary,
                        std::vector<std::string>& fence_devices) {
  ResourceLines lines;
  bool is_whole = true;
  collect_uncovered(tree, summary.resources, lines, is_whole);
  if (lines.empty()) return;
  SummaryEntry entry{.is_service = false};
  for (const auto* line : lines)
    if (const auto id = model::primitive_id_string(line->id); entry.resources.insert(id).second)
      entry.members.push_back(id);
  const auto* collection = is_whole ? tree.collection : nullptr;
  entry.name = collection != nullptr ? collection->id : join(entry.members, ", ");
  if (collection == nullptr || (entry.members.size() == 1 && entry.name.starts_with(entry.members.front())))
    entry.members.clear();
  read_resource_state(lines, collection != nullptr && collection->promotable, entry);
  add_entry(std::move(entry), cluster, failover, summary);
  // A tracker is a part of the addresses whose checks it runs.
  const bool is_device = lines.front()->agent.starts_with("stonith:");
  const auto& added = summary.entries.back();
  if (!added.is_active || !added.details.empty() || (!is_device && lines.front()->agent != "ocf:relevo:tracker"))
    return;
  if (is_device) fence_devices.push_back(added.name);
  summary.entries.pop_back();
}

/// Returns the nodes by their state, with the online ones last.
std::string nodes_line(const status::ClusterView& cluster) {
  constexpr std::size_t max_online_names = 3;
  std::map<std::pair<bool, std::string>, std::vector<std::string>> by_state;
  for (const auto& node : cluster.nodes) {
    std::string state(status::pacemaker::node_state(node, status::pacemaker::NodeListForm::summary).text);
    if (!node.health.empty()) state += fmt::format(" (health is {})", node.health);
    by_state[{state == "online", state}].push_back(node.name);
  }
  std::vector<std::string> parts;
  parts.reserve(by_state.size());
  for (const auto& [key, names] : by_state)
    parts.push_back(fmt::format(
        "{} {}", key.first && names.size() > max_online_names ? std::to_string(names.size()) : join(names, ", "),
        key.second));
  return "Nodes: " + join(parts, "; ");
}

}  // namespace

StatusSummary summarize_services(const cib::Document& document, const status::ClusterView& cluster,
                                 const std::vector<VipStatus>& addresses,
                                 const std::vector<forecast::Readiness>& failover, LocalTime now) {
  ServiceSummary summary{
      {}, {}, check_results::read_results(scheduler::read_cluster_state(document, now.at, now.utc_offset))};
  for (const auto& one : service::list_services(document, now)) {
    const bool is_serving = one.state == "running" || one.state == "degraded";
    SummaryEntry entry{one.service.definition.name, one.state_text(), is_serving ? one.node : "", one.stopped_resource};
    entry.local_data = one.local_data;
    // Any other state is a warning of the status.
    if (one.mirror && one.mirror->is_redundant()) entry.mirror = one.mirror->summary().text();
    entry.revisions = file_sync::revisions_text(one.revisions);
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
    for (const auto& id : entry.resources)
      if (std::ranges::count(entry.addresses, id, &VipStatus::id) == 0) entry.members.push_back(id);
    add_entry(std::move(entry), cluster, failover, summary);
  }
  std::vector<std::string> fence_devices;
  for (const auto& tree : status::resource_trees(cluster))
    add_other_resource(tree, cluster, failover, summary, fence_devices);
  StatusSummary result{std::move(summary.entries), {}, {nodes_line(cluster)}};
  if (!fence_devices.empty()) result.overview.push_back("Fence devices: " + join(fence_devices, ", "));
  return result;
}

}  // namespace relevo::cli::reports
