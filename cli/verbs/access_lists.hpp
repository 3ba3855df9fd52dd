// Edits the ACLs in the CIB: roles, their permissions, and the users and groups to which roles are assigned.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/change.hpp"

namespace relevo::cli::verbs {

/// One acl_permission, as the user typed it. The functions below validate the fields.
struct Permission {
  std::string kind;   ///< read, write or deny
  std::string by;     ///< how `which` selects elements: xpath or id
  std::string which;  ///< an XPath expression, or the ID of an element
};

[[nodiscard]] Change create_role(const Asked& asked, const std::string& id, const std::string& description,
                                 const std::vector<Permission>& permissions);
/// Deletes a role and unassigns it from all users and groups.
/// With `forget` (--autodelete), also deletes the users and groups whose last role it was.
[[nodiscard]] Change remove_role(const Asked& asked, const std::string& id, bool forget = false);
/// Adds permissions to a role. Creates the role if it does not exist.
[[nodiscard]] Change add_permissions(const Asked& asked, const std::string& role,
                                     const std::vector<Permission>& permissions);
[[nodiscard]] Change remove_permission(const Asked& asked, const std::string& id);

/// The kind of ACL subject: a user (acl_target) or a group (acl_group).
enum class Holder { user, group, either };
/// Creates an ACL user or group with the given roles. `holder` must not be `either`.
[[nodiscard]] Change create_holder(const Asked& asked, Holder holder, const std::string& name,
                                   const std::vector<std::string>& roles);
/// Deletes an ACL user or group.
[[nodiscard]] Change remove_holder(const Asked& asked, Holder holder, const std::string& name);
/// Assigns a role to a user or group. With `either`, a user takes precedence over a group of the same name.
[[nodiscard]] Change assign_role(const Asked& asked, const std::string& role, Holder holder, const std::string& name);
/// Unassigns a role. With `forget` (--autodelete), also deletes the user or group if it has no role left.
[[nodiscard]] Change unassign_role(const Asked& asked, const std::string& role, Holder holder, const std::string& name,
                                   bool forget);

}  // namespace relevo::cli::verbs
