// Claims the vote in one pass through the log, or checks whether a claim is possible (rules 2 to 4).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "membership/witness/record.hpp"

namespace relevo::witness {

/// A sequence of requests. It has no timers.
class Claim {
 public:
  enum class Mode : std::uint8_t {
    watch,   ///< creates nothing
    prompt,  ///< begins with the creation, because the deadline is near
    late,    ///< reads each position before it creates anything
    forced,  ///< stands for an Unblock, and is not a mode of this class
  };
  enum class Outcome : std::uint8_t {
    won,
    possible,     ///< a watch has found nothing that prevents a claim
    stale,        ///< the peer has claimed or was unblocked, or this node has missed a whole cycle
    not_opened,   ///< the stored record is the peer's claim, and no open record follows it yet
    damaged,      ///< a record is missing, replaced or unreadable
    not_created,  ///< the store can be read, but the creation has failed
    failed,       ///< the store has not answered
  };

  /// Every attempt for the same vote must use the same `nonce`, so that it recognizes a claim whose answer was lost.
  /// `unblock` is where the peer may have been unblocked without this node's knowledge.
  Claim(Mode mode, NodeId self, const Record& stored, std::uint64_t nonce, std::optional<Position> unblock);

  /// Returns the request whose answer on_answer() expects. It may be sent more than once.
  [[nodiscard]] Request request() const;
  /// Returns nothing if there is another request.
  [[nodiscard]] std::optional<Outcome> on_answer(const Answer& answer);
  /// Returns the stored record and those that were passed. After a win, the last one is the claim.
  [[nodiscard]] const std::vector<Record>& records() const { return records_; }
  /// Returns the cause of `not_created` or `failed`.
  [[nodiscard]] const UserMessage& error() const { return error_; }

 private:
  enum class Step : std::uint8_t { read_unblock, read_stored, read_next, create, read_result, read_back };
  [[nodiscard]] Record own_record() const;
  [[nodiscard]] bool may_create() const;
  void begin_log();
  [[nodiscard]] std::optional<Outcome> on_unblock(const Answer& answer);
  void begin_next_position();
  [[nodiscard]] std::optional<Outcome> on_free_position();
  [[nodiscard]] std::optional<Outcome> on_record(const std::optional<Record>& record);
  [[nodiscard]] std::optional<Outcome> on_created();

  Mode mode_;
  NodeId self_;
  std::uint64_t nonce_;
  std::vector<Record> records_;
  Position next_, unblock_;
  Step step_ = Step::read_unblock;
  std::size_t unverified_ = 0;  ///< how many of `records_` have yet to be read back
  bool has_passed_open_ = false;
  UserMessage error_;
};

}  // namespace relevo::witness
