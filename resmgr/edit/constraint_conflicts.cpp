// Reduces each constraint to a key that is equal for duplicates.
#include "resmgr/edit/constraint_conflicts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::edit {
namespace {

std::string condition_key(const pugi::xml_node& condition) {
  std::vector<std::string> parts;
  for (auto child = xml::first_element(condition); child; child = xml::next_element(child))
    parts.push_back(condition_key(child));
  if (std::string_view(condition.name()) == "rule") {
    if (parts.size() == 1) return parts.front();
    parts.emplace_back(xml::attribute_or(condition, "boolean-op", xml::attribute_or(condition, "id-ref", "and")));
  } else {
    for (const auto& attribute : condition.attributes())
      if (auto pair = fmt::format("{}={}", attribute.name(), attribute.value());
          !pair.starts_with("id=") && pair != "type=string")
        parts.push_back(std::move(pair));
  }
  std::sort(parts.begin(), parts.end());
  return "(" + join(parts, "\n") + ")";
}

std::string duplicate_key(const pugi::xml_node& constraint) {
  std::vector<std::string> parts;
  for (const auto& rule : constraint.children("rule"))
    parts.push_back(condition_key(rule) + canonical_role(xml::attribute_or(rule, "role")));
  std::sort(parts.begin(), parts.end());
  parts.emplace_back(constraint.name());
  for (const auto* name : {"rsc", "rsc-pattern", "node", "with-rsc", "first", "then", "ticket"})
    parts.emplace_back(xml::attribute_or(constraint, name));
  for (const auto* name : {"rsc-role", "with-rsc-role"})
    parts.push_back(
        canonical_role(xml::attribute_or(constraint, name, constraint.attribute("ticket") ? "" : "Started")));
  const auto first_action = xml::attribute_or(constraint, "first-action", "start");
  parts.emplace_back(first_action);
  parts.emplace_back(xml::attribute_or(constraint, "then-action", first_action));
  for (const auto& set : constraint.children("resource_set")) {
    for (const auto& member : set.children("resource_ref")) parts.emplace_back(xml::attribute_or(member, "id"));
    parts.emplace_back();
  }
  return join(parts, "\n");
}

}  // namespace

void check_duplicate_constraints(const EditContext& context, EditResult& change, const pugi::xml_node& constraint) {
  const auto key = duplicate_key(constraint);
  for (const auto& other : constraint.parent().children(constraint.name()))
    if (other != constraint && duplicate_key(other) == key)
      change.add_forceable_error(context, msg::edit::duplicate_constraint(xml::attribute_or(other, "id")));
}

void check_order_within_group(const EditContext& context, EditResult& change,
                              const std::vector<std::string>& resources) {
  std::set<pugi::xml_node> groups;
  for (const auto& id : without_duplicates(resources)) {
    const auto parent = find_resource(context.document, id).value_or(pugi::xml_node()).parent();
    if (std::string_view(parent.name()) == "group" && !groups.insert(parent).second)
      return change.add_error(msg::pcs_config::order_within_group(xml::attribute_or(parent, "id")));
  }
}

std::set<pugi::xml_node> constraints_needing_force(const pugi::xml_node& section) {
  Ids inner_resources;
  for (const auto& primitive : primitives_in(section.parent().child("resources")))
    for (auto resource = primitive; enclosing_clone_or_bundle(resource); resource = resource.parent())
      inner_resources.emplace(xml::attribute_or(resource, "id"));
  const auto is_inner = [&](const pugi::xml_node& member) {
    return inner_resources.contains(member.attribute("id").value());
  };
  std::set<std::string> keys;
  std::set<pugi::xml_node> found;
  for (auto c = xml::first_element(section); c; c = xml::next_element(c))
    if (!keys.insert(duplicate_key(c)).second || c.attribute("role") || refers_to_any(c, inner_resources) ||
        c.find_node(is_inner))
      found.insert(c);
  return found;
}

}  // namespace relevo::edit
