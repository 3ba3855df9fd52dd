// Reads `requires` and `relevo-start-alone` of every primitive, with inheritance.
#include "resmgr/cib/quorum_exemptions.hpp"

#include <iterator>
#include <vector>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/model/start_alone.hpp"

namespace relevo::cib {
namespace {

struct MetaValue {
  std::string_view value;
  bool is_certain = true;  ///< false: it depends on a rule, which only the scheduler evaluates
};

/// Returns the value from the first of `owners` that sets the meta attribute.
MetaValue inherited_meta(const Document& document, const std::vector<pugi::xml_node>& owners, std::string_view name) {
  for (const auto& owner : owners)
    for (auto set : owner.children("meta_attributes")) {
      if (const auto reference = xml::attribute(set, "id-ref"))
        set = xml::find(document.configuration(), "meta_attributes", reference);
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == name) return {xml::attribute_or(pair, "value"), !set.child("rule")};
    }
  return {};
}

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
  const bool may_start_alone =
      two_node && model::start_alone_applies(static_cast<std::size_t>(std::distance(nodes.begin(), nodes.end())),
                                             bool_option(document, "stonith-enabled"));
  const auto resources = document.section("resources"), defaults = document.section("rsc_defaults");
  std::vector<pugi::xml_node> primitives;
  collect_primitives(resources, primitives);
  for (const auto& primitive : primitives) {
    const auto template_id = xml::attribute(primitive, "template");
    const auto base = template_id ? xml::child(resources, "template", template_id) : primitive;
    if (xml::attribute_or(base, "class") == "stonith") continue;
    std::vector<pugi::xml_node> owners{primitive, base};
    for (auto parent = primitive.parent(); parent != resources; parent = parent.parent()) owners.push_back(parent);
    owners.push_back(defaults);
    auto meta = inherited_meta(document, owners, "requires");
    bool is_exempt = meta.value == "nothing";
    if (meta.value.empty() && may_start_alone) {
      meta = inherited_meta(document, owners, model::start_alone_attribute);
      is_exempt = parse_bool(meta.value).value_or(false);
    }
    if (!visit(primitive, is_exempt, meta.is_certain)) return;
  }
}

}  // namespace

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
