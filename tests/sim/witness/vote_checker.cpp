// The rules that this file cites are those of docs/internals/witness.md.
#include "tests/sim/witness/vote_checker.hpp"

#include <algorithm>

namespace relevo::sim {
namespace {

bool is_at_or_after(const witness::Record& record, const witness::Record& other) {
  return record.at.log == other.at.log && record.at.number >= other.at.number;
}

}  // namespace

void VoteChecker::on_created(const witness::Record& record, bool has_predecessor) {
  if (record.is_open()) {
    // Neither the first record of a log nor a recreated one shows that the nodes were in sync.
    if (record.at.number == 1 || std::ranges::count(lost_, record) > 0) return;
    wins_.clear();
    informed_.clear();
    overtaking_.clear();
    is_unblock_lost_ = is_unblock_overtaken_ = false;
    unblock_.reset();
    return;
  }
  if (record.kind == witness::Record::Kind::forced) {
    unblock_ = record;
    is_unblock_lost_ = false;
    return;
  }
  if (is_unblock_lost_ && has_predecessor && unblock_->author != record.author) is_unblock_overtaken_ = true;
  const auto is_overtaken = [&](const witness::Record& lost) {
    return lost.is_claim_against(record.author) && is_at_or_after(lost, record);
  };
  // Without the predecessor, rule 4 must refuse the claim.
  if (has_predecessor && std::ranges::any_of(lost_, is_overtaken)) overtaking_.push_back(record);
}

void VoteChecker::on_lost(const witness::Record& record) {
  lost_.push_back(record);
  if (record == unblock_) is_unblock_lost_ = true;
}

void VoteChecker::on_saved(NodeId node, const witness::Saved& saved) {
  if (saved.is_stale && wins_.size() > wins_.count(node)) informed_.insert(node);
}

VoteChecker::Verdict VoteChecker::on_hold(const witness::Hold& hold) {
  const auto& claim = hold.saved.chain.back();
  if (!holders_.insert(claim.author).second) return Verdict::no_win;
  // Rule 8. Only an unblock begins a log with a claim.
  if (claim.at.number == 1) {
    wins_.clear();
    informed_.clear();
  }
  wins_[claim.author] = claim;
  if (wins_.size() > 1 && is_remaining_risk(claim)) return Verdict::remaining_risk;
  return holders_.size() > 1 ? Verdict::two_holders : wins_.size() > 1 ? Verdict::stale_holder : Verdict::correct;
}

/// Either node can be the second to win, because the read-back of the lost claim can take longer than the other claim.
bool VoteChecker::is_remaining_risk(const witness::Record& claim) const {
  if (informed_.contains(claim.author)) return false;
  return is_unblock_overtaken_ || std::ranges::any_of(overtaking_, [this](const witness::Record& record) {
           return std::ranges::all_of(wins_, [&](const auto& win) { return is_at_or_after(win.second, record); });
         });
}

}  // namespace relevo::sim
