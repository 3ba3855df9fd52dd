// Applies the ACLs of a CIB file to the user that CIB_user names. This lets an administrator test ACLs. It does not
// protect the file, because the caller can read and write it directly.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "resmgr/cib/acl/policy.hpp"

namespace relevo::cli::session {

/// Returns the rights of a user and of the groups of that user. Returns nothing if the user is unrestricted.
[[nodiscard]] std::optional<cib::acl::Policy> policy_of(const cib::Document& document, const std::string& name);
/// Sets CIB_user for this process.
void select_user(const std::string& name);
/// Returns the rights of CIB_user in the CIB with this text. Returns nothing if the user is unrestricted or not set.
[[nodiscard]] std::optional<cib::acl::Policy> file_policy(std::string_view text);

}  // namespace relevo::cli::session
