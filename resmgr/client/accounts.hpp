// Looks up users and groups for the ACLs. The functions are thread-safe, and can block on a directory service.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace relevo::resmgr {

/// Returns the name of a user, or nothing if the user is unknown or the lookup has failed.
[[nodiscard]] std::optional<std::string> look_up_name(uid_t uid);
/// Returns the ID of a user, or nothing if the user is unknown or the lookup has failed.
[[nodiscard]] std::optional<uid_t> look_up_uid(const std::string& user);
/// Returns the groups of a user, or nothing if a lookup has failed. An unknown user has no groups.
/// As in Pacemaker, the primary group counts only if it lists the user as a member.
[[nodiscard]] std::optional<std::vector<std::string>> look_up_groups(const std::string& user);

}  // namespace relevo::resmgr
