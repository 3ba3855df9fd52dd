// Formats the resources in crm_mon's text output: as a list, grouped by node, or as counts for --brief.
#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/model/feature_set.hpp"
#include "resmgr/status/text_parts.hpp"

namespace relevo::status {
namespace {

std::string state_suffix(const ResourceLine& r) {
  std::vector<std::string> words;
  if (r.disabled) words.emplace_back("disabled");
  if (r.blocked) words.emplace_back("blocked");
  if (r.maintenance)
    words.emplace_back("maintenance");
  else if (!r.managed)
    words.emplace_back("unmanaged");
  return words.empty() ? std::string{} : " (" + join(words, ", ") + ")";
}

std::string state_text(const ResourceLine& r) {
  if (!r.failed) return r.pending.empty() ? r.role : r.pending;
  return r.role == "Promoted" || r.role == "Unpromoted" ? "FAILED " + r.role : "FAILED";
}

/// Returns the line for one clone instance.
std::string instance_line(const ResourceLine& r) {
  return fmt::format("    * {}\t({}):\t {}{}{}", r.id, r.agent, state_text(r),
                     r.nodes.empty() ? "" : " " + join(r.nodes, " "), state_suffix(r));
}

/// Returns the lines of the top-level resource with the index `at`.
/// With --show-detail, each instance of a cloned primitive gets its own line. A cloned group keeps its usual lines.
std::vector<std::string> top_resource_lines(const ClusterView& cluster, std::size_t at, const TextOptions& options) {
  const auto& text = cluster.resource_texts[at];
  const auto& lines = options.inactive ? text.lines : text.active_lines;
  if (!options.detail || lines.empty() || !lines[0].starts_with("  * Clone Set: ")) return lines;
  std::vector<std::string> all{lines[0]};
  for (const auto& r : cluster.resources) {
    if (r.inside.empty() || !lines[0].starts_with("  * Clone Set: " + cluster.collections[r.inside[0]].id + " "))
      continue;
    if (r.inside.size() > 1) return lines;
    all.push_back(instance_line(r));
  }
  return all;
}

/// The total and active numbers of the primitives that use one agent, within one group or at the top level.
struct AgentCount {
  std::size_t all = 0;
  std::map<std::string, std::size_t> active;  ///< by node
};

void put_counts(std::string& out, const std::map<std::string, AgentCount>& counts, const std::string& indent,
                bool inactive) {
  for (const auto& [agent, count] : counts) {
    const auto total = inactive ? fmt::format("/{}", count.all) : "";
    for (const auto& [node, active] : count.active)
      out += fmt::format("{}* {}{}\t({}):\tActive {}\n", indent, active, total, agent, node);
    if (count.active.empty() && inactive) out += fmt::format("{}* 0{}\t({}):\tActive\n", indent, total, agent);
  }
}

/// Appends the list for --brief. Top-level primitives and group members are counted by agent.
/// Clones and bundles keep their usual lines.
void put_brief(std::string& out, const ClusterView& cluster, const TextOptions& options) {
  std::map<std::string, AgentCount> ungrouped;
  std::map<std::size_t, std::map<std::string, AgentCount>> groups;  // by index in cluster.collections
  for (const auto& r : cluster.resources) {
    const bool in_group = r.inside.size() == 1 && cluster.collections[r.inside[0]].kind == "group";
    if (!r.inside.empty() && !in_group) continue;
    auto& count = (in_group ? groups[r.inside[0]] : ungrouped)[r.agent];
    ++count.all;
    for (const auto& node : r.nodes) ++count.active[node];
  }
  put_counts(out, ungrouped, "  ", options.inactive);
  for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i) {
    const auto lines = top_resource_lines(cluster, i, options);
    if (lines.size() < 2) continue;
    out += lines[0] + "\n";
    const auto group = std::find_if(groups.begin(), groups.end(), [&](const auto& one) {
      const auto title = "  * Resource Group: " + cluster.collections[one.first].id;
      return lines[0].starts_with(title + ":") || lines[0].starts_with(title + " ");
    });
    if (group != groups.end())
      put_counts(out, group->second, "    ", options.inactive);
    else
      for (std::size_t line = 1; line < lines.size(); ++line) out += lines[line] + "\n";
  }
}

}  // namespace

std::string node_title(const ClusterView& cluster, const std::string& node, bool detail) {
  for (const auto& one : cluster.nodes)
    if (detail && one.name == node) return fmt::format("{} ({})", node, one.id);
  return node;
}

void put_resources_by_node(std::string& out, const ClusterView& cluster, const TextOptions& options) {
  out += "\nNode List:\n";
  for (const auto& node : cluster.nodes) {
    const auto state = node_state(node);
    out += fmt::format("  * Node {}: {}{}:\n", node_title(cluster, node.name, options.detail),
                       state.empty() ? "online" : state,
                       options.detail && node.online ? fmt::format(", feature set {}", model::feature_set) : "");
    if (!options.resources) continue;
    out += "    * Resources:\n";
    for (const auto& r : cluster.resources)
      if (std::find(r.nodes.begin(), r.nodes.end(), node.name) != r.nodes.end())
        out += fmt::format("      * {}\t({}):\t {}{}\n", r.id, r.agent, state_text(r), state_suffix(r));
  }
  if (!options.inactive || !options.resources) return;
  std::string inactive;
  for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i)
    if (cluster.resource_texts[i].lines != cluster.resource_texts[i].active_lines)
      for (const auto& line : top_resource_lines(cluster, i, options)) inactive += line + "\n";
  if (!inactive.empty()) out += "\nInactive Resources:\n" + inactive;
}

void put_resource_list(std::string& out, const ClusterView& cluster, const TextOptions& options) {
  out += options.inactive ? "\nFull List of Resources:\n" : "\nActive Resources:\n";
  std::string lines;
  if (options.brief)
    put_brief(lines, cluster, options);
  else
    for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i)
      for (const auto& line : top_resource_lines(cluster, i, options)) lines += line + "\n";
  out += lines.empty() ? (options.inactive ? "  * No resources\n" : "  * No active resources\n") : lines;
}

std::string render_resources(const ClusterView& cluster, bool inactive) {
  std::string out;
  for (const auto& resource : cluster.resource_texts)
    for (const auto& line : inactive ? resource.lines : resource.active_lines) out += line + "\n";
  return out;
}

}  // namespace relevo::status
