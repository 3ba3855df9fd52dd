// Ends the log of a witness that was removed or replaced (rule 9).
#pragma once

#include <cstdint>
#include <string>

#include "membership/witness/record.hpp"

namespace relevo::witness {

/// A sequence of requests that appends a claim without an author, which counts as the peer's claim on both nodes.
/// A node that is later reverted to a snapshot still uses this witness, and then cannot win there. It has no timers.
class Closing {
 public:
  enum class Outcome : std::uint8_t {
    unfinished,  ///< the next request can follow at once
    closed,
    failed,  ///< the next request should follow after a wait
  };

  explicit Closing(const Record& stored) : Closing(stored.at.next()) {}
  /// Resumes the closing that had this position().
  explicit Closing(Position position) : record_{position, Record::Kind::claim} {}

  /// Returns the request whose answer on_answer() expects.
  [[nodiscard]] Request request() const;
  [[nodiscard]] Outcome on_answer(const Answer& answer);
  [[nodiscard]] Position position() const { return record_.at; }
  /// Returns the folder of the log below the location.
  [[nodiscard]] std::string folder() const;

 private:
  Record record_;
  bool reads_ = false;
};

}  // namespace relevo::witness
