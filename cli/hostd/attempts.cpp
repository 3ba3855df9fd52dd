// Exponential backoff for failed logins, and a limit on concurrent password checks from one address.
#include "cli/hostd/attempts.hpp"

#include <algorithm>

namespace relevo::cli::hostd {
namespace {

constexpr int free_tries = 5, checks_at_once = 2;
constexpr Duration remembered = 60s, longest_wait = 60s;
constexpr std::size_t most_records = 10'000;

}  // namespace

Duration Attempts::begin(const std::string& user, const std::string& address, Instant now) {
  forget_old(now);
  if (const auto found = records_.find({user, address}); found != records_.end() && now < found->second.free_at)
    return found->second.free_at - now;
  // Checks run one at a time, so a client that queued many of them would delay the logins of all others.
  auto& checks = under_way_[address];
  if (checks >= checks_at_once) return 1s;
  ++checks;
  return {};
}

void Attempts::has_ended(const std::string& user, const std::string& address, bool was_right, Instant now) {
  if (const auto found = under_way_.find(address); found != under_way_.end() && --found->second <= 0)
    under_way_.erase(found);
  if (was_right) {
    records_.erase({user, address});
    return;
  }
  auto& record = records_[{user, address}];
  record.last = now;
  if (++record.wrong < free_tries) return;
  const auto doublings = std::min(record.wrong - free_tries, 6);
  record.free_at = now + std::min<Duration>(longest_wait, 1s * (1 << doublings));
}

void Attempts::forget_old(Instant now) {
  std::erase_if(records_,
                [&](const auto& one) { return now > std::max(one.second.last, one.second.free_at) + remembered; });
  // A client that invents user names must not exhaust memory. Records of such names have no value.
  if (records_.size() > most_records) records_.clear();
}

}  // namespace relevo::cli::hostd
