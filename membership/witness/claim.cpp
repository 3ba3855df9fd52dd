// The rules that this file cites are those of docs/internals/witness.md.
#include "membership/witness/claim.hpp"

#include <utility>

#include "common/message/codes/witness.hpp"
#include "membership/witness/unblocks.hpp"

namespace relevo::witness {

Claim::Claim(Mode mode, NodeId self, const Record& stored, std::uint64_t nonce, std::optional<Position> unblock)
    : mode_(mode),
      self_(self),
      nonce_(nonce),
      records_{stored},
      next_(stored.at.next()),
      unblock_(unblock.value_or(Position{})) {
  if (!unblock) begin_log();
}

/// After a rollback, a claim that rule 4 then refuses would still take the place of the holder's claim. A node that has
/// the time therefore reads its stored record first.
void Claim::begin_log() {
  step_ = Step::read_stored;
  if (mode_ == Mode::prompt) begin_next_position();
}

Record Claim::own_record() const { return {next_, Record::Kind::claim, self_, nonce_}; }

/// Rule 3. The peer may claim again after its own claim, without this node's consent.
bool Claim::may_create() const { return !records_.back().is_claim_against(self_); }

void Claim::begin_next_position() { step_ = mode_ == Mode::prompt && may_create() ? Step::create : Step::read_next; }

Request Claim::request() const {
  if (step_ == Step::create) return create_request(own_record());
  if (step_ == Step::read_unblock) return read_request(unblock_);
  if (step_ == Step::read_stored) return read_request(records_.front().at);
  return read_request(step_ == Step::read_back ? records_[unverified_ - 1].at : next_);
}

std::optional<Claim::Outcome> Claim::on_answer(const Answer& answer) {
  if (step_ == Step::create) {
    if (answer.kind == Answer::Kind::done) return on_created();
    // Rule 2. A refusal can also come from a duplicate of this very request.
    error_ = answer.kind == Answer::Kind::failed ? answer.error : msg::witness::inconsistent();
    step_ = Step::read_result;
    return std::nullopt;
  }
  if (answer.kind == Answer::Kind::failed) {
    error_ = answer.error;
    return Outcome::failed;
  }
  if (step_ == Step::read_unblock) return on_unblock(answer);
  if (step_ == Step::read_next || step_ == Step::read_result)
    return answer.kind == Answer::Kind::missing ? on_free_position() : on_record(record_in(answer, next_));
  const auto& expected = step_ == Step::read_stored ? records_.front() : records_[--unverified_];
  if (record_in(answer, expected.at) != expected) return Outcome::damaged;
  if (step_ == Step::read_back) return unverified_ == 0 ? std::optional(Outcome::won) : std::nullopt;
  begin_next_position();
  return std::nullopt;
}

/// Rule 8. An unblock of this node that has failed may have left its record.
std::optional<Claim::Outcome> Claim::on_unblock(const Answer& answer) {
  if (answer.kind == Answer::Kind::missing) {
    begin_log();
    return std::nullopt;
  }
  const auto record = record_in(answer, std::exchange(unblock_, unblock_.next()));
  if (!record) return Outcome::damaged;
  return record->author == self_ || record == abandoned_unblock(record->at) ? std::nullopt
                                                                            : std::optional(Outcome::stale);
}

std::optional<Claim::Outcome> Claim::on_free_position() {
  if (step_ == Step::read_result) return Outcome::not_created;
  if (!may_create()) return Outcome::not_opened;
  if (mode_ == Mode::watch) return Outcome::possible;
  step_ = Step::create;
  return std::nullopt;
}

std::optional<Claim::Outcome> Claim::on_record(const std::optional<Record>& record) {
  if (record == own_record()) return mode_ == Mode::watch ? Outcome::possible : on_created();
  // It may be the peer's claim. It may also be a file that is still being written, so a later pass reads it again.
  if (!record) return Outcome::damaged;
  // Rule 3. An open record follows only a record that both nodes have stored. A second one therefore shows that
  // this node's disk is from a backup.
  if (record->is_claim_against(self_) || (record->is_open() && std::exchange(has_passed_open_, true)))
    return Outcome::stale;
  records_.push_back(*record);
  next_ = next_.next();
  begin_next_position();
  return std::nullopt;
}

std::optional<Claim::Outcome> Claim::on_created() {
  // Rule 4. The position may have been free only because of a cleanup or a rollback. A rollback can also have removed
  // just a record that was passed, and the peer could claim in that gap.
  unverified_ = records_.size();
  records_.push_back(own_record());
  step_ = Step::read_back;
  return std::nullopt;
}

}  // namespace relevo::witness
