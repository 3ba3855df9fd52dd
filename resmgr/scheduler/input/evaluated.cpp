// Collects the attribute sets of one resource with AttributeSets, without reading the rest of the cluster.
#include "resmgr/scheduler/input/evaluated.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the resource and the collections around it, innermost first.
std::vector<pugi::xml_node> with_parents(pugi::xml_node resource) {
  std::vector<pugi::xml_node> owners;
  for (; resource.attribute("id"); resource = resource.parent()) owners.push_back(resource);
  return owners;
}

RuleContext agent_context(const pugi::xml_node& resource) {
  const cib::ResourceView view(resource);
  return {.agent_class = view.agent_class(), .provider = view.provider(), .type = view.type()};
}

std::vector<rules::Setting> parameter_settings(const pugi::xml_node& primitive, std::string_view name) {
  std::vector<rules::Setting> all;
  rules::AttributeReader reader(primitive);
  for (const auto& owner : with_parents(primitive)) {
    const auto more =
        reader.possible_values({owner, cib::ResourceView(owner).template_element()}, "instance_attributes", name);
    all.insert(all.end(), more.begin(), more.end());
    if (!all.empty() && !all.back().is_conditional) break;
  }
  return all;
}

}  // namespace

std::string EvaluatedResource::find_meta(pugi::xml_node first_owner, std::string_view name) const {
  const auto configuration = element_.root().child("cib").child("configuration");
  AttributeSets sets(element_, now_.at, now_.utc_offset, nullptr);
  std::vector<Attribute> all;
  for (const auto& owner : with_parents(first_owner))
    sets.collect({owner, cib::ResourceView(owner).template_element()}, "meta_attributes", agent_context(owner), all);
  sets.collect({configuration.child("rsc_defaults")}, "meta_attributes", agent_context(element_), all);
  return std::string(value_of(all, name).value_or(""));
}

bool EvaluatedResource::is_disabled() const { return equals_ignoring_case(meta("target-role"), "Stopped"); }

bool EvaluatedResource::is_promotable_clone() const {
  const std::string_view kind = element_.name();
  return kind == "master" || (kind == "clone" && parse_bool(meta("promotable")).value_or(false));
}

std::string parameter_on(const cib::Document& document, const pugi::xml_node& primitive, std::string_view name,
                         std::string_view node, LocalTime now) {
  const auto settings = parameter_settings(primitive, name);
  if (settings.empty()) return {};
  if (!settings.front().is_conditional) return std::string(settings.front().value);
  const auto cluster = read_cluster_state(document, now.at, now.utc_offset);
  const auto resource = find_resource(cluster, xml::attribute_or(primitive, "id"));
  if (!resource) return {};
  const auto wanted = find_node(cluster, node);
  for (const auto instance : cluster.resources[*resource].instances)
    for (const auto index : cluster.nodes.indexes())
      if (const auto value = value_of(parameters(cluster, instance, index), name);
          value && wanted.value_or(index) == index)
        return std::string(*value);
  return {};
}

std::vector<std::string> possible_parameters(const pugi::xml_node& primitive, std::string_view name) {
  std::vector<std::string> values;
  for (const auto& setting : parameter_settings(primitive, name)) values.emplace_back(setting.value);
  return values;
}

}  // namespace relevo::scheduler
