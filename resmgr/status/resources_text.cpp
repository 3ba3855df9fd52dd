// Formats the resources in crm_mon's text output: as a list, grouped by node, or as counts for --brief.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"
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
  if (!r.failed) return r.role_or_pending();
  return r.role == "Promoted" || r.role == "Unpromoted" ? "FAILED " + r.role : "FAILED";
}

LineStyle resource_style(const ResourceLine& r) {
  if (r.failed) return LineStyle::bad;
  if (r.blocked || r.maintenance || !r.managed) return LineStyle::warning;
  return pacemaker::role_style(r.role_or_pending());
}

/// Returns the line for one clone instance.
StatusLine clone_instance_line(const ResourceLine& r) {
  return list_item(2,
                   fmt::format("{}\t({}):\t {}{}{}", r.id, r.agent, state_text(r),
                               r.nodes.empty() ? "" : " " + join(r.nodes, " "), state_suffix(r)),
                   resource_style(r));
}

/// Returns whether the line is the heading of that group or clone.
bool is_heading_of(const StatusLine& line, LineKind kind, const CollectionLine& collection) {
  return line.kind == kind && line.resources.front() == collection.id;
}

/// Returns the lines of the top-level resource with the index `at`.
/// With --show-detail, each instance of a cloned primitive gets its own line. A cloned group keeps its usual lines.
StatusLines top_resource_lines(const ClusterView& cluster, std::size_t at, const TextOptions& options) {
  const auto& text = cluster.resource_texts[at];
  const auto& lines = options.inactive ? text.lines : text.active_lines;
  if (!options.detail || lines.empty() || lines[0].kind != LineKind::clone) return lines;
  StatusLines all{lines[0]};
  for (const auto& r : cluster.resources) {
    if (r.inside.empty() || !is_heading_of(lines[0], LineKind::clone, cluster.collections[r.inside[0]])) continue;
    if (r.inside.size() > 1) return lines;
    all.push_back(clone_instance_line(r));
  }
  return all;
}

/// The total and active numbers of the primitives that use one agent, within one group or at the top level.
struct AgentCount {
  std::size_t all = 0;
  std::map<std::string, std::size_t> active;  ///< by node
};

void put_counts(StatusLines& out, const std::map<std::string, AgentCount>& counts, std::size_t depth, bool inactive) {
  for (const auto& [agent, count] : counts) {
    const auto total = inactive ? fmt::format("/{}", count.all) : "";
    for (const auto& [node, active] : count.active)
      out.push_back(list_item(depth, fmt::format("{}{}\t({}):\tActive {}", active, total, agent, node)));
    if (count.active.empty() && inactive)
      out.push_back(list_item(depth, fmt::format("0{}\t({}):\tActive", total, agent)));
  }
}

/// Appends the list for --brief. Top-level primitives and group members are counted by agent.
/// Clones and bundles keep their usual lines.
void put_brief(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  std::map<std::string, AgentCount> ungrouped;
  std::map<std::size_t, std::map<std::string, AgentCount>> groups;  // by index in cluster.collections
  for (const auto& r : cluster.resources) {
    const bool in_group = r.inside.size() == 1 && cluster.collections[r.inside[0]].kind == "group";
    if (!r.inside.empty() && !in_group) continue;
    auto& count = (in_group ? groups[r.inside[0]] : ungrouped)[r.agent];
    ++count.all;
    for (const auto& node : r.nodes) ++count.active[node];
  }
  put_counts(out, ungrouped, 1, options.inactive);
  for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i) {
    const auto lines = top_resource_lines(cluster, i, options);
    if (lines.size() < 2) continue;
    out.push_back(lines[0]);
    const auto group = std::find_if(groups.begin(), groups.end(), [&](const auto& one) {
      return is_heading_of(lines[0], LineKind::group, cluster.collections[one.first]);
    });
    if (group != groups.end())
      put_counts(out, group->second, 2, options.inactive);
    else
      out.insert(out.end(), lines.begin() + 1, lines.end());
  }
}

}  // namespace

std::string node_title(const ClusterView& cluster, const std::string& node, bool detail) {
  for (const auto& one : cluster.nodes)
    if (detail && one.name == node) return fmt::format("{} ({})", node, one.id);
  return node;
}

void put_resources_by_node(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  add_title(out, "Node List");
  for (const auto& node : cluster.nodes) {
    out.push_back(node_item(cluster, node, options.detail));
    out.back().text += ':';
    if (!options.resources) continue;
    out.push_back(list_item(2, "Resources:"));
    for (const auto& r : cluster.resources)
      if (std::find(r.nodes.begin(), r.nodes.end(), node.name) != r.nodes.end())
        out.push_back(list_item(3, fmt::format("{}\t({}):\t {}{}", r.id, r.agent, state_text(r), state_suffix(r)),
                                resource_style(r)));
  }
  if (!options.inactive || !options.resources) return;
  StatusLines inactive;
  for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i)
    if (cluster.resource_texts[i].lines != cluster.resource_texts[i].active_lines)
      for (auto& line : top_resource_lines(cluster, i, options)) inactive.push_back(std::move(line));
  add_section(out, "Inactive Resources", inactive);
}

void put_resource_list(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  add_title(out, options.inactive ? "Full List of Resources" : "Active Resources");
  const auto size_before = out.size();
  if (options.brief)
    put_brief(out, cluster, options);
  else
    for (std::size_t i = 0; i < cluster.resource_texts.size(); ++i)
      for (auto& line : top_resource_lines(cluster, i, options)) out.push_back(std::move(line));
  if (out.size() == size_before) out.push_back(list_item(1, options.inactive ? "No resources" : "No active resources"));
}

std::string render_resources(const ClusterView& cluster, bool inactive) {
  std::string out;
  for (const auto& resource : cluster.resource_texts)
    out += plain_text(inactive ? resource.lines : resource.active_lines);
  return out;
}

}  // namespace relevo::status
