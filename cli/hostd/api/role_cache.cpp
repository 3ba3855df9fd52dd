// The expiry rules of the role cache.
#include "cli/hostd/api/role_cache.hpp"

namespace relevo::cli::hostd::api {
namespace {

constexpr Duration role_cache_ttl = 4s, max_stale_role_age = 60s;

}  // namespace

std::optional<Role> RoleCache::recent(const std::string& user, Instant now) const {
  const auto found = entries_.find(user);
  return found != entries_.end() && now - found->second.checked_at < role_cache_ttl ? std::optional(found->second.role)
                                                                                    : std::nullopt;
}

void RoleCache::store(const std::string& user, Role role, Instant now) {
  if (role == Role::none)
    entries_.erase(user);
  else
    entries_[user] = {role, now, now};
}

std::optional<Role> RoleCache::stale_fallback(const std::string& user, Instant now) {
  const auto found = entries_.find(user);
  if (found == entries_.end() || now - found->second.confirmed_at > max_stale_role_age) return std::nullopt;
  found->second.checked_at = now;
  return found->second.role;
}

}  // namespace relevo::cli::hostd::api
