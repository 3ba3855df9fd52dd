// The formulas for the times of watchdog fencing; see timing.hpp.
#include "common/watchdog/timing.hpp"

#include <algorithm>

#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {
namespace {

using std::chrono::seconds;

constexpr Duration longest_feed_interval = 700ms;
/// A proof must outlast the grace period by a feed interval, the failure detection, the stop of addresses, and the
/// part of its lifetime that feeds of whole seconds cannot use.
constexpr Duration lifetime_after_grace = 2300ms;
constexpr Duration shortest_proof_age = 400ms;
constexpr Duration reset_allowance = 200ms;

/// With the default timers, a lifetime of two timeouts would delay the takeover beyond 6 s. A shorter lifetime is
/// enough if the last feed can use a shorter timeout.
bool uses_shorter_last_feed(const ClusterTimers& timers, const Granted& granted) {
  return timers.grace == default_failure_grace && timers.link_timeout <= shortest_proof_age &&
         granted.timeout == default_failure_grace && granted.shorter == granted.timeout - 1s;
}

}  // namespace

ClusterTimers timers_of(const config::TotemConfig& totem) {
  return {totem.heartbeat, totem.link_timeout, totem.failure_grace.total};
}

bool may_reset_late(std::string_view driver) {
  return driver != "Software Watchdog" && driver != "i6300ESB timer" && driver != "Relevo lab watchdog";
}

Timing timing_of(const ClusterTimers& timers, const Granted& granted) {
  const Duration timeout = granted.timeout;
  Timing timing;
  timing.timeout = timing.last_timeout = granted.timeout;
  timing.feed_interval = std::min(timeout / 4, longest_feed_interval);
  timing.fence_wait = with_clock_drift(timers.grace + lifetime_after_grace);
  if (uses_shorter_last_feed(timers, granted)) {
    timing.last_timeout = granted.shorter;
  } else {
    const Duration proof_age = std::max(timers.link_timeout, shortest_proof_age);
    timing.fence_wait =
        std::max({timing.fence_wait, proof_age + 2 * timeout + reset_allowance, with_clock_drift(2 * timeout)});
  }
  timing.proof_lifetime = timing.fence_wait / 11 * 10;  // the inverse of with_clock_drift()
  // The delay counts twice. A stalled daemon can make its last feed that much later, and that feed lasts longer too.
  if (granted.may_reset_late) timing.fence_wait += with_clock_drift(2 * timeout);
  return timing;
}

seconds minimum_timeout(const ClusterTimers& timers) {
  return std::max(std::chrono::ceil<seconds>(4 * timers.heartbeat),
                  std::chrono::floor<seconds>(timers.link_timeout) + 1s);
}

seconds recommended_timeout(const ClusterTimers& timers) {
  return std::max(minimum_timeout(timers), std::chrono::ceil<seconds>(timers.grace));
}

Status check_layout(const config::QuorumConfig& quorum, std::size_t disks) {
  if (disks != 0) return {};
  if (quorum.two_node) return fail(ErrorKind::invalid, msg::watchdog::two_node_needs_disk());
  if (quorum.last_man_standing) return fail(ErrorKind::invalid, msg::watchdog::last_man_standing_needs_disk());
  return {};
}

}  // namespace relevo::watchdog
