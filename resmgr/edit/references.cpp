// Searches and edits the constraints, tags and fencing levels that refer to a resource.
#include "resmgr/edit/references.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"

namespace relevo::edit {
namespace {

/// The attributes with which a constraint refers to a resource.
constexpr const char* reference_attributes[] = {"rsc", "with-rsc", "first", "then"};

std::string own_id(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Returns the child elements as a list, so that the caller can remove children while it iterates.
std::vector<pugi::xml_node> elements_of(const pugi::xml_node& parent) {
  std::vector<pugi::xml_node> list;
  for (auto e = xml::first_element(parent); e; e = xml::next_element(e)) list.push_back(e);
  return list;
}

/// Removes `ids` from the constraint's resource sets, and deletes empty sets.
/// Returns false if the constraint had sets and has none left.
bool shrink_sets(pugi::xml_node constraint, const Ids& ids, EditResult& change) {
  bool had_sets = false;
  for (auto set : elements_of(constraint)) {
    if (std::string_view(set.name()) != "resource_set") continue;
    had_sets = true;
    for (auto& reference : elements_of(set)) {
      if (!ids.contains(own_id(reference))) continue;
      change.info.push_back(msg::edit::removing_from_set(own_id(reference), own_id(set)));
      set.remove_child(reference);
    }
    if (xml::first_element(set)) continue;
    change.info.push_back(msg::edit::removing_set(own_id(set)));
    constraint.remove_child(set);
  }
  return !had_sets || constraint.child("resource_set");
}

/// Removes `ids` from the device lists of the fencing levels, and deletes levels that have no device left.
void remove_from_fencing_levels(Draft& draft, const Ids& ids) {
  auto topology = draft.document().section("fencing-topology");
  for (auto& level : elements_of(topology)) {
    auto devices = split(xml::attribute_or(level, "devices"), ',');
    if (std::erase_if(devices, [&](const std::string& device) { return ids.contains(device); }) == 0) continue;
    if (devices.empty())
      topology.remove_child(level);
    else
      xml::set_attribute(level, "devices", join(devices, ","));
  }
}

/// Removes `ids` from all tags. Deletes the tags that become empty, and adds their IDs to `removed`.
void remove_from_tags(const Draft& draft, const Ids& ids, Ids& removed, EditResult& change) {
  for (auto& tag : elements_of(draft.document().section("tags"))) {
    for (auto& reference : elements_of(tag)) {
      if (!ids.contains(own_id(reference))) continue;
      change.info.push_back(msg::resource_edit::removing_from_tag(own_id(reference), own_id(tag)));
      tag.remove_child(reference);
    }
    if (xml::first_element(tag)) continue;
    change.info.push_back(msg::resource_edit::removing_tag(own_id(tag)));
    removed.insert(own_id(tag));
    tag.parent().remove_child(tag);
  }
}

void remove_permissions_for(const Draft& draft, const Ids& ids, EditResult& change) {
  for (auto role : draft.document().section("acls").children("acl_role"))
    for (auto& permission : elements_of(role)) {
      const auto reference = xml::attribute(permission, "reference");
      if (!reference || !ids.contains(std::string(*reference))) continue;
      change.info.push_back(msg::resource_edit::removing_permission(own_id(permission)));
      role.remove_child(permission);
    }
}

}  // namespace

bool refers_to_any(const pugi::xml_node& constraint, const Ids& ids) {
  return std::any_of(std::begin(reference_attributes), std::end(reference_attributes), [&](const char* name) {
    const auto value = xml::attribute(constraint, name);
    return value && ids.contains(std::string(*value));
  });
}

void remove_references(Draft& draft, const Ids& ids, EditResult& change) {
  Ids removed;
  auto constraints = draft.section("constraints");
  for (auto& constraint : elements_of(constraints)) {
    const auto id = own_id(constraint);
    if (refers_to_any(constraint, ids))
      change.info.push_back(msg::edit::removing_constraint(id));
    else if (!shrink_sets(constraint, ids, change))
      change.info.push_back(msg::edit::removing_set_constraint(id));
    else
      continue;
    constraints.remove_child(constraint);
    removed.insert(id);
  }
  remove_from_fencing_levels(draft, ids);
  remove_permissions_for(draft, ids, change);
  remove_from_tags(draft, ids, removed, change);
  // A constraint can refer to a deleted tag, and an ACL permission to a deleted constraint.
  if (!removed.empty()) remove_references(draft, removed, change);
}

void rename_in_constraints(Draft& draft, const std::string& from, const std::string& to) {
  for (auto& constraint : elements_of(draft.section("constraints"))) {
    for (const auto* name : reference_attributes)
      if (xml::attribute(constraint, name) == from) xml::set_attribute(constraint, name, to);
  }
}

std::vector<std::string> constraints_of(const cib::Document& document, const Ids& ids) {
  std::vector<std::string> found;
  for (const auto& constraint : elements_of(document.section("constraints"))) {
    bool in_set = false;
    for (const auto& set : constraint.children("resource_set"))
      for (const auto& reference : set.children("resource_ref")) in_set = in_set || ids.contains(own_id(reference));
    if (in_set || refers_to_any(constraint, ids)) found.push_back(own_id(constraint));
  }
  return found;
}

}  // namespace relevo::edit
