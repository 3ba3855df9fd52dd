// Rendering the cluster as text; see text.hpp.
#include "resmgr/status/text.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/model/feature_set.hpp"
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
  return fmt::format("{} (version {}) - partition {} quorum", node_title(cluster, cluster.dc, detail),
                     cluster.dc_version.empty() ? "unknown" : cluster.dc_version, cluster.quorate ? "with" : "WITHOUT");
}

void put_summary(std::string& out, const ClusterView& cluster, const TextOptions& options) {
  if (options.stack || options.dc || options.times || options.counts) out += "Cluster Summary:\n";
  if (options.stack) out += fmt::format("  * Stack: {}\n", cluster.has_cluster ? cluster.stack : "unknown");
  if (options.dc) out += fmt::format("  * Current DC: {}\n", dc_line(cluster, options.detail));
  if (options.times)
    out += fmt::format("  * Last updated: {}\n  * Last change:  {}{}{}{}\n", date_text(cluster.now.seconds),
                       cluster.last_change, cluster.change_user.empty() ? "" : " by " + cluster.change_user,
                       cluster.change_client.empty() ? "" : " via " + cluster.change_client,
                       cluster.change_origin.empty() ? "" : " on " + cluster.change_origin);
  if (options.counts)
    out += fmt::format("  * {}\n  * {}\n", counted(cluster.nodes.size(), "node configured", "nodes configured"),
                       resource_count(cluster));
  if (options.dc && cluster.has_cluster && !cluster.quorate && !cluster.quorum_reason.empty())
    out += fmt::format("  * Quorum: {}\n", cluster.quorum_reason);
  if (cluster.maintenance_mode)
    out += "\n              *** Resource management is DISABLED ***\n"
           "  The cluster will not attempt to start, stop or recover services\n";
}

void put_node_list(std::string& out, const ClusterView& cluster, bool detail) {
  if (cluster.nodes.empty()) return;
  out += "\nNode List:\n";
  if (!detail) {
    for (const auto& line : cluster.node_texts) out += line + "\n";
    return;
  }
  for (const auto& node : cluster.nodes) {
    const auto state = node_state(node);
    out += fmt::format("  * Node {}: {}{}\n", node_title(cluster, node.name, true), state.empty() ? "online" : state,
                       node.online ? fmt::format(", feature set {}", model::feature_set) : "");
  }
}

}  // namespace

std::string node_state(const NodeLine& node) {
  if (node.unclean) return node.online ? "UNCLEAN (online)" : "UNCLEAN (offline)";
  if (node.pending) return "pending";
  if (node.standby && node.online) return node.resources_running > 0 ? "standby (with active resources)" : "standby";
  if (node.standby) return "OFFLINE (standby)";
  if (node.maintenance) return node.online ? "maintenance" : "OFFLINE (maintenance)";
  return node.online ? "" : "OFFLINE";
}

std::string render(const ClusterView& cluster, const TextOptions& options) {
  std::string out;
  if (options.heading) put_summary(out, cluster, options);
  if (options.by_node && options.nodes) {
    put_resources_by_node(out, cluster, options);
  } else {
    if (options.nodes) put_node_list(out, cluster, options.detail);
    if (options.resources) put_resource_list(out, cluster, options);
  }
  if (options.attributes) put_attribute_text(out, cluster);
  if (options.operations || options.timing)
    put_operations_text(out, cluster, options.timing);
  else if (options.failcounts)
    put_fail_counts_text(out, cluster);
  if (options.failures) put_failed_text(out, cluster, options.detail);
  put_fences_text(out, cluster, options);
  if (options.tickets) put_tickets_text(out, cluster);
  if (options.bans) put_bans_text(out, cluster, options.ban_prefix);
  if (options.failures)
    for (const auto& warning : cluster.warnings) out += "\nWarning: " + warning + "\n";
  if (out.starts_with('\n')) out.erase(0, 1);
  return out;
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
