// What quorum and the watchdog need to know about a quorum device, whether it is an arbiter or a witness.
#pragma once

#include <cstdint>
#include <optional>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace relevo::quorum {

/// One node's side of a quorum device. No two partitions have its vote at the same time.
class Device {
 public:
  virtual ~Device() = default;

  /// Returns whether the device answers this node.
  [[nodiscard]] virtual bool is_alive() const = 0;
  /// Returns whether the vote counts for `ring`.
  [[nodiscard]] virtual bool has_vote(const RingId& ring) const = 0;
  /// Returns whether the device has refused the vote for `ring`.
  [[nodiscard]] virtual bool is_refused(const RingId& ring) const = 0;
  /// Returns whether this node may keep its resources until the device decides. If it then gets the vote, no other
  /// partition has had it in between.
  [[nodiscard]] virtual bool keeps_vote() const = 0;
  /// Returns a number that changes when another node has had the vote, or 0 unless keeps_vote() is true.
  [[nodiscard]] virtual std::uint64_t tenure() const = 0;

  /// Returns the time of the last vouch for this node's watchdog. Requires keeps_vote().
  [[nodiscard]] virtual std::optional<Instant> last_vouch() const = 0;
  /// Returns when the vote ends unless it is renewed. Requires keeps_vote().
  [[nodiscard]] virtual Instant vote_expires() const = 0;
  /// Returns a time after which the device has not vouched for `node`. Requires has_vote() for a ring without it.
  [[nodiscard]] virtual Instant silent_since(NodeId node) const = 0;

  /// Returns when the client has to act although nothing has happened.
  [[nodiscard]] virtual std::optional<Instant> next_deadline() const = 0;
};

}  // namespace relevo::quorum
