// What a node knows about the log, and keeps across restarts.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "membership/witness/record.hpp"

namespace relevo::witness {

/// The durable state of one node.
struct Saved {
  std::uint64_t device_id = 0;  ///< the state is void for any other witness
  /// The records since the last open one that this node has adopted, oldest first. The last is the *stored record*.
  std::vector<Record> chain{};
  bool is_stale = false;            ///< the peer has claimed since the stored record (rule 3)
  bool is_suspended = false;        ///< the store has ignored the condition of a creation
  std::uint64_t oldest = 1;         ///< the lowest number in the log that may not have been deleted
  Position discarded{};             ///< the same for a discarded log
  std::uint64_t discarded_end = 0;  ///< the number after that log's last record
  std::uint64_t unblocks = 0;       ///< the number of the last unblock that this node has made, or synced with (rule 8)
  std::uint64_t races_to_pass = 0;  ///< before a suspension ends
  bool had_forced_quorum = false;   ///< it has changed the CIB on lowered expected votes, and no sync has followed

  [[nodiscard]] std::optional<Record> stored() const;
  /// Makes `record` the stored record.
  void append(const Record& record);
  /// Forgets the log, so that this node cannot claim in it again (rule 7).
  void discard_log();
  bool operator==(const Saved&) const = default;
};

/// The state of a node that holds the vote. It must not outlast a reboot.
struct Hold {
  Saved saved{};
  bool is_settled = false;  ///< the node is alone, and its peer can no longer be in doubt
  bool operator==(const Hold&) const = default;
};

[[nodiscard]] Bytes encode(const Saved& saved);
[[nodiscard]] Bytes encode(const Hold& hold);
/// These accept any bytes, and ignore the fields that a later release appends.
[[nodiscard]] std::optional<Saved> decode_saved(BytesView bytes);
[[nodiscard]] std::optional<Hold> decode_hold(BytesView bytes);

}  // namespace relevo::witness
