// Deletes constraints and rules, and lists the constraints of a resource. constraints.hpp declares the functions.
#include <algorithm>
#include <functional>

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/acls.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"

namespace relevo::edit {
namespace {

/// Removes the resource from the constraint's sets and deletes empty sets. Returns whether the resource was in a set.
bool remove_from_sets(pugi::xml_node constraint, const std::string& resource) {
  bool found = false;
  for (auto set = constraint.child("resource_set"); set;) {
    const auto next = set.next_sibling("resource_set");
    while (auto ref = xml::child(set, "resource_ref", resource)) {
      set.remove_child(ref);
      found = true;
    }
    if (!set.child("resource_ref")) constraint.remove_child(set);
    set = next;
  }
  return found;
}

/// Removes the resources from the constraints with the tag `element` for which `is_selected` returns true.
EditResult remove_from_constraints(const EditContext& context, const char* element,
                                   const std::vector<std::string>& resources,
                                   const std::function<bool(const pugi::xml_node&)>& is_selected) {
  EditResult change;
  Draft draft(context.document);
  auto constraints = draft.section("constraints");
  for (const auto& resource : resources) {
    // Search the original document: the removal of an earlier resource may already have deleted the constraint.
    const auto all = context.document.section("constraints").children(element);
    if (std::none_of(all.begin(), all.end(), [&](const auto& c) {
          return is_selected(c) && (refers_to_any(c, {resource}) || xml::find(c, "resource_ref", resource));
        }))
      change.warnings.push_back(msg::edit::no_matching_constraint(resource));
    for (auto c = constraints.child(element); c;) {
      const auto next = c.next_sibling(element);
      if (is_selected(c)) {
        const bool is_referenced = refers_to_any(c, {resource});
        const bool was_in_set = remove_from_sets(c, resource);
        if (is_referenced || (was_in_set && !c.child("resource_set"))) constraints.remove_child(c);
      }
      c = next;
    }
  }
  // As in pcs, it is enough that one of the resources has a constraint.
  if (change.warnings.size() == resources.size()) change.errors.swap(change.warnings);
  remove_permissions_for_deleted(context, draft);
  change.operations = draft.operations();
  return change;
}

/// Appends the IDs of the top-level rules to `ids`, and with `with_constraints` also those of the constraints.
void collect_ids(const pugi::xml_node& constraints, bool with_constraints, std::vector<std::string>& ids) {
  for (auto c = xml::first_element(constraints); c; c = xml::next_element(c)) {
    if (with_constraints) ids.emplace_back(xml::attribute_or(c, "id"));
    for (const auto& rule : c.children("rule")) ids.emplace_back(xml::attribute_or(rule, "id"));
  }
}

EditResult remove_by_id(const EditContext& context, const std::vector<std::string>& ids, bool with_constraints) {
  EditResult change;
  Draft draft(context.document);
  auto constraints = draft.section("constraints");
  std::vector<std::string> known;
  collect_ids(constraints, with_constraints, known);
  for (const auto& id : ids) {
    const auto constraint =
        constraints.find_child([&](const auto& c) { return with_constraints && xml::attribute_or(c, "id") == id; });
    if (constraint) {
      constraints.remove_child(constraint);
      continue;
    }
    if (auto rule = xml::find(constraints, "rule", id);
        rule && std::string_view(rule.parent().name()) == "rsc_location") {
      auto location = rule.parent();
      location.remove_child(rule);
      if (!location.child("rule")) constraints.remove_child(location);
      continue;
    }
    // The ID is valid if an earlier argument has already deleted it, such as a rule with its constraint.
    if (std::find(known.begin(), known.end(), id) != known.end()) continue;
    const auto missing = with_constraints ? msg::edit::constraint_missing : msg::edit::rule_missing;
    change.add_error(missing(id, suggestion_suffix(id, known)));
  }
  remove_permissions_for_deleted(context, draft);
  change.operations = draft.operations();
  return change;
}

}  // namespace

EditResult remove_constraints(const EditContext& context, const std::vector<std::string>& ids) {
  return remove_by_id(context, ids, true);
}

EditResult remove_rules(const EditContext& context, const std::vector<std::string>& ids) {
  return remove_by_id(context, ids, false);
}

EditResult remove_locations(const EditContext& context, const std::vector<std::string>& ids) {
  EditResult change;
  for (const auto& id : ids)
    if (!xml::child(context.document.section("constraints"), "rsc_location", id))
      change.add_error(msg::edit::location_constraint_missing(id));
  return change.errors.empty() ? remove_constraints(context, ids) : change;
}

EditResult remove_colocation(const EditContext& context, const std::string& one, const std::string& other) {
  EditResult change;
  Draft draft(context.document);
  auto constraints = draft.section("constraints");
  bool found = false;
  for (auto c = constraints.child("rsc_colocation"); c;) {
    const auto next = c.next_sibling("rsc_colocation");
    const auto first = xml::attribute_or(c, "rsc"), second = xml::attribute_or(c, "with-rsc");
    if ((first == one && second == other) || (first == other && second == one)) {
      constraints.remove_child(c);
      found = true;
    }
    c = next;
  }
  if (!found) change.add_error(msg::edit::colocation_missing(one, other));
  remove_permissions_for_deleted(context, draft);
  change.operations = draft.operations();
  return change;
}

EditResult remove_orders(const EditContext& context, const std::vector<std::string>& resources) {
  return remove_from_constraints(context, "rsc_order", resources, [](const auto&) { return true; });
}

EditResult remove_ticket(const EditContext& context, const std::string& ticket, const std::string& resource) {
  return remove_from_constraints(context, "rsc_ticket", {resource},
                                 [&](const auto& c) { return xml::attribute_or(c, "ticket") == ticket; });
}

std::vector<std::string> constraints_referring_to(const cib::Document& document, const std::string& resource) {
  std::vector<std::string> ids, by_set;
  const auto constraints = document.section("constraints");
  for (auto c = xml::first_element(constraints); c; c = xml::next_element(c)) {
    if (refers_to_any(c, {resource})) ids.emplace_back(xml::attribute_or(c, "id"));
    if (xml::find(c, "resource_ref", resource)) by_set.emplace_back(xml::attribute_or(c, "id"));
  }
  std::sort(ids.begin(), ids.end());
  std::sort(by_set.begin(), by_set.end());
  ids.insert(ids.end(), by_set.begin(), by_set.end());
  return ids;
}

}  // namespace relevo::edit
