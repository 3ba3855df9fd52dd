// The interface for checking accounts.
#pragma once

#include <functional>
#include <string>

#include "cli/hostd/protocol/role.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd {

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
