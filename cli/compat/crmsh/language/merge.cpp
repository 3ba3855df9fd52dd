// Merges attribute sets by the names of their nvpairs.
#include "cli/compat/crmsh/language/merge.hpp"

#include "cli/compat/crmsh/language/compare.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Updates a property where it is set under another name, which could otherwise take precedence. Returns whether it is.
bool update_aliases(Element set, Element pair) {
  if (!has_tag(set, {"cluster_property_set"}) || !pair.attribute("value")) return false;
  const auto name = attr(pair, "name");
  bool found = false;
  for (const auto old : children_of(set, "nvpair")) {
    if (old.attribute("id-ref") || model::canonical_name(old.attribute("name").value()) != model::canonical_name(name))
      continue;
    xml::set_attribute(old, "value", attr(pair, "value"));
    found = true;
  }
  return found;
}

void merge_nvpair(Element set, Element pair) {
  if (update_aliases(set, pair)) return;
  const auto* key = pair.attribute("name") ? "name" : "id-ref";
  const auto old = set.find_child_by_attribute("nvpair", key, pair.attribute(key).value());
  const auto copy = old ? set.insert_copy_after(pair, old) : set.append_copy(pair);
  if (old.attribute("id")) copy.attribute("id").set_value(old.attribute("id").value());
  set.remove_child(old);
}

bool has_same_rule(Element set, Element definition) {
  if (!set.child("rule") || !definition.child("rule")) return !set.child("rule") && !definition.child("rule");
  pugi::xml_document copy;
  const auto without_ids = copy.append_copy(definition);
  for (auto element : descendants_of(without_ids)) element.remove_attribute("id");
  return describes(without_ids.child("rule"), set.child("rule"));
}

void merge_set(Element set, Element definition) {
  if (definition.attribute("score")) xml::set_attribute(set, "score", attr(definition, "score"));
  if (definition.child("rule") && !has_same_rule(set, definition)) {
    for (const auto rule : children_of(set, "rule")) erase_element(rule);
    for (const auto rule : children_of(definition, "rule")) set.prepend_copy(rule);
  }
  for (const auto child : children_of(definition))
    if (!has_tag(child, {"rule"})) merge_nvpair(set, child);
}

/// Returns the set of a node that has the ID of the definition, or else that applies under the same conditions.
Element corresponding_set(Element node, Element definition) {
  if (const auto set = xml::child(node, definition.name(), attr(definition, "id"))) return set;
  for (const auto set : children_of(node, definition.name()))
    if (attr(set, "score") == attr(definition, "score") && attr(set, "id-ref") == attr(definition, "id-ref") &&
        has_same_rule(set, definition))
      return set;
  return {};
}

}  // namespace

void merge_object(Element object, Element definition) {
  for (const auto& attribute : definition.attributes()) xml::set_attribute(object, attribute.name(), attribute.value());
  if (is_attribute_set(object)) return merge_set(object, definition);
  for (const auto child : children_of(definition)) {
    if (const auto set = is_attribute_set(child) ? corresponding_set(object, child) : Element()) {
      merge_set(set, child);
      continue;
    }
    object.remove_child(xml::child(object, child.name(), attr(child, "id")));
    object.append_copy(child);
  }
}

}  // namespace relevo::cli::crmsh
