// Formats the nodes, node attributes and fail counts of the status model as nested lists.
#include "resmgr/status/pacemaker/status_text.hpp"

#include <utility>

#include <fmt/format.h>

#include "resmgr/model/score.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"

namespace relevo::status::pacemaker {
namespace {

/// The nodes of one kind that are simply online or offline.
struct NodeSummary {
  std::string_view prefix;  ///< The word before `Node`, `Online` and `OFFLINE`.
  bool lists_offline = true;
  std::vector<std::string> online{}, offline{};
};

/// Formats a section of crm_simulate's status, in which the title is itself a list item.
std::string simulate_section(std::string_view title, const StatusLines& items) {
  return fmt::format("  * {}:\n{}", title, plain_text(items));
}

/// Returns the remark on a ping attribute that is lower than expected, and otherwise an empty string.
std::string connectivity_text(const NodeLine& node, const std::string& attribute, const std::string& value) {
  const auto expected = node.expected_ping_scores.find(attribute);
  if (expected == node.expected_ping_scores.end()) return {};
  const auto score = model::parse_score(value).value_or(model::Score(0)).value;
  if (score <= 0) return "\t: Connectivity is lost";
  return score < expected->second ? fmt::format("\t: Connectivity is degraded (Expected={})", expected->second) : "";
}

}  // namespace

std::string node_title(const ClusterStatus& status, const std::string& name, bool detail) {
  const auto* node = detail ? status.node_named(name) : nullptr;
  if (node == nullptr) return name;
  return name + (node->container.empty() ? "" : "@" + node->host) + (node->id == name ? "" : " (" + node->id + ")");
}

NodeState node_state(const NodeLine& node, NodeListForm form) {
  using scheduler::FenceCause;
  constexpr NodeState online{"online", LineStyle::plain, true}, offline{"OFFLINE", LineStyle::bad, true};
  const bool summary = form == NodeListForm::summary;
  // In the summary, a node that will be fenced only because of a lost ticket keeps its normal state.
  if (summary ? node.may_run_resources && node.fence_cause != FenceCause::ticket_lost : node.unclean)
    return {summary && node.pending ? "UNCLEAN (pending)"
            : node.online           ? "UNCLEAN (online)"
                                    : "UNCLEAN (offline)",
            LineStyle::bad};
  // With fencing disabled, nothing stops the resources that a lost cluster process has left running.
  if (summary && !node.online && node.fence_cause == FenceCause::controller_down)
    return {"UNCLEAN (offline)", LineStyle::bad};
  if (node.pending) return {"pending"};
  if (!node.online) {
    // The summary shows a node without a status entry as plain OFFLINE, even if it is set to standby or maintenance.
    if ((summary && !node.seen) || (!node.standby && !node.maintenance)) return offline;
    return {node.standby ? "OFFLINE (standby)" : "OFFLINE (maintenance)", LineStyle::bad};
  }
  if (summary && node.standby_by_failure) return {"standby (on-fail)", LineStyle::warning};
  if (node.standby)
    return {node.resources_running > 0 ? "standby (with active resources)" : "standby", LineStyle::warning};
  return node.maintenance ? NodeState{"maintenance", LineStyle::warning} : online;
}

bool is_listed_attribute(std::string_view name, OutputFormat format) {
  if (name == "standby" || name == "maintenance") return false;
  return format == OutputFormat::crm_mon || (name != "shutdown" && name != "terminate");
}

StatusLines node_items(const ClusterStatus& status, std::size_t depth) {
  StatusLines lines;
  // Offline guest nodes are omitted, because the state of their container resource already shows that.
  NodeSummary cluster_nodes{""}, remote_nodes{"Remote"}, guest_nodes{"Guest", false};
  for (const auto& node : status.nodes) {
    auto& summary = node.kind == scheduler::NodeKind::cluster  ? cluster_nodes
                    : node.kind == scheduler::NodeKind::remote ? remote_nodes
                                                               : guest_nodes;
    const auto state = node_state(node, NodeListForm::summary);
    if (state.can_be_summarized && node.health.empty()) {
      (node.online ? summary.online : summary.offline).push_back(node.name);
      continue;
    }
    const auto name = node.host.empty() ? node.name : fmt::format("{}@{}", node.name, node.host);
    auto text = fmt::format("{}Node {}: {}", summary.prefix, name, state.text);
    if (!node.health.empty()) text += fmt::format(" (health is {})", node.health);
    lines.push_back({LineKind::item, depth, std::move(text), state.style, {name}});
  }
  for (const auto* summary : {&cluster_nodes, &remote_nodes, &guest_nodes}) {
    if (!summary->online.empty())
      lines.push_back(
          node_list_item(depth, fmt::format("{}Online:", summary->prefix), summary->online, LineStyle::good));
    if (!summary->offline.empty() && summary->lists_offline)
      lines.push_back(
          node_list_item(depth, fmt::format("{}OFFLINE:", summary->prefix), summary->offline, LineStyle::bad));
  }
  return lines;
}

StatusLines attribute_items(const ClusterStatus& status, std::size_t depth, OutputFormat format, bool detail) {
  StatusLines lines;
  for (const auto& node : status.nodes) {
    if (format == OutputFormat::crm_simulate && !node.online) continue;
    bool has_heading = false;
    for (const auto& [name, value] : node.attributes) {
      if (!is_listed_attribute(name, format)) continue;
      if (!std::exchange(has_heading, true))
        lines.push_back(list_item(depth, fmt::format("Node: {}:", node_title(status, node.name, detail))));
      lines.push_back(
          list_item(depth + 1, fmt::format("{:<32}\t: {:<10}{}", name, value, connectivity_text(node, name, value))));
    }
  }
  return lines;
}

StatusLines fail_count_items(const std::vector<FailLine>& counts, std::size_t depth, DateFormatter format_date) {
  StatusLines lines;
  std::string_view node;
  for (const auto& count : counts) {
    if (count.node != node) lines.push_back(list_item(depth, fmt::format("Node: {}:", count.node)));
    node = count.node;
    lines.push_back(
        list_item(depth + 1, fmt::format("{}: migration-threshold={} fail-count={}{}", count.resource, count.threshold,
                                         count.fail_count, last_failure_text(count.last_failure, format_date))));
  }
  return lines;
}

std::string last_failure_text(std::int64_t seconds, DateFormatter format_date) {
  return seconds > 0 && format_date != nullptr ? fmt::format(" last-failure='{}'", format_date(seconds)) : "";
}

std::string status_text(const ClusterStatus& status, const StatusOptions& options) {
  constexpr std::size_t depth = 2;
  StatusLines resources;
  for (const auto& tree : resource_trees(status)) put_resource(resources, tree, depth, {.inactive = true});
  auto out = simulate_section("Node List", node_items(status, depth));
  out += "\n" + simulate_section("Full List of Resources", resources);
  if (options.attributes)
    out += "\n" + simulate_section("Node Attributes", attribute_items(status, depth, OutputFormat::crm_simulate));
  if (options.failcounts)
    out += "\n" + simulate_section("Migration Summary", fail_count_items(status.operation_fail_counts, depth, nullptr));
  return out;
}

}  // namespace relevo::status::pacemaker
