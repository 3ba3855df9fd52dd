// Who asks and what he may do: the same values for the command line, other hosts and browsers.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// In this order: who may do something may do all that stands before it.
enum class Role : std::uint8_t { nobody, viewer, operating, admin };

[[nodiscard]] const char* role_name(Role role);
[[nodiscard]] std::optional<Role> role_from(const std::string& name);

/// The accounts of this host, asked through the process that may see passwords.
class People {
 public:
  virtual ~People() = default;
  /// The role of who has this password and an account in good order. Errors: permission (wrong, unknown, locked and
  /// expired sound alike), timeout.
  /// `address` is the client's IP address, or empty for a local command.
  virtual void log_in(const std::string& user, const std::string& password, const std::string& address,
                      std::function<void(Result<Role>)> done) = 0;
  /// The role of an account now; nobody when it is gone, locked or expired. Errors: try_again, nobody could be asked.
  virtual void role_of(const std::string& user, std::function<void(Result<Role>)> done) = 0;
};

}  // namespace relevo::cli::hostd
