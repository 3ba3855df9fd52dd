// The second log of a witness, which has one record for each `relevo quorum unblock` (rule 8).
#pragma once

#include <cstdint>
#include <optional>

#include "membership/witness/saved.hpp"

namespace relevo::witness {

/// Returns the position of the first unblock that this node does not know. The log has the ID of the witness, so a node
/// finds it without any stored record.
[[nodiscard]] inline Position next_unblock(const Saved& saved) { return {saved.device_id, saved.unblocks + 1}; }

/// Returns the record that takes the position of an unblock that was abandoned. It stops no node.
[[nodiscard]] inline Record abandoned_unblock(Position position) { return {position, Record::Kind::open, {}, 1}; }
/// A crash can leave an unreadable file on a share, but a proxy may give the same page for every name.
inline constexpr std::uint64_t most_unreadable = 4;

/// The requests of an unblock: a forced record at the end of that log, and a claim that begins a new log.
class Unblock {
 public:
  enum class Outcome : std::uint8_t { won, failed };

  Unblock(NodeId self, const Saved& saved, std::uint64_t nonce);

  /// Returns the request whose answer on_answer() expects.
  [[nodiscard]] Request request() const;
  /// Returns nothing if there is another request.
  [[nodiscard]] std::optional<Outcome> on_answer(const Answer& answer);
  /// Returns the number that the forced record has, or may yet get.
  [[nodiscard]] std::uint64_t number() const { return forced_.at.number; }
  /// Replaces the log of a node that has won.
  void apply(Saved& saved) const;

 private:
  enum class Step : std::uint8_t { create_claim, read_claim, create_forced, read_forced };

  Record claim_, forced_;
  Step step_ = Step::create_claim;
};

}  // namespace relevo::witness
