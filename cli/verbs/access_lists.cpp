// Validates ACL edits and turns them into CIB operations.
#include "cli/verbs/access_lists.hpp"

#include <fmt/format.h>

#include "cli/verbs/constraint_parts.hpp"
#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

const char* tag_of(Holder holder) { return holder == Holder::group ? "acl_group" : "acl_target"; }
const char* name_of(Holder holder) { return holder == Holder::group ? "group" : "user"; }

/// Validates the permissions and appends them to `role`.
void write_permissions(const Asked& asked, const Draft& draft, Change& change, pugi::xml_node role,
                       const std::vector<Permission>& permissions) {
  for (const auto& permission : permissions) {
    if (permission.kind != "read" && permission.kind != "write" && permission.kind != "deny")
      change.refuse(fmt::format("invalid permission '{}', use 'read', 'write' or 'deny'", permission.kind));
    if (permission.by != "xpath" && permission.by != "id")
      change.refuse(fmt::format("'{}' is neither 'xpath' nor 'id'", permission.by));
    if (permission.by == "id" && !id_exists(asked.document, permission.which))
      change.refuse(fmt::format("id '{}' does not exist", permission.which));
    auto element = role.append_child("acl_permission");
    xml::set_attribute(element, "id",
                       new_id(draft, fmt::format("{}-{}", xml::attribute_or(role, "id"), permission.kind)));
    xml::set_attribute(element, "kind", permission.kind);
    xml::set_attribute(element, permission.by == "id" ? "reference" : "xpath", permission.which);
  }
}

/// Assigns `role` to a user or group. Adds an error if the role does not exist or is already assigned.
void give_role(Change& change, const pugi::xml_node& acls, pugi::xml_node holder, const std::string& role) {
  if (!xml::child(acls, "acl_role", role)) return change.refuse(fmt::format("ACL role '{}' does not exist", role));
  if (xml::child(holder, "role", role))
    return change.refuse(fmt::format("Role '{}' is already assigned to '{}'", role, xml::attribute_or(holder, "id")));
  xml::set_attribute(holder.append_child("role"), "id", role);
}

/// Returns the acl_target or acl_group element. If there is none, adds an error and returns an empty node.
pugi::xml_node find_holder(Change& change, const pugi::xml_node& acls, Holder holder, const std::string& name) {
  if (holder != Holder::group)
    if (auto user = xml::child(acls, "acl_target", name)) return user;
  if (holder != Holder::user)
    if (auto group = xml::child(acls, "acl_group", name)) return group;
  change.refuse(fmt::format("ACL {} '{}' does not exist: create it first",
                            holder == Holder::either ? "user or group" : name_of(holder), name));
  return {};
}

}  // namespace

Change create_role(const Asked& asked, const std::string& id, const std::string& description,
                   const std::vector<Permission>& permissions) {
  Change change;
  Draft draft(asked.document);
  check_new_id(draft, change, id);
  auto role = draft.section("acls").append_child("acl_role");
  xml::set_attribute(role, "id", id);
  if (!description.empty()) xml::set_attribute(role, "description", description);
  write_permissions(asked, draft, change, role, permissions);
  change.operations = draft.operations();
  return change;
}

Change remove_role(const Asked& asked, const std::string& id, bool forget) {
  Change change;
  Draft draft(asked.document);
  auto acls = draft.section("acls");
  const auto role = xml::child(acls, "acl_role", id);
  if (!role) change.refuse(fmt::format("ACL role '{}' does not exist", id));
  for (auto holder = acls.first_child(); holder;) {
    const auto next = holder.next_sibling();
    const bool had_it = !xml::child(holder, "role", id).empty();
    while (auto held = xml::child(holder, "role", id)) holder.remove_child(held);
    if (forget && had_it && !holder.child("role")) acls.remove_child(holder);
    holder = next;
  }
  acls.remove_child(role);
  change.operations = draft.operations();
  return change;
}

Change add_permissions(const Asked& asked, const std::string& id, const std::vector<Permission>& permissions) {
  Change change;
  Draft draft(asked.document);
  auto acls = draft.section("acls");
  auto role = xml::child(acls, "acl_role", id);
  // As in pcs, adding a permission to an unknown role creates the role.
  if (!role) {
    check_new_id(draft, change, id);
    role = acls.append_child("acl_role");
    xml::set_attribute(role, "id", id);
  }
  write_permissions(asked, draft, change, role, permissions);
  change.operations = draft.operations();
  return change;
}

Change remove_permission(const Asked& asked, const std::string& id) {
  Change change;
  Draft draft(asked.document);
  auto permission = xml::find(draft.section("acls"), "acl_permission", id);
  if (permission)
    permission.parent().remove_child(permission);
  else
    change.refuse(fmt::format("ACL permission '{}' does not exist", id));
  change.operations = draft.operations();
  return change;
}

Change create_holder(const Asked& asked, Holder holder, const std::string& name,
                     const std::vector<std::string>& roles) {
  Change change;
  Draft draft(asked.document);
  auto acls = draft.section("acls");
  if (xml::child(acls, tag_of(holder), name)) change.refuse(fmt::format("'{}' already exists", name));
  auto made = acls.append_child(tag_of(holder));
  xml::set_attribute(made, "id", name);
  for (const auto& role : roles) give_role(change, acls, made, role);
  change.operations = draft.operations();
  return change;
}

Change remove_holder(const Asked& asked, Holder holder, const std::string& name) {
  Change change;
  Draft draft(asked.document);
  auto acls = draft.section("acls");
  if (const auto found = find_holder(change, acls, holder, name)) acls.remove_child(found);
  change.operations = draft.operations();
  return change;
}

Change assign_role(const Asked& asked, const std::string& role, Holder holder, const std::string& name) {
  Change change;
  Draft draft(asked.document);
  const auto acls = draft.section("acls");
  if (const auto found = find_holder(change, acls, holder, name)) give_role(change, acls, found, role);
  change.operations = draft.operations();
  return change;
}

Change unassign_role(const Asked& asked, const std::string& role, Holder holder, const std::string& name, bool forget) {
  Change change;
  Draft draft(asked.document);
  auto found = find_holder(change, draft.section("acls"), holder, name);
  if (const auto held = xml::child(found, "role", role))
    found.remove_child(held);
  else if (found)
    change.refuse(fmt::format("Role '{}' is not assigned to '{}'", role, name));
  if (forget && found && !found.child("role")) found.parent().remove_child(found);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
