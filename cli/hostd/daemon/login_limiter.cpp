// Exponential backoff for failed logins, and a limit on concurrent password checks from one address.
#include "cli/hostd/daemon/login_limiter.hpp"

#include <algorithm>

namespace relevo::cli::hostd {
namespace {

constexpr int failures_before_delay = 5, max_concurrent_checks = 2;
constexpr Duration failure_retention = 60s, max_login_delay = 60s;
constexpr std::size_t max_records = 10'000;

}  // namespace

Duration LoginLimiter::begin(const std::string& user, const std::string& address, Instant now) {
  remove_expired(now);
  if (const auto found = records_.find({user, address}); found != records_.end() && now < found->second.blocked_until)
    return found->second.blocked_until - now;
  // Checks run one at a time, so a client that queued many of them would delay the logins of all others.
  auto& checks = running_checks_[address];
  if (checks >= max_concurrent_checks) return 1s;
  ++checks;
  return {};
}

void LoginLimiter::record_result(const std::string& user, const std::string& address, bool succeeded, Instant now) {
  if (const auto found = running_checks_.find(address); found != running_checks_.end() && --found->second <= 0)
    running_checks_.erase(found);
  if (succeeded) {
    records_.erase({user, address});
    return;
  }
  auto& record = records_[{user, address}];
  record.last_failure = now;
  if (++record.failures < failures_before_delay) return;
  const auto doublings = std::min(record.failures - failures_before_delay, 6);
  record.blocked_until = now + std::min<Duration>(max_login_delay, 1s * (1 << doublings));
}

void LoginLimiter::remove_expired(Instant now) {
  std::erase_if(records_, [&](const auto& one) {
    return now > std::max(one.second.last_failure, one.second.blocked_until) + failure_retention;
  });
  // A client that invents user names must not exhaust memory. Records of such names have no value.
  if (records_.size() > max_records) records_.clear();
}

}  // namespace relevo::cli::hostd
