// One check of the holder's records, which recreates those that a rollback of the store has removed (rule 5).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "membership/witness/saved.hpp"

namespace relevo::witness {

/// A sequence of requests. It has no timers.
class Repair {
 public:
  enum class Outcome : std::uint8_t {
    intact,
    repaired,
    lost,     ///< the peer has claimed in place of a record, or was unblocked
    damaged,  ///< a record is unreadable or replaced, but not by a claim of the peer
    failed,   ///< the last answer has the cause
  };

  /// The stored record must be the holder's claim.
  explicit Repair(const Saved& saved);

  /// Returns the request whose answer on_answer() expects.
  [[nodiscard]] Request request() const;
  /// Returns nothing if there is another request.
  [[nodiscard]] std::optional<Outcome> on_answer(const Answer& answer);

 private:
  enum class Step : std::uint8_t { read_unblock, read, create, read_result };

  std::vector<Record> chain_, unchecked_;
  NodeId self_;
  Position unblock_;
  std::uint64_t unreadable_ = 0;  ///< in the log of unblocks
  Step step_ = Step::read_unblock;
  bool has_seen_loss_ = false, has_repaired_ = false;
};

}  // namespace relevo::witness
