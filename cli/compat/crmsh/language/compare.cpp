// Normalizes the attributes and the children of two elements, and compares them.
#include "cli/compat/crmsh/language/compare.hpp"

#include <algorithm>
#include <map>

#include "cli/compat/crmsh/language/tokens.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

std::map<std::string, std::string> significant_attributes(Element element) {
  std::map<std::string, std::string> values;
  for (const auto& attribute : element.attributes()) {
    std::string name = attribute.name(), value = attribute.value();
    if (name == "score" && value == "+INFINITY") value.erase(0, 1);
    if (name == "score" && has_tag(element, {"rsc_order"}) && !order_kind_of(value).empty()) {
      values.emplace("kind", order_kind_of(value));
      continue;
    }
    const bool is_default = (name == "boolean-op" && (value == "and" || children_of(element).size() == 1)) ||
                            (has_tag(element, {"resource_set"}) && value == "true") ||
                            (name == "score" && value == "INFINITY" && is_attribute_set(element.parent()));
    if (name != "id" && !is_default) values[name] = value;
  }
  return values;
}

std::string_view comparison_tag(Element child) {
  if (has_tag(child, {"primitive", "group"})) return "resource_ref";
  return child.name();
}

/// Returns the children sorted by tag, because only the order among children of one tag has a meaning.
Elements significant_children(Element element, const IdSet& needed_ids) {
  auto children = children_of(element);
  std::erase_if(children, [&](Element child) { return is_unused_set(child, needed_ids); });
  std::stable_sort(children.begin(), children.end(),
                   [](Element a, Element b) { return comparison_tag(a) < comparison_tag(b); });
  return children;
}

}  // namespace

bool is_unused_set(Element element, const IdSet& needed_ids) {
  return (is_attribute_set(element) || has_tag(element, {"operations"})) && !xml::first_element(element) &&
         !element.attribute("id-ref") && !needed_ids.contains(attr(element, "id"));
}

bool describes(Element definition, Element existing, const IdSet& needed_ids) {
  const auto id = attr(existing, "id");
  if (definition.attribute("id") ? attr(definition, "id") != id
                                 : needed_ids.contains(id) && !has_tag(existing, {"node"}))
    return false;
  if (has_tag(definition, {"resource_ref"})) return comparison_tag(existing) == "resource_ref";
  if (!has_tag(definition, {existing.name()}) || significant_attributes(definition) != significant_attributes(existing))
    return false;
  const auto wanted = significant_children(definition, needed_ids),
             present = significant_children(existing, needed_ids);
  return std::equal(wanted.begin(), wanted.end(), present.begin(), present.end(),
                    [&](Element a, Element b) { return describes(a, b, needed_ids); });
}

}  // namespace relevo::cli::crmsh
