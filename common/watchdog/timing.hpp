// Derives all times of watchdog fencing from cluster.conf and from the timeout that the driver grants.
#pragma once

#include <chrono>
#include <cstddef>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::watchdog {

/// The timers of cluster.conf that affect the watchdog.
struct ClusterTimers {
  Duration heartbeat{}, link_timeout{}, grace{};
  bool operator==(const ClusterTimers&) const = default;
};
[[nodiscard]] ClusterTimers timers_of(const config::TotemConfig& totem);

/// The timeouts that a driver granted.
struct Granted {
  std::chrono::seconds timeout{};
  std::chrono::seconds shorter{};  ///< its answer to a request for one second less; `timeout` if it has no shorter one
  bool may_reset_late = false;     ///< see may_reset_late()
  bool operator==(const Granted&) const = default;
};

/// Returns whether a driver with this identity may take twice its timeout to reset the host, as Intel's iTCO does.
/// That is assumed for every driver that is not known to reset on time.
[[nodiscard]] bool may_reset_late(std::string_view driver);

/// The times of one node. docs/internals/watchdog.md explains them.
struct Timing {
  std::chrono::seconds timeout{};       ///< of a regular feed
  std::chrono::seconds last_timeout{};  ///< of the last feed that a proof allows
  Duration feed_interval{};
  Duration proof_lifetime{};  ///< a node with resources resets at most this long after it requested its last proof
  Duration fence_wait{};      ///< how long the other nodes wait after they last vouched; the takeover time
};
[[nodiscard]] Timing timing_of(const ClusterTimers& timers, const Granted& granted);

/// Returns the most that another clock can measure for `duration`. Clock rates may differ by 10%.
[[nodiscard]] constexpr Duration with_clock_drift(Duration duration) { return duration + duration / 10; }

/// Returns the shortest timeout that the daemon requests. It raises a shorter setting to this value.
[[nodiscard]] std::chrono::seconds minimum_timeout(const ClusterTimers& timers);
/// Returns the shortest timeout that also lets a node survive the stalls that the grace period is meant for.
[[nodiscard]] std::chrono::seconds recommended_timeout(const ClusterTimers& timers);

/// Refuses the quorum options that need a shared disk: two_node and last_man_standing.
Status check_layout(const config::QuorumConfig& quorum, std::size_t disks);

}  // namespace relevo::watchdog
