// Searches the configuration for the names of node attributes, and follows the constraints between resources.
#include "resmgr/forecast/attribute_readers.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::forecast {
namespace {

/// Returns the node attributes that the rules in `root` read.
std::set<std::string> attributes_in_rules(const pugi::xml_node& root, rules::AttributeReader& reader) {
  std::set<std::string> names;
  std::set<pugi::xml_node> references;  // they can form a cycle
  for (std::vector<pugi::xml_node> pending{root}; !pending.empty();) {
    auto element = pending.back();
    pending.pop_back();
    if (element.attribute("id-ref") && references.insert(element).second) element = reader.resolve(element);
    const bool is_expression = std::string_view(element.name()) == "expression";
    if (const auto name = element.attribute(is_expression ? "attribute" : "score-attribute"))
      names.emplace(name.value());
    for (const auto child : element.children()) pending.push_back(child);
  }
  return names;
}

}  // namespace

AttributeReaders attribute_readers(const scheduler::ClusterState& cluster) {
  AttributeReaders readers;
  rules::AttributeReader reader(cluster.configuration);
  std::map<std::string_view, std::set<std::string>> by_constraint;
  for (const auto constraint : cluster.configuration.child("constraints").children("rsc_location"))
    by_constraint[xml::attribute_or(constraint, "id")] = attributes_in_rules(constraint, reader);
  for (const auto& location : cluster.locations)
    for (const auto& name : by_constraint[location.id]) readers[name].insert(location.resource);
  for (const auto& colocation : cluster.colocations)
    if (!colocation.node_attribute.empty())
      readers[std::string(colocation.node_attribute)].insert(colocation.dependent);
  std::set<std::string> health;
  if (cluster.options.health != scheduler::Health::none)
    for (const auto& node : cluster.nodes)
      for (const auto& attribute : node.attributes)
        if (attribute.name.starts_with("#health")) health.emplace(attribute.name);
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    for (const auto& element : {resource.parent ? pugi::xml_node() : resource.element, resource.template_element})
      for (const auto& name : attributes_in_rules(element, reader)) readers[name].insert(index);
    if (!resource.options.allow_unhealthy)
      for (const auto& name : health) readers[name].insert(index);
  }
  return readers;
}

std::set<std::string> with_dependents(const scheduler::ClusterState& cluster,
                                      const std::set<scheduler::ResourceIndex>& resources) {
  std::set<scheduler::ResourceIndex> tops;
  for (const auto one : resources) tops.insert(top_of(cluster, one));
  const auto follow = [&](scheduler::ResourceIndex from, scheduler::ResourceIndex to) {
    if (tops.contains(top_of(cluster, from))) tops.insert(top_of(cluster, to));
  };
  for (std::size_t known = 0; known < tops.size();) {
    known = tops.size();
    for (const auto& colocation : cluster.colocations) {
      follow(colocation.primary, colocation.dependent);
      // The scores of a dependent also place its primary, but a plain clone usually runs on all nodes anyway.
      if (!enclosing_clone(cluster, colocation.primary) || cluster.resources[colocation.primary].clone.promotable)
        follow(colocation.dependent, colocation.primary);
    }
    for (const auto& order : cluster.orders) {
      bool has_earlier = false;
      for (const auto& members : order.sets)
        for (const auto member : members.members) {
          if (has_earlier && order.kind == scheduler::OrderKind::mandatory) tops.insert(top_of(cluster, member));
          has_earlier |= tops.contains(top_of(cluster, member));
        }
    }
  }
  std::set<std::string> ids;
  for (const auto top : tops)
    for (const auto index : primitives_of(cluster, top))
      if (const auto& one = cluster.resources[index];
          !one.orphan && one.options.target_role != scheduler::Role::stopped)
        ids.emplace(one.id);
  return ids;
}

}  // namespace relevo::forecast
