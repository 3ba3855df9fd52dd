// Rendering the cluster as text; see text.hpp.
#include "resmgr/status/text.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"
#include "resmgr/status/text_parts.hpp"

namespace relevo::status {
namespace {

std::string counted(std::size_t n, const char* one, const char* many) { return fmt::format("{} {}", n, n == 1 ? one : many); }

std::string resource_count(const ClusterView& cluster) {
  auto text = counted(cluster.instances, "resource instance configured", "resource instances configured");
  std::vector<std::string> parts;
  if (cluster.disabled > 0) parts.push_back(fmt::format("{} DISABLED", cluster.disabled));
  if (cluster.blocked > 0) parts.push_back(fmt::format("{} BLOCKED from further action due to failure", cluster.blocked));
  if (!parts.empty()) text += " (" + join(parts, ", ") + ")";
  return text;
}

std::string dc_line(const ClusterView& cluster, bool detail) {
  if (cluster.dc.empty()) return "NONE";
  return fmt::format("{} (version {}) - partition {} quorum", pacemaker::node_title(cluster, cluster.dc, detail),
                     cluster.dc_version.empty() ? "unknown" : cluster.dc_version, cluster.quorate ? "with" : "WITHOUT");
}

std::string last_change(const ClusterView& cluster) {
  return fmt::format("{}{}{}{}", cluster.last_change, cluster.change_user.empty() ? "" : " by " + cluster.change_user,
                     cluster.change_client.empty() ? "" : " via " + cluster.change_client,
                     cluster.change_origin.empty() ? "" : " on " + cluster.change_origin);
}

void put_summary(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  StatusLines items;
  if (options.stack) items.push_back(list_item(1, "Stack: " + cluster.stack));
  if (options.dc)
    items.push_back(list_item(1, "Current DC: " + dc_line(cluster, options.detail),
                              cluster.dc.empty() || cluster.quorate ? LineStyle::plain : LineStyle::bad));
  if (options.times) {
    items.push_back(list_item(1, "Last updated: " + date_text(cluster.now.seconds)));
    items.push_back(list_item(1, "Last change:  " + last_change(cluster)));
  }
  if (options.counts) {
    items.push_back(list_item(1, counted(cluster.node_count(), "node configured", "nodes configured")));
    items.push_back(list_item(1, resource_count(cluster)));
  }
  if (options.dc && cluster.has_cluster && !cluster.quorate && !cluster.quorum_reason.empty())
    items.push_back(list_item(1, "Quorum: " + cluster.quorum_reason.text()));
  add_section(out, "Cluster Summary", items);
  if (!options.maintenance_notice || (!cluster.maintenance_mode && !cluster.stop_all)) return;
  for (const auto* text :
       {"", "              *** Resource management is DISABLED ***",
        cluster.maintenance_mode ? "  The cluster will not attempt to start, stop or recover services"
                                 : "  The cluster will keep all resources stopped"})
    out.push_back({LineKind::paragraph, 0, text});
}

void put_node_list(StatusLines& out, const ClusterView& cluster, bool detail) {
  if (cluster.nodes.empty()) return;
  add_title(out, "Node List");
  if (detail)
    for (const auto& node : cluster.nodes) out.push_back(node_item(cluster, node, true));
  else
    for (auto& line : pacemaker::node_items(cluster, 1)) out.push_back(std::move(line));
}

void put_watchdog_lines(StatusLines& out, const ClusterView& cluster) {
  if (cluster.watchdogs.empty()) return;
  add_title(out, "Watchdog Fencing");
  for (const auto& one : cluster.watchdogs)
    out.push_back(list_item(1, fmt::format("{}: {}{}{}", one.node, one.state, one.grade.empty() ? "" : " (" + one.grade + ")",
                                           one.disks.empty() ? "" : ", " + one.disks + " disks usable")));
}

void put_warning_lines(StatusLines& out, const ClusterView& cluster) {
  for (const auto& warning : cluster.warnings) {
    out.emplace_back();
    out.push_back({LineKind::paragraph, 0, "Warning: " + warning.text(), LineStyle::warning});
  }
}

}  // namespace

StatusLine node_item(const ClusterView& cluster, const NodeLine& node, bool detail) {
  const auto state = pacemaker::node_state(node, pacemaker::NodeListForm::per_node);
  const auto* kind = node.kind == scheduler::NodeKind::cluster ? "" : node.container.empty() ? "Remote" : "Guest";
  auto text = fmt::format("{}Node {}: {}", kind, pacemaker::node_title(cluster, node.name, detail), state.text);
  if (!node.health.empty()) text += fmt::format(" (health is {})", node.health);
  if (detail && !node.feature_set.empty()) text += ", feature set " + node.feature_set;
  return list_item(1, std::move(text), state.style);
}

StatusLines status_lines(const ClusterView& cluster, const TextOptions& options) {
  StatusLines out;
  if (options.heading) put_summary(out, cluster, options);
  if (options.nodes && options.by_node) put_resources_by_node(out, cluster, options);
  if (options.nodes && !options.by_node) put_node_list(out, cluster, options.detail);
  if (options.resources) put_resource_list(out, cluster, options);
  if (options.attributes) put_attribute_text(out, cluster, options.detail);
  if (options.operations || options.timing)
    put_operations_text(out, cluster, options.timing, options.detail);
  else if (options.failcounts)
    put_fail_counts_text(out, cluster, options.detail);
  if (options.failures) put_failed_text(out, cluster, options.detail);
  if (options.nodes && options.failures) put_watchdog_lines(out, cluster);
  put_fences_text(out, cluster, options);
  if (options.tickets) put_tickets_text(out, cluster);
  if (options.bans) put_bans_text(out, cluster, options.ban_prefix, options.detail);
  if (options.failures) put_warning_lines(out, cluster);
  if (!out.empty()) out.erase(out.begin());  // the empty line before the first section
  return out;
}

std::string render(const ClusterView& cluster, const TextOptions& options) {
  return plain_text(status_lines(cluster, options));
}

std::string render_one_line(const ClusterView& cluster, int& exit_code) {
  std::vector<std::string> problems;
  std::size_t online = 0, standby = 0, maintenance = 0;
  for (const auto& node : cluster.nodes) {
    if (!node.online)
      problems.push_back("offline node: " + node.name);
    else
      ++(node.standby ? standby : node.maintenance ? maintenance : online);
  }
  if (cluster.dc.empty()) problems.insert(problems.begin(), "No DC");
  exit_code = problems.empty() ? 0 : 1;
  if (!problems.empty()) return "CLUSTER WARN: " + join(problems, ", ") + "\n";
  // Nobody is called at night for what somebody did on purpose.
  const auto more = [](std::size_t n, const char* one, const char* many) {
    return n == 0 ? std::string{} : ", " + counted(n, one, many);
  };
  return fmt::format("CLUSTER OK: {}{}{}, {}\n", counted(online, "node online", "nodes online"),
                     more(standby, "standby node", "standby nodes"),
                     more(maintenance, "maintenance node", "maintenance nodes"), resource_count(cluster));
}

}  // namespace relevo::status
