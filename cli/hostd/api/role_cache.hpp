// A short-lived cache of user roles. The web UI sends many requests, and each account check starts a process. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "cli/hostd/daemon/accounts.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::hostd::api {

class RoleCache {
 public:
  /// Returns the cached role, or nothing if the account must be checked again. An entry is valid for 4 s, so that a
  /// locked or removed account loses access quickly.
  [[nodiscard]] std::optional<Role> recent(const std::string& user, Instant now) const;
  /// Records the result of an account check. The role `nobody` removes the entry.
  void store(const std::string& user, Role role, Instant now);
  /// Returns the last role if it was confirmed within a minute, and postpones the next check. Call it when the host is
  /// too busy to check the account, so that the web UI remains usable during an outage.
  std::optional<Role> stale_fallback(const std::string& user, Instant now);
  void invalidate(const std::string& user) { entries_.erase(user); }

 private:
  struct CachedRole {
    Role role = Role::none;
    Instant checked_at, confirmed_at;  ///< the last check, and the last successful check
  };
  std::map<std::string, CachedRole> entries_;
};

}  // namespace relevo::cli::hostd::api
