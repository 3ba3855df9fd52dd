// Follows references from constraints, tags, fencing levels and ACLs.
#include "cli/compat/crmsh/language/references.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"

namespace relevo::cli::crmsh {
namespace {

void delete_dependent(Element object, edit::EditResult& result) {
  result.info.push_back(msg::crm::dependent_deleted(type_of(object)->keyword, name_of(object)));
  erase_element(object);
}

/// Returns whether a constraint without sets can express what this set does.
bool is_plain_set(Element set) {
  if (set.attribute("id-ref") || set.attribute("score") || set.attribute("kind") || set.attribute("ordering"))
    return false;
  return parse_bool(attr(set, "require-all")).value_or(true) &&
         (children_of(set).size() == 1 || parse_bool(attr(set, "sequential")).value_or(true));
}

/// Replaces sets that have two resources in total by the attributes of a plain constraint.
void convert_to_pair(Element constraint) {
  auto references = descendants_of(constraint, "resource_ref");
  const auto sets = children_of(constraint, "resource_set");
  if (references.size() != 2 || !std::all_of(sets.begin(), sets.end(), is_plain_set)) return;
  const bool is_order = has_tag(constraint, {"rsc_order"});
  // Inside one colocation set, each resource depends on the one before it.
  if (!is_order && sets.size() == 1) std::swap(references[0], references[1]);
  const auto names = is_order ? Words{"first", "then"} : Words{"rsc", "with-rsc"};
  const auto* qualifier = is_order ? "action" : "role";
  for (std::size_t i = 0; i < names.size(); ++i) {
    xml::set_attribute(constraint, names[i], attr(references[i], "id"));
    if (const auto value = xml::attribute(references[i].parent(), qualifier))
      xml::set_attribute(constraint, names[i] + "-" + qualifier, *value);
  }
  for (const auto set : sets) erase_element(set);
}

/// Removes the references to `id` from the sets of a constraint, except the first `kept` ones.
void remove_from_sets(Element constraint, const std::string& id, std::size_t kept, edit::EditResult& result) {
  std::size_t seen = 0;
  for (const auto reference : descendants_of(constraint, "resource_ref"))
    if (attr(reference, "id") == id && ++seen > kept)
      erase_element(children_of(reference.parent()).size() == 1 ? reference.parent() : reference);
  if (seen <= kept) return;
  const bool relates_resources = has_tag(constraint, {"rsc_order", "rsc_colocation"});
  if (resource_references(constraint).size() < (relates_resources ? 2U : 1U))
    return delete_dependent(constraint, result);
  if (relates_resources) convert_to_pair(constraint);
}

void remove_references_to(edit::Draft& draft, const std::string& id, edit::EditResult& result) {
  const auto& document = draft.document();
  for (const auto constraint : children_of(document.section("constraints"))) {
    if (edit::refers_to_any(constraint, {id}))
      delete_dependent(constraint, result);
    else
      remove_from_sets(constraint, id, 0, result);
  }
  for (const auto level : children_of(document.section("fencing-topology"))) {
    auto devices = split(attr(level, "devices"), ',');
    if (std::erase(devices, id) == 0) continue;
    result.warnings.push_back(msg::crm::device_left_level(id, attr(level, "id")));
    xml::set_attribute(level, "devices", join(devices, ","));
    if (devices.empty()) erase_element(level);
  }
  for (const auto role : descendants_of(document.section("acls"), "role"))
    if (attr(role, "id") == id) erase_element(role);
  while (const auto reference = xml::find(document.section("tags"), "obj_ref", id)) {
    const auto tag = reference.parent();
    erase_element(reference);
    if (!xml::first_element(tag)) delete_object(draft, tag, result);
  }
}

}  // namespace

std::vector<pugi::xml_attribute> resource_references(Element object) {
  std::vector<pugi::xml_attribute> references;
  for (const auto* name : {"rsc", "with-rsc", "first", "then"})
    if (object.attribute(name)) references.push_back(object.attribute(name));
  for (const auto element : descendants_of(object))
    if (is_reference(element)) references.push_back(element.attribute("id"));
  return references;
}

void move_constraints_to(edit::Draft& draft, Element container, edit::EditResult& result) {
  const auto id = attr(container, "id");
  IdSet members;
  for (const auto member : members_of(container)) members.insert(attr(member, "id"));
  for (const auto constraint : children_of(draft.document().section("constraints"))) {
    std::size_t moved = 0;
    for (auto reference : resource_references(constraint))
      if (members.contains(reference.value()) && reference.set_value(id.c_str())) ++moved;
    if (moved > 1 && !constraint.child("resource_set"))
      delete_dependent(constraint, result);
    else if (moved > 1)
      remove_from_sets(constraint, id, 1, result);
  }
}

void delete_object(edit::Draft& draft, Element object, edit::EditResult& result) {
  const auto id = key_of(object);
  const auto parent = object.parent();
  const auto uses_template = [&](Element element) { return xml::attribute(element, "template") == id; };
  while (const auto user = has_tag(object, {"template"}) ? parent.find_node(uses_template) : Element()) {
    result.info.push_back(msg::crm::dependent_deleted("primitive", name_of(user)));
    delete_object(draft, user, result);
  }
  const auto members = members_of(object);
  for (const auto member : members) draft.section("resources").append_move(member);
  if (!members.empty()) edit::rename_in_constraints(draft, id, name_of(members.front()));
  // The clone of a deleted group is deleted below, when it has no member left that could inherit its constraints.
  if (!members.empty() && has_tag(parent, {"clone", "master"}))
    edit::rename_in_constraints(draft, name_of(parent), name_of(members.front()));
  erase_element(object);
  remove_references_to(draft, id, result);
  if (has_tag(parent, {"group", "clone", "master"}) && members_of(parent).empty()) {
    result.info.push_back(msg::crm::dependent_deleted(type_of(parent)->keyword, name_of(parent)));
    delete_object(draft, parent, result);
  }
}

Status rename_object(edit::Draft& draft, const std::string& from, const std::string& to) {
  if (edit::id_exists(draft.document(), to)) return fail(ErrorKind::exists, msg::crm::id_exists(to));
  const auto object = find_object(draft.document(), from);
  if (!object) return pass(object.error());
  if (has_tag(*object, {"node", "fencing-topology"})) return fail(ErrorKind::invalid, msg::crm::cannot_rename(from));
  xml::set_attribute(*object, "id", to);
  for (const auto element : descendants_of(draft.document().configuration())) {
    if (is_reference(element) && attr(element, "id") == from) xml::set_attribute(element, "id", to);
    for (const auto* name : {"id-ref", "template", "reference", "rsc", "with-rsc", "first", "then"})
      if (xml::attribute(element, name) == from) xml::set_attribute(element, name, to);
  }
  for (const auto level : children_of(draft.document().section("fencing-topology"))) {
    auto devices = split(attr(level, "devices"), ',');
    std::replace(devices.begin(), devices.end(), from, to);
    xml::set_attribute(level, "devices", join(devices, ","));
  }
  return {};
}

}  // namespace relevo::cli::crmsh
