// Converts the cluster status and the event history to dashboard rows, and rates the overall health.
#include "cli/console/board.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::console {
namespace {

constexpr std::size_t most_events = 50;

/// Returns the domain suffix, such as `.example.com`, if all node names have it, and otherwise an empty string.
std::string shared_domain(const std::vector<view::NodeLine>& nodes) {
  if (nodes.empty()) return {};
  const auto dot = nodes.front().name.find('.');
  if (dot == std::string::npos) return {};
  auto domain = nodes.front().name.substr(dot);
  const bool is_shared = std::all_of(nodes.begin(), nodes.end(), [&](const auto& n) {
    return n.name.size() > domain.size() && n.name.ends_with(domain);
  });
  return is_shared ? domain : std::string();
}

/// Removes every occurrence of `domain` from the text.
std::string without(std::string text, const std::string& domain) {
  if (domain.empty()) return text;
  for (auto at = text.find(domain); at != std::string::npos; at = text.find(domain, at)) text.erase(at, domain.size());
  return text;
}

NodeRow node_row(const view::NodeLine& node, const std::string& domain) {
  NodeRow row{without(node.name, domain), node.name, "online", node.resources_running, Tone::good};
  if (!node.online)
    row.state = node.unclean ? "UNCLEAN" : "OFFLINE", row.tone = Tone::bad;
  else if (node.pending)
    row.state = "joining", row.tone = Tone::doubtful;
  else if (node.standby)
    row.state = "standby", row.tone = Tone::doubtful;
  else if (node.maintenance)
    row.state = "maintenance", row.tone = Tone::doubtful;
  else if (node.shutdown)
    row.state = "leaving", row.tone = Tone::doubtful;
  return row;
}

/// Returns the time of the last successful start, promotion or migration on the resource's current nodes, or 0.
std::int64_t since(const view::ClusterView& cluster, const view::ResourceLine& resource) {
  const auto recorded = resource.id.substr(0, resource.id.find(':'));
  std::int64_t at = 0;
  for (const auto& history : cluster.history) {
    if (history.resource.substr(0, history.resource.find(':')) != recorded) continue;
    if (std::find(resource.nodes.begin(), resource.nodes.end(), history.node) == resource.nodes.end()) continue;
    for (const auto& operation : history.operations)
      if (operation.rc == 0 &&
          (operation.task == "start" || operation.task == "promote" || operation.task == "migrate_from"))
        at = std::max(at, operation.at);
  }
  return at;
}

/// Describes the first failed action of the resource, or of any instance of its clone. Empty if there is none.
std::string failure_of(const view::ClusterView& cluster, const view::ResourceLine& line) {
  const auto& resource = line.id;
  for (const auto& failure : cluster.failed) {
    if (failure.resource.substr(0, failure.resource.find(':')) != resource.substr(0, resource.find(':'))) continue;
    if (failure.exit_reason.empty()) return fmt::format("{} failed on {}", failure.task, failure.node);
    // If the resource now runs on another node, name the node that failed. The row would otherwise blame the new one.
    const bool runs_elsewhere = !line.nodes.empty() && line.nodes.front() != failure.node;
    return fmt::format("{}{}: {}", failure.task, runs_elsewhere ? " on " + failure.node : "", failure.exit_reason);
  }
  return {};
}

/// Returns the resource's `ip` parameter with its netmask, or else the agent type.
std::string purpose(const view::ResourceLine& resource, const cib::Document& document) {
  const auto element =
      xml::find(document.section("resources"), "primitive", resource.id.substr(0, resource.id.find(':')));
  std::string ip, prefix;
  for (const auto& set : element.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair")) {
      if (xml::attribute_or(pair, "name") == "ip") ip = xml::attribute_or(pair, "value");
      if (xml::attribute_or(pair, "name") == "cidr_netmask") prefix = xml::attribute_or(pair, "value");
    }
  if (!ip.empty()) return prefix.empty() ? ip : fmt::format("{}/{}", ip, prefix);
  const auto last = resource.agent.rfind(':');
  return last == std::string::npos ? resource.agent : resource.agent.substr(last + 1);
}

ResourceRow resource_row(const view::ClusterView& cluster, const view::ResourceLine& resource,
                         const cib::Document& document, const std::string& domain) {
  ResourceRow row;
  row.id = resource.id;
  row.node = without(join(resource.nodes, " "), domain);
  row.state = !resource.pending.empty() ? resource.pending : resource.role;
  row.tone = resource.nodes.empty() ? Tone::doubtful : Tone::good;
  row.since = since(cluster, resource);
  row.what = purpose(resource, document);
  if (resource.disabled && resource.nodes.empty()) row.state = "disabled";
  if (!resource.pending.empty()) row.tone = Tone::doubtful;
  if (!resource.managed) row.what += ", unmanaged", row.tone = Tone::doubtful;
  const auto failure = failure_of(cluster, resource);
  // A resource that is active on several nodes, or that is stopped after a failure, is also shown as failed.
  if (resource.failed || resource.blocked || resource.nodes.size() > 1 ||
      (resource.nodes.empty() && !failure.empty())) {
    row.tone = Tone::bad;
    row.state = resource.blocked ? "BLOCKED" : "FAILED";
  }
  if (!failure.empty() && row.tone == Tone::good) row.tone = Tone::doubtful;
  if (!failure.empty()) row.what = without(failure, domain);
  return row;
}

/// Sets the overall state and its tone from the most severe condition.
void judge(const view::ClusterView& cluster, Board& board) {
  const auto is_bad = [](const auto& row) { return row.tone == Tone::bad; };
  const bool stopped = std::any_of(board.resources.begin(), board.resources.end(), [](const auto& row) {
    return row.tone == Tone::doubtful && row.state == "Stopped";
  });
  board.state = "OK";
  if (!cluster.quorate)
    board.state = "NO QUORUM";
  else if (std::any_of(board.resources.begin(), board.resources.end(), is_bad))
    board.state = "TROUBLE";
  else if (std::any_of(board.nodes.begin(), board.nodes.end(), is_bad) || stopped || !cluster.failed.empty())
    board.state = "DEGRADED";
  else if (cluster.maintenance_mode)
    board.state = "MAINTENANCE";
  board.tone = board.state == "OK"                                         ? Tone::good
               : board.state == "DEGRADED" || board.state == "MAINTENANCE" ? Tone::doubtful
                                                                           : Tone::bad;
}

}  // namespace

Board make_board(const view::ClusterView& cluster, const cib::Document& document,
                 const std::vector<journal::Entry>& past) {
  Board board;
  board.cluster = cluster.cluster_name;
  board.quorate = cluster.quorate;
  board.fencing = cluster.fencing_enabled && cluster.has_fence_device;
  const auto domain = shared_domain(cluster.nodes);
  for (const auto& node : cluster.nodes) {
    board.nodes.push_back(node_row(node, domain));
    board.online += node.online ? 1 : 0;
  }
  for (const auto& resource : cluster.resources)
    board.resources.push_back(resource_row(cluster, resource, document, domain));
  const auto trouble_first = [](const auto& a, const auto& b) {
    const auto rank = [](Tone tone) { return tone == Tone::bad ? 0 : tone == Tone::doubtful ? 1 : 2; };
    return rank(a.tone) < rank(b.tone);
  };
  std::stable_sort(board.resources.begin(), board.resources.end(), trouble_first);
  std::stable_sort(board.nodes.begin(), board.nodes.end(), trouble_first);
  const auto first = past.size() > most_events ? past.size() - most_events : 0;
  for (auto i = first; i < past.size(); ++i)
    for (auto shown = journal::without_secrets(past[i]); const auto& sentence : shown.what) {
      // Prefix an event that only one node observed with that node, and a change with its user and client.
      const auto who = journal::is_one_view(past[i]) ? past[i].origin + ": "
                       : past[i].user.empty()        ? std::string()
                                                     : fmt::format("{} by {}: ", past[i].user, past[i].client);
      board.events.push_back({past[i].at.seconds, without(who + sentence, domain)});
    }
  judge(cluster, board);
  return board;
}

}  // namespace relevo::cli::console
