// Converts the cluster status and the event history to dashboard rows, and rates the overall health.
#include "resmgr/status/dashboard.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::status {
namespace {

constexpr std::size_t max_events = 50;

/// Returns the domain suffix, such as `.example.com`, if all node names have it, and otherwise an empty string.
std::string shared_domain(const std::vector<NodeLine>& nodes) {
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
std::string strip_domain(std::string text, const std::string& domain) {
  if (domain.empty()) return text;
  for (auto at = text.find(domain); at != std::string::npos; at = text.find(domain, at)) text.erase(at, domain.size());
  return text;
}

NodeRow node_row(const NodeLine& node, const std::string& domain) {
  NodeRow row{strip_domain(node.name, domain), node.name, "online", node.resources_running, RowStyle::good};
  if (!node.online)
    row.state = node.unclean ? "UNCLEAN" : "OFFLINE", row.row_style = RowStyle::bad;
  else if (node.pending)
    row.state = "joining", row.row_style = RowStyle::warning;
  else if (node.standby)
    row.state = "standby", row.row_style = RowStyle::warning;
  else if (node.maintenance)
    row.state = "maintenance", row.row_style = RowStyle::warning;
  else if (node.shutdown)
    row.state = "leaving", row.row_style = RowStyle::warning;
  return row;
}

/// The definition and the operation histories of one primitive.
struct PrimitiveData {
  pugi::xml_node element;
  std::vector<const HistoryLine*> histories;
};

/// Indexes the primitives by ID. A search for each row would take quadratic time.
std::map<std::string, PrimitiveData> index_primitives(const ClusterView& cluster, const cib::Document& document) {
  std::map<std::string, PrimitiveData> index;
  for (const auto& found : document.section("resources").select_nodes("descendant::primitive"))
    index[found.node().attribute("id").value()].element = found.node();
  for (const auto& history : cluster.history)
    index[model::primitive_id_string(history.resource)].histories.push_back(&history);
  return index;
}

/// Returns the time of the last successful start, promotion or migration on the resource's current nodes, or 0.
std::int64_t since(const PrimitiveData& primitive, const ResourceLine& resource) {
  std::int64_t at = 0;
  for (const auto* history : primitive.histories) {
    if (std::find(resource.nodes.begin(), resource.nodes.end(), history->node) == resource.nodes.end()) continue;
    for (const auto& operation : history->operations)
      if (operation.rc == model::ocf_ok &&
          (operation.task == "start" || operation.task == "promote" || operation.task == "migrate_from"))
        at = std::max(at, operation.at);
  }
  return at;
}

/// Describes the latest failed action of the resource, or of any instance of its clone. Empty if there is none.
UserMessage failure_of(const ClusterView& cluster, const ResourceLine& line) {
  std::vector<const FailedAction*> own;
  for (const auto& one : cluster.failed)
    if (model::primitive_id(one.resource) == model::primitive_id(line.id)) own.push_back(&one);
  if (own.empty()) return {};
  // Within one second, a failed recovery follows the failed monitor.
  const auto& failure =
      *std::ranges::max(own, {}, [](const auto* one) { return std::pair(one->at, one->interval_ms == 0); });
  if (failure.exit_reason.empty()) return msg::status::operation_failed(failure.task, failure.node);
  // If the resource now runs on another node, name the node that failed. The row would otherwise blame the new one.
  const bool needs_node = own.size() > 1 || (!line.nodes.empty() && line.nodes.front() != failure.node);
  return needs_node ? msg::status::failure_reason_on_node(failure.task, failure.node, failure.exit_reason)
                    : msg::status::failure_reason(failure.task, failure.exit_reason);
}

/// Returns the resource's `ip` parameter with its netmask, or else the agent type.
std::string address_or_agent(const cib::Document& document, const ResourceLine& resource, const pugi::xml_node& element,
                             LocalTime now) {
  const auto node = resource.nodes.empty() ? std::string() : resource.nodes.front();
  const auto ip = scheduler::parameter_on(document, element, "ip", node, now);
  const auto prefix = ip.empty() ? ip : scheduler::parameter_on(document, element, "cidr_netmask", node, now);
  if (!ip.empty()) return prefix.empty() ? ip : fmt::format("{}/{}", ip, prefix);
  const auto last = resource.agent.rfind(':');
  return last == std::string::npos ? resource.agent : resource.agent.substr(last + 1);
}

ResourceRow resource_row(const ClusterView& cluster, const cib::Document& document, const ResourceLine& resource,
                         const PrimitiveData& primitive, const std::string& domain) {
  ResourceRow row;
  row.id = resource.id;
  row.node = strip_domain(join(resource.nodes, " "), domain);
  row.state = resource.role_or_pending();
  row.row_style = resource.nodes.empty() ? RowStyle::warning : RowStyle::good;
  row.since = since(primitive, resource);
  row.detail = verbatim(address_or_agent(document, resource, primitive.element, io::local_time(cluster.now)));
  if (resource.disabled && resource.nodes.empty()) row.state = "disabled";
  if (!resource.pending.empty()) row.row_style = RowStyle::warning;
  if (!resource.managed) row.detail = msg::status::unmanaged(row.detail), row.row_style = RowStyle::warning;
  const auto failure = failure_of(cluster, resource);
  // A resource that is active on several nodes, or that is stopped after a failure, is also shown as failed.
  if (resource.failed || resource.blocked || resource.nodes.size() > 1 ||
      (resource.nodes.empty() && !failure.empty())) {
    row.row_style = RowStyle::bad;
    row.state = resource.blocked ? "BLOCKED" : "FAILED";
  }
  if (!failure.empty() && row.row_style == RowStyle::good) row.row_style = RowStyle::warning;
  if (!failure.empty())
    row.detail = failure.map_verbatim([&](std::string_view text) { return strip_domain(std::string(text), domain); });
  return row;
}

/// Sets the overall state and its tone from the most severe condition.
void set_overall_state(const ClusterView& cluster, Dashboard& dashboard) {
  const auto is_bad = [](const auto& row) { return row.row_style == RowStyle::bad; };
  const bool stopped = std::any_of(dashboard.resources.begin(), dashboard.resources.end(), [](const auto& row) {
    return row.row_style == RowStyle::warning && row.state == "Stopped";
  });
  dashboard.state = "OK";
  if (!cluster.quorate)
    dashboard.state = "NO QUORUM";
  else if (std::any_of(dashboard.resources.begin(), dashboard.resources.end(), is_bad))
    dashboard.state = "TROUBLE";
  else if (std::any_of(dashboard.nodes.begin(), dashboard.nodes.end(), is_bad) || stopped || !cluster.failed.empty())
    dashboard.state = "DEGRADED";
  else if (cluster.maintenance_mode)
    dashboard.state = "MAINTENANCE";
  dashboard.row_style = dashboard.state == "OK"                                             ? RowStyle::good
                        : dashboard.state == "DEGRADED" || dashboard.state == "MAINTENANCE" ? RowStyle::warning
                                                                                            : RowStyle::bad;
}

}  // namespace

Dashboard make_dashboard(const ClusterView& cluster, const cib::Document& document,
                         const std::vector<events::Entry>& entries) {
  Dashboard dashboard;
  dashboard.cluster = cluster.cluster_name;
  dashboard.quorate = cluster.quorate;
  dashboard.fencing = cluster.fencing_enabled && cluster.has_fence_device;
  const auto domain = shared_domain(cluster.nodes);
  for (const auto& node : cluster.nodes) {
    dashboard.nodes.push_back(node_row(node, domain));
    dashboard.online += node.online ? 1 : 0;
  }
  auto primitives = index_primitives(cluster, document);
  for (const auto& resource : cluster.resources)
    dashboard.resources.push_back(
        resource_row(cluster, document, resource, primitives[model::primitive_id_string(resource.id)], domain));
  const auto by_severity = [](const auto& a, const auto& b) {
    const auto rank = [](RowStyle row_style) {
      return row_style == RowStyle::bad ? 0 : row_style == RowStyle::warning ? 1 : 2;
    };
    return rank(a.row_style) < rank(b.row_style);
  };
  std::stable_sort(dashboard.resources.begin(), dashboard.resources.end(), by_severity);
  std::stable_sort(dashboard.nodes.begin(), dashboard.nodes.end(), by_severity);
  const auto first = entries.size() > max_events ? entries.size() - max_events : 0;
  for (auto i = first; i < entries.size(); ++i)
    for (auto shown = events::without_secrets(entries[i]); const auto& sentence : shown.description) {
      // Prefix an event that only one node observed with that node, and a change with its user and client.
      const auto prefix = events::is_node_local_event(entries[i]) ? entries[i].origin + ": "
                          : entries[i].user.empty()               ? std::string()
                                                    : fmt::format("{} by {}: ", entries[i].user, entries[i].client);
      dashboard.events.push_back({entries[i].at.seconds, strip_domain(prefix + sentence.text(), domain)});
    }
  set_overall_state(cluster, dashboard);
  return dashboard;
}

}  // namespace relevo::status
