// Validates ACL edits and turns them into CIB operations.
#include "resmgr/edit/acls.hpp"

#include <fmt/format.h>

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::edit {
namespace {

const char* tag_of(AclSubject subject) { return subject == AclSubject::group ? "acl_group" : "acl_target"; }

/// Validates the permissions and appends them to `role`.
void write_permissions(const EditContext& context, const Draft& draft, EditResult& change, pugi::xml_node role,
                       const std::vector<Permission>& permissions) {
  for (const auto& permission : permissions) {
    if (permission.kind != "read" && permission.kind != "write" && permission.kind != "deny")
      change.add_error(msg::edit::invalid_acl_permission(permission.kind));
    if (permission.selector_type != "xpath" && permission.selector_type != "id")
      change.add_error(msg::edit::invalid_acl_scope_type(permission.selector_type));
    if (permission.selector_type == "id" && !id_exists(context.document, permission.selector))
      change.add_error(msg::edit::acl_reference_missing(permission.selector));
    auto element = role.append_child("acl_permission");
    xml::set_attribute(element, "id",
                       new_id(draft, fmt::format("{}-{}", xml::attribute_or(role, "id"), permission.kind)));
    xml::set_attribute(element, "kind", permission.kind);
    xml::set_attribute(element, permission.selector_type == "id" ? "reference" : "xpath", permission.selector);
  }
}

/// Assigns `role` to a user or group. Adds an error if the role does not exist or is already assigned.
void add_role_reference(EditResult& change, const pugi::xml_node& acls, pugi::xml_node subject,
                        const std::string& role) {
  if (!xml::child(acls, "acl_role", role)) return change.add_error(msg::edit::acl_role_missing(role));
  if (xml::child(subject, "role", role))
    return change.add_error(msg::edit::acl_role_already_assigned(role, xml::attribute_or(subject, "id")));
  xml::set_attribute(subject.append_child("role"), "id", role);
}

/// Returns the acl_target or acl_group element. If there is none, adds an error and returns an empty node.
pugi::xml_node find_acl_subject(EditResult& change, const pugi::xml_node& acls, AclSubject subject,
                                const std::string& name) {
  if (subject != AclSubject::group)
    if (auto user = xml::child(acls, "acl_target", name)) return user;
  if (subject != AclSubject::user)
    if (auto group = xml::child(acls, "acl_group", name)) return group;
  change.add_error(subject == AclSubject::user    ? msg::edit::acl_user_missing(name)
                   : subject == AclSubject::group ? msg::edit::acl_group_missing(name)
                                                  : msg::edit::acl_user_or_group_missing(name));
  return {};
}

}  // namespace

EditResult create_role(const EditContext& context, const std::string& id, const std::string& description,
                       const std::vector<Permission>& permissions) {
  EditResult change;
  Draft draft(context.document);
  check_new_id(draft, change, id);
  auto role = draft.section("acls").append_child("acl_role");
  xml::set_attribute(role, "id", id);
  if (!description.empty()) xml::set_attribute(role, "description", description);
  write_permissions(context, draft, change, role, permissions);
  change.operations = draft.operations();
  return change;
}

EditResult remove_role(const EditContext& context, const std::string& id, bool autodelete) {
  EditResult change;
  Draft draft(context.document);
  auto acls = draft.section("acls");
  const auto role = xml::child(acls, "acl_role", id);
  if (!role) change.add_error(msg::edit::acl_role_missing(id));
  for (auto subject = acls.first_child(); subject;) {
    const auto next = subject.next_sibling();
    const bool had_role = !xml::child(subject, "role", id).empty();
    while (auto assignment = xml::child(subject, "role", id)) subject.remove_child(assignment);
    if (autodelete && had_role && !subject.child("role")) acls.remove_child(subject);
    subject = next;
  }
  acls.remove_child(role);
  change.operations = draft.operations();
  return change;
}

EditResult add_permissions(const EditContext& context, const std::string& id,
                           const std::vector<Permission>& permissions) {
  EditResult change;
  Draft draft(context.document);
  auto acls = draft.section("acls");
  auto role = xml::child(acls, "acl_role", id);
  // As in pcs, adding a permission to an unknown role creates the role.
  if (!role) {
    check_new_id(draft, change, id);
    role = acls.append_child("acl_role");
    xml::set_attribute(role, "id", id);
  }
  write_permissions(context, draft, change, role, permissions);
  change.operations = draft.operations();
  return change;
}

EditResult remove_permission(const EditContext& context, const std::string& id) {
  EditResult change;
  Draft draft(context.document);
  auto permission = xml::find(draft.section("acls"), "acl_permission", id);
  if (permission)
    permission.parent().remove_child(permission);
  else
    change.add_error(msg::edit::acl_permission_missing(id));
  change.operations = draft.operations();
  return change;
}

void remove_permissions_for_deleted(const EditContext& context, const Draft& draft) {
  const auto is_dangling = [&](const pugi::xml_node& permission) {
    const std::string id(xml::attribute_or(permission, "reference"));
    return !id.empty() && id_exists(context.document, id) && !id_exists(draft.document(), id);
  };
  while (const auto permission = draft.document().section("acls").find_node(is_dangling))
    permission.parent().remove_child(permission);
}

EditResult create_acl_subject(const EditContext& context, AclSubject subject, const std::string& name,
                              const std::vector<std::string>& roles) {
  EditResult change;
  Draft draft(context.document);
  auto acls = draft.section("acls");
  // In the schema, the name of a group is an XML ID, but the name of a user is any text.
  if (subject == AclSubject::group)
    check_new_id(draft, change, name);
  else if (xml::child(acls, tag_of(subject), name))
    change.add_error(msg::edit::id_exists(name));
  auto element = acls.append_child(tag_of(subject));
  xml::set_attribute(element, "id", name);
  for (const auto& role : roles) add_role_reference(change, acls, element, role);
  change.operations = draft.operations();
  return change;
}

EditResult remove_acl_subject(const EditContext& context, AclSubject subject, const std::string& name) {
  EditResult change;
  Draft draft(context.document);
  auto acls = draft.section("acls");
  if (const auto found = find_acl_subject(change, acls, subject, name)) acls.remove_child(found);
  change.operations = draft.operations();
  return change;
}

EditResult assign_role(const EditContext& context, const std::string& role, AclSubject subject,
                       const std::string& name) {
  EditResult change;
  Draft draft(context.document);
  const auto acls = draft.section("acls");
  if (const auto found = find_acl_subject(change, acls, subject, name)) add_role_reference(change, acls, found, role);
  change.operations = draft.operations();
  return change;
}

EditResult unassign_role(const EditContext& context, const std::string& role, AclSubject subject,
                         const std::string& name, bool autodelete) {
  EditResult change;
  Draft draft(context.document);
  auto found = find_acl_subject(change, draft.section("acls"), subject, name);
  if (const auto assignment = xml::child(found, "role", role))
    found.remove_child(assignment);
  else if (found)
    change.add_error(msg::edit::acl_role_not_assigned(role, name));
  if (autodelete && found && !found.child("role")) found.parent().remove_child(found);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
