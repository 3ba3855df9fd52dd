// User roles, and the interface for checking accounts. Local commands, other hosts and the web UI use the same roles.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// In ascending order: each role includes the permissions of the roles before it. `none` has no access.
enum class Role : std::uint8_t { none, viewer, operating, admin };

[[nodiscard]] const char* role_name(Role role);
/// Parses a role name. Also accepts the pcs permissions `read`, `write` and `full`.
[[nodiscard]] std::optional<Role> role_from(const std::string& name);

/// Checks the system accounts of this host, through the privileged helper.
class Accounts {
 public:
  virtual ~Accounts() = default;
  /// Checks a password and the account, and returns the user's role. Errors: permission, with the same message for a
  /// wrong password and an unknown, locked or expired account; timeout, if the check could not be made.
  /// `address` is the client's IP address, or empty for a local command.
  virtual void log_in(const std::string& user, const std::string& password, const std::string& address,
                      std::function<void(Result<Role>)> done) = 0;
  /// Returns the current role of a user, or `none` if the account is removed, locked or expired. Errors: try_again,
  /// if the check could not be made.
  virtual void role_of(const std::string& user, std::function<void(Result<Role>)> done) = 0;
};

}  // namespace relevo::cli::hostd
