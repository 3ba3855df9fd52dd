// Asks the resource manager whether the ACLs give a user a right.
//
// The resource manager checks each request that it serves. These functions are for work that does not pass through it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::resmgr {

/// What an action requires while ACLs are enabled. root and hacluster have every right.
enum class Right : std::uint8_t {
  read,            ///< read access to any part of the CIB
  read_all,        ///< read access to /cib, and no `deny` permission
  write_resource,  ///< write access to one resource, or to all resources if none is named
  write_cib,       ///< write access to /cib
  exempt,          ///< no permission grants this right
};
/// Returns the request `access` without its id.
[[nodiscard]] nlohmann::json access_request(Right right, const std::optional<std::string>& resource);
/// Returns the right that an `access` request names.
[[nodiscard]] std::optional<Right> parse_right(std::string_view name);

/// Returns whether ACLs are enabled and apply to the user. It does not ask the resource manager.
[[nodiscard]] bool is_restricted(const io::Root& root, const std::string& user);

/// Checks a right of the user who runs this command, or of CIB_user.
/// While ACLs are enabled and the resource manager is stopped, only root and hacluster pass. Errors: permission.
Status require_right(const io::Root& root, Right right, const std::string& resource = {});

/// Checks a right of `user` without blocking, for relevo-hostd. If ACLs are disabled, calls `done` before it returns.
void check_right(io::Loop& loop, const io::Root& root, const std::string& user, Right right,
                 std::function<void(const Status&)> done);

}  // namespace relevo::resmgr
