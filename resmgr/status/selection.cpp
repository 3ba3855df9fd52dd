// Filters the cluster view for crm_mon's --node and --resource options. select_only() is declared in text.hpp.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "resmgr/model/instance_name.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::status {
namespace {

using NameSet = std::set<std::string>;
/// Primitive instances, identified by ResourceCommon::position.
using PositionSet = std::set<std::size_t>;

/// Returns the members of the tag with this name, or the name itself if there is no such tag.
NameSet expand_tag(const ClusterView& cluster, const std::string& name) {
  const auto tag = cluster.tags.find(name);
  return tag == cluster.tags.end() ? NameSet{name} : NameSet(tag->second.begin(), tag->second.end());
}

/// Removes all other instances, and hides the collections that become empty.
void keep_instances(ClusterView& cluster, const PositionSet& kept) {
  std::erase_if(cluster.resources, [&](const ResourceLine& line) { return !kept.contains(line.position); });
  for (auto& collection : cluster.collections) collection.is_hidden = true;
  for (const auto& line : cluster.resources)
    for (const auto at : line.inside) cluster.collections[at].is_hidden = false;
}

bool is_active_on(const ResourceTree& tree, const NameSet& nodes) {
  if (tree.instance != nullptr)
    return std::ranges::any_of(tree.instance->nodes, [&](const auto& node) { return nodes.contains(node); });
  return std::ranges::any_of(tree.members, [&](const auto& member) { return is_active_on(member, nodes); });
}

bool is_active_only_elsewhere(const ResourceTree& tree, const NameSet& nodes) {
  return tree.is_active() && !is_active_on(tree, nodes);
}

/// Collects the instances that run on the nodes or nowhere. The container decides for a whole bundle replica.
void collect_for_nodes(const ResourceTree& tree, const NameSet& nodes, PositionSet& kept) {
  if (is_active_only_elsewhere(tree, nodes)) return;
  if (tree.instance != nullptr) {
    kept.insert(tree.instance->position);
  } else if (tree.collection->kind != "bundle") {
    for (const auto& member : tree.members) collect_for_nodes(member, nodes, kept);
  } else {
    for (const auto& replica : replicas_of(tree)) {
      if (is_active_only_elsewhere({replica.container, nullptr, {}}, nodes)) continue;
      for (const auto* part : {replica.address, replica.content, replica.container, replica.connection})
        if (part != nullptr) kept.insert(part->position);
    }
  }
}

void keep_nodes(ClusterView& cluster, const std::string& name) {
  NameSet nodes{name};
  // A tag lists nodes by their IDs.
  if (cluster.node_named(name) == nullptr && cluster.tags.contains(name)) {
    const auto ids = expand_tag(cluster, name);
    for (const auto& node : cluster.nodes)
      if (ids.contains(node.id)) nodes.insert(node.name);
  }
  const auto is_other_node = [&](const auto& node) { return !nodes.contains(node.name); };
  for (const auto& node : cluster.nodes)
    if (is_other_node(node)) cluster.hidden_nodes.push_back(node);
  std::erase_if(cluster.nodes, is_other_node);
  for (auto& collection : cluster.collections) std::erase_if(collection.inactive_nodes, is_other_node);
  const auto other = [&](const auto& line) { return !nodes.contains(line.node); };
  std::erase_if(cluster.fail_counts, other);
  std::erase_if(cluster.failed, other);
  std::erase_if(cluster.history, other);
  std::erase_if(cluster.fences, [&](const resmgr::Fence& fence) { return !nodes.contains(fence.target); });
  PositionSet kept;
  for (const auto& tree : resource_trees(cluster)) collect_for_nodes(tree, nodes, kept);
  keep_instances(cluster, kept);
}

/// Returns whether `ids` has the instance or one of its parents, with or without the instance number.
bool is_selected(const ClusterView& cluster, const ResourceLine& line, const NameSet& ids) {
  const auto is_named = [&](const std::string& id) {
    return ids.contains(id) || ids.contains(model::primitive_id_string(id));
  };
  return is_named(line.inside.empty() ? line.id
                                      : model::format_instance_name(model::primitive_id(line.id), line.number)) ||
         std::ranges::any_of(line.inside, [&](std::size_t at) { return is_named(cluster.collections[at].id); });
}

void keep_resources(ClusterView& cluster, const NameSet& ids) {
  PositionSet kept;
  auto related = ids;
  for (const auto& line : cluster.resources) {
    if (!is_selected(cluster, line, ids)) continue;
    kept.insert(line.position);
    related.insert(model::primitive_id_string(line.id));
  }
  // The history of a clone or bundle is shown as a whole.
  NameSet parents;
  for (const auto& line : cluster.resources)
    if (kept.contains(line.position) && !line.inside.empty() && cluster.collections[line.inside[0]].kind != "group")
      parents.insert(cluster.collections[line.inside[0]].id);
  auto with_siblings = related;
  for (const auto& line : cluster.resources)
    if (!line.inside.empty() && parents.contains(cluster.collections[line.inside[0]].id))
      with_siblings.insert(model::primitive_id_string(line.id));
  const auto not_in = [](const NameSet& names) {
    return [&names](const auto& line) { return !names.contains(model::primitive_id_string(line.resource)); };
  };
  std::erase_if(cluster.fail_counts, not_in(with_siblings));
  std::erase_if(cluster.history, not_in(with_siblings));
  std::erase_if(cluster.failed, not_in(related));
  std::erase_if(cluster.bans, not_in(related));
  for (auto& collection : cluster.collections) collection.lists_parts = !ids.contains(collection.id);
  keep_instances(cluster, kept);
}

}  // namespace

void select_only(ClusterView& cluster, const std::string& node, const std::string& resource) {
  if (!node.empty() && node != "*") keep_nodes(cluster, node);
  if (!resource.empty() && resource != "*") keep_resources(cluster, expand_tag(cluster, resource));
}

}  // namespace relevo::status
