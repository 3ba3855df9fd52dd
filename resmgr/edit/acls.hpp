// Edits the ACLs in the CIB: roles, their permissions, and the users and groups to which roles are assigned.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit {

/// One acl_permission, as the user typed it. The functions below validate the fields.
struct Permission {
  std::string kind;           ///< read, write or deny
  std::string selector_type;  ///< how `selector` selects elements: xpath or id
  std::string selector;       ///< an XPath expression, or the ID of an element
};

[[nodiscard]] EditResult create_role(const EditContext& context, const std::string& id, const std::string& description,
                                     const std::vector<Permission>& permissions);
/// Deletes a role and unassigns it from all users and groups.
/// With `autodelete` (--autodelete), also deletes the users and groups whose last role it was.
[[nodiscard]] EditResult remove_role(const EditContext& context, const std::string& id, bool autodelete = false);
/// Adds permissions to a role. Creates the role if it does not exist.
[[nodiscard]] EditResult add_permissions(const EditContext& context, const std::string& role,
                                         const std::vector<Permission>& permissions);
[[nodiscard]] EditResult remove_permission(const EditContext& context, const std::string& id);
/// Removes the permissions for elements that the draft has deleted. Pacemaker rejects a CIB that keeps them.
void remove_permissions_for_deleted(const EditContext& context, const Draft& draft);

/// The kind of ACL subject: a user (acl_target) or a group (acl_group).
enum class AclSubject { user, group, either };
/// Creates an ACL user or group with the given roles. `subject` must not be `either`.
[[nodiscard]] EditResult create_acl_subject(const EditContext& context, AclSubject subject, const std::string& name,
                                            const std::vector<std::string>& roles);
/// Deletes an ACL user or group.
[[nodiscard]] EditResult remove_acl_subject(const EditContext& context, AclSubject subject, const std::string& name);
/// Assigns a role to a user or group. With `either`, a user takes precedence over a group of the same name.
[[nodiscard]] EditResult assign_role(const EditContext& context, const std::string& role, AclSubject subject,
                                     const std::string& name);
/// Unassigns a role. With `autodelete` (--autodelete), also deletes the user or group if it has no role left.
[[nodiscard]] EditResult unassign_role(const EditContext& context, const std::string& role, AclSubject subject,
                                       const std::string& name, bool autodelete);

}  // namespace relevo::edit
