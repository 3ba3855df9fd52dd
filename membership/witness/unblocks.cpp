// The claim comes first. It affects no other node, and reading it back shows that the answers come from the store.
#include "membership/witness/unblocks.hpp"

namespace relevo::witness {

Unblock::Unblock(NodeId self, const Saved& saved, std::uint64_t nonce)
    : claim_{{nonce, 1}, Record::Kind::claim, self, nonce},
      forced_{next_unblock(saved), Record::Kind::forced, self, nonce} {}

Request Unblock::request() const {
  if (step_ == Step::read_claim) return read_request(claim_.at);
  if (step_ == Step::read_forced) return read_request(forced_.at);
  return create_request(step_ == Step::create_claim ? claim_ : forced_);
}

std::optional<Unblock::Outcome> Unblock::on_answer(const Answer& answer) {
  if (answer.kind == Answer::Kind::failed) return Outcome::failed;
  if (step_ == Step::create_claim) {
    step_ = Step::read_claim;
  } else if (step_ == Step::read_claim) {
    if (record_in(answer, claim_.at) != claim_) return Outcome::failed;
    step_ = Step::create_forced;
  } else if (answer.kind == Answer::Kind::exists) {
    step_ = Step::read_forced;
  } else if (step_ == Step::create_forced || record_in(answer, forced_.at) == forced_) {
    return Outcome::won;
  } else if (answer.kind == Answer::Kind::missing) {
    return Outcome::failed;
  } else {
    forced_.at = forced_.at.next();
    step_ = Step::create_forced;
  }
  return std::nullopt;
}

void Unblock::apply(Saved& saved) const {
  saved.discard_log();
  saved.chain = {forced_, claim_};
  saved.unblocks = forced_.at.number;
}

}  // namespace relevo::witness
