// The one message that the two nodes exchange about the witness. Each node sends its whole state after each change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "membership/witness/record.hpp"

namespace relevo::witness {

/// How far a node is in a cycle. It enters a phase only after both nodes have reached the one before.
enum class Phase : std::uint8_t {
  begun,
  surveyed,   ///< it has found the end of the log, and the store has refused a second creation
  released,   ///< it neither holds nor claims the vote
  confirmed,  ///< its disk has every change of the CIB
  stored,     ///< it has durably stored the end of the log, or discarded another log
  opened,     ///< it has seen the new open record
  done,       ///< it has adopted that record
};

/// A node's part in one cycle. A field does not change after its phase.
struct Progress {
  std::uint64_t cycle = 0;  ///< counts the cycles of this ring. Either node can begin the next one
  Phase phase = Phase::begun;
  std::optional<Record> stored{};    ///< when the cycle began
  std::uint64_t oldest = 1;          ///< Saved::oldest
  std::uint64_t log_seed = 0;        ///< its half of the ID of a new log
  std::uint64_t nonce = 0;           ///< its half of the nonce of the open record
  std::uint64_t unblocks = 0;        ///< Saved::unblocks
  std::uint64_t found_unblocks = 0;  ///< the end of that log
  std::optional<Record> found{};     ///< the end of the log
  bool has_created = false;          ///< the store has accepted the open record from this node
  bool operator==(const Progress&) const = default;
};

/// The state of a node.
struct Statement {
  Progress progress{};
  bool holds = false;
  bool is_stale = false;
  bool is_ready = false;  ///< it could claim, and its last cycle has succeeded
  bool is_leaving = false;
  bool is_in_sync = false;
  std::uint32_t active_resources = 0;  ///< unless the node is leaving: one more than that, or 0 in standby
  std::string trouble{};               ///< in English
  bool operator==(const Statement&) const = default;
};

[[nodiscard]] Bytes encode(const Statement& statement);
/// Accepts any bytes, and ignores the fields that a later release appends.
[[nodiscard]] std::optional<Statement> decode_statement(BytesView bytes);

}  // namespace relevo::witness
