// Which partition deserves the vote, from what the connected nodes report. Only a choice: who may still hold the vote,
// and when it may be given, is the court's matter.
#pragma once

#include <map>
#include <optional>

#include "membership/arbiter/messages.hpp"

namespace relevo::arbiter {

/// What a connected node said of itself.
struct Seat {
  Settings settings;
  Report report;
  bool operator==(const Seat&) const = default;
};
using Seats = std::map<NodeId, Seat>;

/// The partition that had the vote last.
struct Granted {
  RingId ring;
  Nodes members;
  bool operator==(const Granted&) const = default;
};

struct Choice {
  bool stable = false;            ///< the reports fit together; else nothing is decided
  MessageCode<0> why{};           ///< when not stable: what does not fit; else what decided
  std::optional<Granted> winner;  ///< of a stable choice: none when no partition deserves it
};

/// Whose word counts: nodes with an older configuration than others know nothing of who was added or removed since. One as
/// new as `known` must be here, or all nodes that the newest here names.
[[nodiscard]] Seats up_to_date(Seats seats, std::uint64_t known);

/// Source: corosync-qdevice(8), "ffsplit", "lms". docs/internals/arbiter.md, "Choosing the partition".
[[nodiscard]] Choice choose(const Seats& seats, const std::optional<Granted>& last);

}  // namespace relevo::arbiter
