// Decides when an armed watchdog is fed, and with which timeout.
#pragma once

#include <chrono>
#include <optional>
#include "common/watchdog/timing.hpp"
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Guarantees that the watchdog expires at most Timing::proof_lifetime after the last proof.
///
/// The process can stall between a decision and the feed. The feed then still happens before the current expiry,
/// because the node is otherwise reset. Each decision therefore assumes that its feed happens at that expiry.
class Feeder {
 public:
  /// The watchdog was last fed at `now`. If it is `inherited` from an earlier process, it was fed at any time before.
  Feeder(const Timing& timing, bool inherited, Instant now);
  /// Continues after the last feed of an earlier process.
  Feeder(const Timing& timing, const LastFeed& last, Instant now);

  /// Returns the timeout of the feed that is due, if any. A node that holds nothing needs no proof.
  [[nodiscard]] std::optional<std::chrono::seconds> decide(Instant proof, bool holds_nothing, Instant now);
  /// Records that the decided feed has happened.
  void on_fed(Instant now);

  /// Returns when the next regular feed is due. A proof from that time or later allows it.
  [[nodiscard]] Instant due() const { return latest_expiry_ - timing_.timeout + timing_.feed_interval; }
  /// Returns whether `proof` allows at least one more feed.
  [[nodiscard]] bool allows_last_feed(Instant proof, Instant now) const;
  /// Returns whether the watchdog expires within the lifetime of `proof`.
  [[nodiscard]] bool is_covered_by(Instant proof) const { return expiry() <= proof + timing_.proof_lifetime; }
  /// Returns whether a decided feed has not ended yet.
  [[nodiscard]] bool is_feeding() const { return expiry_of_feed_.has_value(); }
  /// Returns the latest time at which the watchdog can expire.
  [[nodiscard]] Instant expiry() const { return expiry_of_feed_.value_or(latest_expiry_); }
  void add_deadlines(Deadline& next) const;

  [[nodiscard]] const Timing& timing() const { return timing_; }
  [[nodiscard]] LastFeed last_feed(Instant proof) const { return {earliest_expiry_, latest_expiry_, proof}; }
  [[nodiscard]] Duration longest_gap() const { return longest_gap_; }

 private:
  [[nodiscard]] bool allows(Duration timeout, Instant proof, Instant now) const;
  [[nodiscard]] Instant last_feed_due() const;

  Timing timing_;
  bool inherited_;
  Instant earliest_expiry_, latest_expiry_, fed_;
  std::chrono::seconds decided_{};
  std::optional<Instant> expiry_of_feed_;  ///< the latest expiry that the feed in progress can cause
  Duration longest_gap_{};
};

}  // namespace relevo::watchdog
