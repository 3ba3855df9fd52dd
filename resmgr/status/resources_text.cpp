// Formats the resources in crm_mon's text output: as a list, grouped by node, or as counts for --brief.
#include <map>

#include <fmt/format.h>

#include "resmgr/status/pacemaker/resource_lines.hpp"
#include "resmgr/status/text_parts.hpp"

namespace relevo::status {
namespace {

/// Returns the lines of the top-level resources. With --group-by-node, fully active resources are omitted.
StatusLines resource_items(const ClusterView& cluster, const TextOptions& options) {
  StatusLines out;
  const auto trees = resource_trees(cluster);
  const bool counts_primitives = options.brief && !options.by_node;
  if (counts_primitives) pacemaker::put_agent_counts(out, trees, 1, options.inactive);
  for (const auto& tree : trees) {
    if ((counts_primitives && tree.instance != nullptr) || (options.by_node && tree.is_fully_active())) continue;
    pacemaker::put_resource(out, tree, 1, {options.inactive, options.detail, options.brief, options.descriptions});
  }
  return out;
}

void put_resources_of_node(StatusLines& out, const std::vector<const ResourceLine*>& resources,
                           const TextOptions& options) {
  constexpr std::size_t depth = 3;
  std::map<std::string_view, std::size_t> counts;
  for (const auto* resource : resources) {
    if (options.brief) {
      ++counts[resource->agent];
    } else if (options.detail || resource->part != scheduler::BundlePart::connection) {
      auto without_node = *resource;
      without_node.nodes.clear();
      without_node.locked_to.clear();
      out.push_back(pacemaker::instance_line(without_node, depth, options.descriptions));
    }
  }
  for (const auto& [agent, count] : counts)
    out.push_back(list_item(depth, fmt::format("{}\t({}):\tActive ", count, agent)));
}

}  // namespace

void put_resources_by_node(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  if (!cluster.nodes.empty()) add_title(out, "Node List");
  for (const auto& node : cluster.nodes) {
    const auto resources = cluster.resources_on(node.name);
    if (options.brief && resources.empty()) continue;
    out.push_back(node_item(cluster, node, options.detail));
    out.back().text += ':';
    out.push_back(list_item(2, "Resources:"));
    put_resources_of_node(out, resources, options);
  }
}

void put_resource_list(StatusLines& out, const ClusterView& cluster, const TextOptions& options) {
  if (options.by_node && !options.inactive) return;
  auto items = resource_items(cluster, options);
  if (items.empty())
    items.push_back(list_item(1, options.by_node    ? "No inactive resources"
                                 : options.inactive ? "No resources"
                                                    : "No active resources"));
  add_section(out,
              options.by_node    ? "Inactive Resources"
              : options.inactive ? "Full List of Resources"
                                 : "Active Resources",
              items);
}

std::string render_resources(const ClusterView& cluster, bool inactive) {
  return plain_text(resource_items(cluster, {.inactive = inactive}));
}

}  // namespace relevo::status
