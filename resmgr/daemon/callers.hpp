// Determines who has sent a request, and which ACLs apply to that user.
#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/cib/acl/policy.hpp"
#include "resmgr/daemon/lookup_cache.hpp"

namespace relevo::resmgr {

/// The sender of a request.
struct Sender {
  uid_t uid = 0;        ///< from the socket
  std::string as_user;  ///< the user for whom the sender claims to act, or empty
  auto operator<=>(const Sender&) const = default;
};

/// The verified identity behind a request.
struct Caller {
  std::string name;                          ///< the user for whom the request runs; empty if it was not needed
  bool may_delegate = false;                 ///< the sender may name another user
  std::optional<cib::acl::Policy> policy{};  ///< absent if no ACL restricts the request
};

/// Identifies senders without blocking.
class Callers {
 public:
  Callers();

  /// Returns whether the sender is known, without a lookup, to be allowed to act for other users.
  [[nodiscard]] bool is_trusted(uid_t uid) const { return trusted_.contains(uid); }
  /// Returns whether the sender is known, without a lookup, to be unrestricted in every configuration.
  [[nodiscard]] bool is_exempt(const Sender& sender) const;
  /// Returns nothing while a lookup runs. With ACLs disabled, it looks up only the name, and only if `needs_name` is
  /// set.
  [[nodiscard]] std::optional<Result<Caller>> identify(const cib::Document& document, const Sender& sender,
                                                       bool needs_name);

 private:
  /// Resolved at startup, so that these accounts keep working while the directory service fails.
  std::map<uid_t, std::string> trusted_;
  LookupCache<uid_t, std::string> names_;
  LookupCache<std::string, std::vector<std::string>> groups_;
};

}  // namespace relevo::resmgr
