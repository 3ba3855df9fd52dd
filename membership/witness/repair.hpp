// One check of the holder's records, which recreates those that a rollback of the store has removed (rule 5).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "membership/witness/record.hpp"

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

  /// `chain` ends with the holder's claim.
  explicit Repair(std::vector<Record> chain);

  /// Returns the request whose answer on_answer() expects.
  [[nodiscard]] Request request() const;
  /// Returns nothing if there is another request.
  [[nodiscard]] std::optional<Outcome> on_answer(const Answer& answer);

 private:
  enum class Step : std::uint8_t { read_successor, read, create, read_result };

  std::vector<Record> unchecked_;
  NodeId self_;
  Step step_ = Step::read_successor;
  bool has_repaired_ = false;
};

}  // namespace relevo::witness
