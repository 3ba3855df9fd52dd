// The expiry rules of the role cache.
#include "cli/hostd/page/known_roles.hpp"

namespace relevo::cli::hostd::page {
namespace {

constexpr Duration role_holds = 4s, longest_doubt = 60s;

}  // namespace

std::optional<Role> KnownRoles::recent(const std::string& user, Instant now) const {
  const auto found = known_.find(user);
  return found != known_.end() && now - found->second.asked < role_holds ? std::optional(found->second.role)
                                                                         : std::nullopt;
}

void KnownRoles::learn(const std::string& user, Role role, Instant now) {
  if (role == Role::nobody)
    known_.erase(user);
  else
    known_[user] = {role, now, now};
}

std::optional<Role> KnownRoles::in_doubt(const std::string& user, Instant now) {
  const auto found = known_.find(user);
  if (found == known_.end() || now - found->second.answered > longest_doubt) return std::nullopt;
  found->second.asked = now;
  return found->second.role;
}

}  // namespace relevo::cli::hostd::page
