// The check goes from the claim down to the oldest record. If the peer's stored record came back first, the peer
// could claim after it and pass its read-back.
#include "membership/witness/repair.hpp"

#include <utility>

#include "membership/witness/unblocks.hpp"

namespace relevo::witness {

Repair::Repair(const Saved& saved)
    : chain_(saved.chain), unchecked_(saved.chain), self_(unchecked_.back().author), unblock_(next_unblock(saved)) {}

Request Repair::request() const {
  const auto& record = unchecked_.back();
  if (step_ == Step::create) return create_request(record);
  return read_request(step_ == Step::read_unblock ? unblock_ : record.at);
}

std::optional<Repair::Outcome> Repair::on_answer(const Answer& answer) {
  if (answer.kind == Answer::Kind::failed) return Outcome::failed;
  const auto expected = unchecked_.back();
  if (step_ == Step::read_unblock) {
    const auto forced = record_in(answer, unblock_);
    if (forced && forced->is_claim_against(self_)) return Outcome::lost;
    unblock_ = unblock_.next();
    if (answer.kind == Answer::Kind::missing || (!forced && ++unreadable_ > most_unreadable)) step_ = Step::read;
  } else if (step_ == Step::create) {
    has_repaired_ = true;
    step_ = Step::read_result;
  } else if (step_ == Step::read && answer.kind == Answer::Kind::missing) {
    // The rollback may have come after the reads of the newer records, so the check begins again with the claim.
    const bool begins_again = !std::exchange(has_seen_loss_, true) && unchecked_.size() < chain_.size();
    if (begins_again)
      unchecked_ = chain_;
    else
      step_ = Step::create;
  } else if (const auto found = record_in(answer, expected.at); found != expected) {
    // An unreadable record stops the peer's claim too. The error page of a proxy must not stop the services.
    return found && found->is_claim_against(self_) ? Outcome::lost : Outcome::damaged;
  } else {
    unchecked_.pop_back();
    step_ = Step::read;
  }
  if (!unchecked_.empty()) return std::nullopt;
  return has_repaired_ ? Outcome::repaired : Outcome::intact;
}

}  // namespace relevo::witness
