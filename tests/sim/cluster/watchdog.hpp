// The watchdog of one simulated host: its device, its core in the membership daemon, and its paths to the SBD disks.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "membership/watchdog/core.hpp"

namespace relevo::sim {

/// A command of the resource manager that waits for its answer.
struct WatchdogRequest {
  std::uint64_t id = 0;
  std::uint64_t generation = 0;  ///< of the resource manager that sent it
};

/// The real core, and what one process of relevo-membershipd keeps around it.
struct WatchdogDaemon {
  WatchdogDaemon(const watchdog::Options& options, Instant now)
      : core(options, now), incarnation(options.incarnation) {}

  watchdog::Core core;
  std::uint64_t incarnation;
  std::optional<Instant> timer;
  watchdog::Membership membership;
  std::optional<Instant> arbiter_ping;  ///< the last one that the arbiter answered, on the host's clock
  std::optional<watchdog::State> published;
  std::optional<WatchdogRequest> hold;
  std::map<NodeId, WatchdogRequest> fences;
};

enum class DiskPath { working, failed, hung };

struct HostWatchdog {
  std::unique_ptr<WatchdogDaemon> daemon;
  std::int64_t clock_rate = 1000;        ///< of the core and the device, in thousandths of real time
  std::optional<watchdog::Armed> armed;  ///< survives the daemon, but not a reboot
  Instant expiry;
  std::optional<Instant> expiry_timer;
  bool is_busy = false;                     ///< another program holds the device
  std::optional<Duration> stall_next_feed;  ///< the host pauses between the decision and the feed
  std::array<DiskPath, sbd::max_devices> paths{};
  std::array<sbd::Mailbox, sbd::max_devices> mailboxes{};  ///< this host's slot on each disk
  Instant arbiter_vouched;
  std::optional<watchdog::LastFeed> last_feed;  ///< the file with which the next daemon continues the schedule
  bool was_idle = false;                        ///< the file that tells the next daemon that the node holds nothing
  std::vector<Instant> self_resets;             ///< those that the daemon has recorded
  bool has_unreported_reset = false;            ///< the previous boot ended in one of them

  // What really happened, by which the checks judge a reset.
  bool fence_ordered = false;  ///< since the cluster last settled
  bool can_get_proof = false;
  Instant outage_began, outage_ended;  ///< of the last period without a source of proof

  /// Convert between real time and the host's clock.
  [[nodiscard]] Instant local(Instant time) const { return Instant(time.time_since_epoch() * clock_rate / 1000); }
  [[nodiscard]] Duration real(Duration time) const { return time * 1000 / clock_rate + std::chrono::microseconds(1); }
};

}  // namespace relevo::sim
