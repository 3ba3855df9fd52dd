// Reads `requires` and `relevo-start-alone` of every primitive, with inheritance.
#include "resmgr/cib/quorum_exemptions.hpp"

#include <iterator>
#include <vector>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/start_alone.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::cib {
namespace {

void collect_primitives(const pugi::xml_node& parent, std::vector<pugi::xml_node>& primitives) {
  for (auto child = xml::first_element(parent); child; child = xml::next_element(child)) {
    const std::string_view name = child.name();
    if (name == "primitive") primitives.push_back(child);
    if (name == "group" || name == "clone" || name == "master" || name == "bundle")
      collect_primitives(child, primitives);
  }
}

/// Calls `visit(primitive, is_exempt, is_certain)` for each primitive that is not a fence device, until it returns
/// false.
template <class Visit>
void visit_exemptions(const Document& document, bool two_node, const Visit& visit) {
  const auto nodes = document.section("nodes").children("node");
  const bool has_fencing = bool_option(document, "stonith-enabled");
  const bool may_start_alone =
      two_node &&
      model::start_alone_applies(static_cast<std::size_t>(std::distance(nodes.begin(), nodes.end())), has_fencing);
  const auto resources = document.section("resources");
  rules::AttributeReader reader(resources);
  std::vector<pugi::xml_node> primitives;
  collect_primitives(resources, primitives);
  for (const auto& primitive : primitives) {
    if (ResourceView(primitive).is_fence_device()) continue;
    auto meta = reader.inherited_meta(primitive, "requires").value_or(rules::Setting());
    bool is_exempt = meta.value == "nothing" && !(has_fencing && is_service_member(primitive));
    if (meta.value.empty() && may_start_alone) {
      meta = reader.inherited_meta(primitive, model::start_alone_attribute).value_or(rules::Setting());
      is_exempt = parse_bool(meta.value).value_or(false);
    }
    if (!visit(primitive, is_exempt, !meta.is_conditional)) return;
  }
}

}  // namespace

bool is_service_member(const pugi::xml_node& primitive) {
  if (std::string_view(primitive.name()) != "primitive" || xml::attribute_or(primitive, "type").starts_with("IPaddr"))
    return false;
  // Only the primitive's own mark counts. A resource that an administrator adds to the group would inherit one.
  for (const auto& set : primitive.children("meta_attributes"))
    if (set.find_child_by_attribute("nvpair", "name", model::service_attribute)) return true;
  return false;
}

std::set<std::string> resources_with_ignored_exemption(const Document& document) {
  std::set<std::string> ids;
  if (!bool_option(document, "stonith-enabled")) return ids;
  rules::AttributeReader reader(document.section("resources"));
  std::vector<pugi::xml_node> primitives;
  collect_primitives(document.section("resources"), primitives);
  for (const auto& primitive : primitives)
    if (is_service_member(primitive) &&
        reader.inherited_meta(primitive, "requires").value_or(rules::Setting()).value == "nothing")
      ids.emplace(xml::attribute_or(primitive, "id"));
  return ids;
}

std::set<std::string> resources_exempt_from_quorum(const Document& document, bool two_node) {
  std::set<std::string> ids;
  visit_exemptions(document, two_node, [&](const pugi::xml_node& primitive, bool is_exempt, bool) {
    if (is_exempt) ids.emplace(xml::attribute_or(primitive, "id"));
    return true;
  });
  return ids;
}

bool are_all_exempt_from_quorum(const Document& document, bool two_node) {
  bool all = false;
  visit_exemptions(document, two_node, [&](const pugi::xml_node&, bool is_exempt, bool is_certain) {
    all = is_exempt && is_certain;
    return all;
  });
  return all;
}

}  // namespace relevo::cib
