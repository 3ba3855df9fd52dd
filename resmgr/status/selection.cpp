// Filters the cluster view for crm_mon's --node and --resource options. select_only() is declared in text.hpp.
// The node and resource lines are already rendered, so the filters depend on their text format.
#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::status {
namespace {

/// Reduces a line with a node list, such as `  * Online: [ n1 n2 ]`, to `node`. A line without a list is unchanged.
/// Returns an empty string if the line does not name the node.
std::string filter_line_by_node(const std::string& line, const std::string& node) {
  const auto open = line.find("[ "), close = line.rfind(" ]");
  if (open == std::string::npos || close == std::string::npos)
    return line.find(" " + node + ":") != std::string::npos || line.ends_with(" " + node) ||
                   line.find(" " + node + " ") != std::string::npos
               ? line
               : "";
  const auto names = words(std::string_view(line).substr(open + 1, close - open - 1));
  if (std::find(names.begin(), names.end(), node) == names.end()) return {};
  return line.substr(0, open + 2) + node + line.substr(close);
}

void keep_node(ClusterView& cluster, const std::string& node) {
  const auto other = [&](const auto& line) { return line.node != node; };
  std::erase_if(cluster.nodes, [&](const NodeLine& line) { return line.name != node; });
  std::vector<std::string> texts;
  for (const auto& line : cluster.node_texts)
    if (auto text = filter_line_by_node(line, node); !text.empty()) texts.push_back(std::move(text));
  cluster.node_texts = std::move(texts);
  std::erase_if(cluster.fail_counts, other);
  std::erase_if(cluster.failed, other);
  std::erase_if(cluster.fences, [&](const resmgr::Fence& fence) { return fence.target != node; });
  std::erase_if(cluster.history, other);
  std::erase_if(cluster.bans, other);
  std::erase_if(cluster.resources, [&](const ResourceLine& line) {
    return std::find(line.nodes.begin(), line.nodes.end(), node) == line.nodes.end();
  });
  for (auto& resource : cluster.resource_texts) {
    std::vector<std::string> lines;
    // Keep the headings, which have neither a tab nor a node list. Drop the resource if only headings remain.
    for (const auto& line : resource.active_lines)
      if (const bool is_heading = line.find('\t') == std::string::npos && line.find("[ ") == std::string::npos;
          is_heading)
        lines.push_back(line);
      else if (auto text = filter_line_by_node(line, node); !text.empty())
        lines.push_back(std::move(text));
    const auto is_resource_line = [](const std::string& line) {
      return line.find('\t') != std::string::npos || line.find("[ ") != std::string::npos;
    };
    if (std::none_of(lines.begin(), lines.end(), is_resource_line)) lines.clear();
    resource.lines = resource.active_lines = std::move(lines);
  }
}

/// Returns whether the lines name `id` as a primitive, or as a group, clone or bundle.
bool names_resource(const ResourceText& text, const std::string& id) {
  return std::any_of(text.lines.begin(), text.lines.end(), [&](const std::string& line) {
    return line.find("* " + id + "\t") != std::string::npos || line.find(": " + id + " [") != std::string::npos ||
           line.find("[" + id + "]") != std::string::npos || line.find(": " + id + ":") != std::string::npos ||
           line.find(": " + id + " (") != std::string::npos;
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
