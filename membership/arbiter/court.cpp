// The order of a move: losses are told and acknowledged, the new owner is made durable, then it is told.
#include "membership/arbiter/court.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/arbiter.hpp"

namespace relevo::arbiter {

Court::Court(Duration lease, std::optional<Record> record, bool readable, Instant now)
    : lease_(lease), record_(record.value_or(Record{})), readable_(readable) {
  const auto longest = std::max(lease, record_.lease);
  quarantine_ends_ = now + longest + margin_of(longest);
  stored_ = record_.number;
  lease_changed_ = std::exchange(record_.lease, lease) != lease;
}

CourtOutput Court::on_connected(NodeId node, Instant now) {
  // The old connection of a node that comes anew may have died unnoticed. It holds what it held until it says where
  // it is; its pings count from now.
  wait_for_the_unheard(node, {}, now);
  seats_.erase(node);
  told_.erase(node);
  pinged_[node] = now;
  if (const auto hold = holds_.find(node); hold != holds_.end()) hold->second.until.reset();
  return decide(now);
}

CourtOutput Court::on_lost(NodeId node, Instant now) {
  const auto last = pinged_.find(node);
  if (last == pinged_.end()) return {};
  wait_for_the_unheard(node, {}, last->second + margin_of(lease_));  // had it lived on, a ping would have come
  if (const auto hold = holds_.find(node); hold != holds_.end()) hold->second.until = last->second + lease_ + margin_of(lease_);
  pinged_.erase(last);
  seats_.erase(node);
  told_.erase(node);
  return decide(now);
}

CourtOutput Court::on_report(NodeId node, Settings settings, Report report, Instant now) {
  if (pinged_.count(node) == 0) return {};
  // Where a node is on another ring, the vote for the last one is nothing to it any more.
  if (const auto hold = holds_.find(node); hold != holds_.end() && hold->second.ring != report.ring) {
    wait_for_the_unheard(node, report.members, now);
    holds_.erase(hold);
  }
  std::erase_if(holds_, [&](const auto& hold) {
    return hold.second.by_word && hold.second.ring != report.ring && report.members.contains(hold.first);
  });
  if (const auto told = told_.find(node); told != told_.end() && told->second.ring != report.ring) told_.erase(told);
  // What an earlier run of this program has given counts like what this one gave.
  if (report.holds) {
    auto& its = holds_.try_emplace(node, Hold{report.ring}).first->second;
    its.until.reset();
    its.by_word = false;
  }
  seats_[node] = {settings, std::move(report)};
  return decide(now);
}

CourtOutput Court::on_taken(NodeId node, std::uint64_t vote_number, Instant now) {
  const auto told = told_.find(node);
  if (told == told_.end() || told->second.number != vote_number) return {};
  told->second.acknowledged = true;
  if (!told->second.yes) {
    holds_.erase(node);
    if (const auto seat = seats_.find(node); seat != seats_.end()) seat->second.report.holds = false;
  }
  return decide(now);
}

/// One member of a ring is gone, and the ring may have its vote. Members that are not heard may count on that until they notice.
void Court::wait_for_the_unheard(NodeId gone, const Nodes& went_along, Instant since) {
  const auto hold = holds_.find(gone);
  const auto seat = seats_.find(gone);
  if (hold == holds_.end() || seat == seats_.end() || seat->second.report.ring != hold->second.ring) return;
  const auto& left = seat->second.report;
  const auto has_left = [&](NodeId member) {
    return went_along.contains(member) || std::ranges::any_of(seats_, [&](const auto& other) {
             return other.second.report.ring != left.ring && other.second.report.members.contains(member);
           });
  };
  for (const auto member : left.members) {
    if (member == gone || has_left(member)) continue;
    if (!seats_.contains(member)) holds_.try_emplace(member, Hold{left.ring, since, {}, true});
    if (const auto its = holds_.find(member); its != holds_.end() && its->second.ring == left.ring)
      its->second.word_until = std::max(its->second.word_until, since + left.patience);
  }
}

void Court::on_ping(NodeId node, Instant now) {
  if (const auto last = pinged_.find(node); last != pinged_.end()) last->second = std::max(last->second, now);
}

CourtOutput Court::on_stored(std::uint64_t number, Instant now) {
  stored_ = std::max(stored_, number);
  return decide(now);
}

void Court::on_unstorable() {
  if (stored_ < record_.number) record_.granted.reset();
}

CourtOutput Court::on_tick(Instant now) { return decide(now); }

void Court::expire(Instant now) {
  std::erase_if(holds_, [&](const auto& hold) { return hold.second.until && *hold.second.end() <= now; });
  // Also while there is nothing to decide: next_deadline() must not name a moment that is over.
  if (readable_ && now >= quarantine_ends_) quarantined_ = false;
}

/// Until it ends, nodes of which nothing is known may hold a vote that an earlier run of this program gave.
bool Court::is_quarantined(const Seats& counting) {
  if (!quarantined_) return false;
  if (!counting.empty()) {
    const auto& all = counting.begin()->second.report.configured;
    if (std::all_of(all.begin(), all.end(), [this](NodeId node) { return seats_.count(node) != 0; })) quarantined_ = false;
  }
  return quarantined_;
}

bool Court::others_hold(const RingId& ring) const {
  return std::any_of(holds_.begin(), holds_.end(), [&](const auto& hold) { return hold.second.ring != ring; });
}

CourtOutput Court::decide(Instant now) {
  CourtOutput out;
  expire(now);
  const auto counting = up_to_date(seats_, record_.version);
  const auto choice = choose(counting, record_.granted);
  state_ = counting.empty() && !seats_.empty() ? msg::arbiter::only_outdated_nodes : choice.why;
  // While a ring forms nothing is taken from anybody: who lost the old ring has lost its vote by that.
  if (!choice.stable || seats_.empty()) return out;
  if (is_quarantined(counting)) {
    state_ = readable_ ? msg::arbiter::waiting_after_start : msg::arbiter::waiting_for_all_nodes;
    return out;
  }
  for (const auto& [node, seat] : seats_)
    if (!choice.winner || seat.report.ring != choice.winner->ring) tell(node, seat.report.ring, false, out);
  if (!choice.winner) return out;
  if (others_hold(choice.winner->ring)) {
    state_ = msg::arbiter::waiting_for_release;
    return out;
  }
  give(*choice.winner, counting.begin()->second.report.version, out);
  return out;
}

void Court::give(const Granted& winner, std::uint64_t version, CourtOutput& out) {
  const bool moves = record_.granted != winner;
  if (moves)
    out.notes.push_back({Level::notice, msg::arbiter::vote_granted(winner.ring, winner.members.size(), state())});
  if (moves || record_.version != version || lease_changed_ || record_.tenure == 0) {
    lease_changed_ = false;
    // A node that is missing from one grant can get the vote again only in a new tenure.
    if (record_.tenure == 0 || !record_.granted || !std::ranges::includes(record_.granted->members, winner.members))
      record_.tenure = record_.number + 1;
    record_.granted = winner;
    record_.version = version;
    ++record_.number;
    out.store = record_;
  }
  // A restart must know of the vote before anybody acts on it.
  if (stored_ < record_.number) return;
  for (const auto& [node, seat] : seats_)
    if (seat.report.ring == winner.ring) tell(node, winner.ring, true, out);
}

void Court::tell(NodeId node, const RingId& ring, bool yes, CourtOutput& out) {
  auto& told = told_[node];
  if (told.number != 0 && told.ring == ring && told.yes == yes) return;
  told = {ring, yes, ++votes_sent_, false};
  if (yes) holds_[node] = Hold{ring};
  out.sends.push_back({node, Vote{told.number, ring, yes, yes ? record_.tenure : 0}});
}

std::optional<Instant> Court::next_deadline() const {
  std::optional<Instant> first;
  if (quarantined_ && readable_) first = quarantine_ends_;
  for (const auto& [node, hold] : holds_)
    if (hold.until && (!first || *hold.end() < *first)) first = hold.end();
  return first;
}

std::map<NodeId, RingId> Court::holders() const {
  std::map<NodeId, RingId> out;
  for (const auto& [node, hold] : holds_) out[node] = hold.ring;
  return out;
}

}  // namespace relevo::arbiter
