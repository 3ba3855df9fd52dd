// Filters the cluster view for crm_mon's --node and --resource options. select_only() is declared in text.hpp.
#include <algorithm>

#include "resmgr/status/text.hpp"

namespace relevo::status {
namespace {

bool is_about_nodes(const StatusLine& line) { return !line.nodes.empty(); }

/// Removes the lines about other nodes, and reduces a list such as `Online: [ n1 n2 ]` to `node`. Headings are kept.
void keep_lines_of_node(StatusLines& lines, const std::string& node) {
  std::erase_if(lines, [&](const StatusLine& line) {
    return is_about_nodes(line) && std::find(line.nodes.begin(), line.nodes.end(), node) == line.nodes.end();
  });
  for (auto& line : lines)
    if (is_about_nodes(line)) line.nodes = {node};
}

void keep_node(ClusterView& cluster, const std::string& node) {
  const auto other = [&](const auto& line) { return line.node != node; };
  std::erase_if(cluster.nodes, [&](const NodeLine& line) { return line.name != node; });
  keep_lines_of_node(cluster.node_texts, node);
  std::erase_if(cluster.fail_counts, other);
  std::erase_if(cluster.failed, other);
  std::erase_if(cluster.fences, [&](const resmgr::Fence& fence) { return fence.target != node; });
  std::erase_if(cluster.history, other);
  std::erase_if(cluster.bans, other);
  std::erase_if(cluster.resources, [&](const ResourceLine& line) {
    return std::find(line.nodes.begin(), line.nodes.end(), node) == line.nodes.end();
  });
  for (auto& resource : cluster.resource_texts) {
    auto& lines = resource.active_lines;
    keep_lines_of_node(lines, node);
    if (std::none_of(lines.begin(), lines.end(), is_about_nodes)) lines.clear();  // only headings remain
    resource.lines = lines;
  }
}

/// Returns whether the lines name `id` as a primitive, or as a group, clone or bundle.
bool names_resource(const ResourceText& text, const std::string& id) {
  return std::any_of(text.lines.begin(), text.lines.end(), [&](const StatusLine& line) {
    return std::find(line.resources.begin(), line.resources.end(), id) != line.resources.end();
  });
}

void keep_resource(ClusterView& cluster, const std::string& id) {
  std::vector<std::string> parts{id};
  for (const auto& line : cluster.resources)
    for (const auto at : line.inside)
      if (cluster.collections[at].id == id) parts.push_back(line.id);
  const auto other = [&](const auto& line) {
    return std::find(parts.begin(), parts.end(), line.resource) == parts.end();
  };
  std::erase_if(cluster.fail_counts, other);
  std::erase_if(cluster.failed, other);
  std::erase_if(cluster.history, other);
  std::erase_if(cluster.bans, other);
  std::erase_if(cluster.resources, [&](const ResourceLine& line) {
    return std::find(parts.begin(), parts.end(), line.id) == parts.end();
  });
  std::erase_if(cluster.resource_texts, [&](const ResourceText& text) { return !names_resource(text, id); });
}

}  // namespace

void select_only(ClusterView& cluster, const std::string& node, const std::string& resource) {
  if (!node.empty()) keep_node(cluster, node);
  if (!resource.empty()) keep_resource(cluster, resource);
}

}  // namespace relevo::status
