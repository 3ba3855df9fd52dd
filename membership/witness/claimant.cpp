// The rules that this file cites are those of docs/internals/witness.md.
#include "membership/witness/claimant.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/message/codes/witness.hpp"

namespace relevo::witness {
namespace {

constexpr Duration head_start = 500ms;     ///< of the node with more active resources
constexpr Duration carrier_delay = 800ms;  ///< longer than the head start
constexpr Duration shortest_doubt = 1s;
constexpr Duration repair_interval = 10s;
constexpr Duration late_claim_wait = 3 * repair_interval;
constexpr Duration watch_interval = 2s;
constexpr Duration urgent_retry = 100ms;
constexpr Duration repeat_interval = 400ms;  ///< for a request that may have been lost
constexpr Duration force_time = 10s;

bool is_eligible(const Saved& saved) { return !saved.chain.empty() && !saved.is_stale && !saved.is_suspended; }

}  // namespace

Claimant::Claimant(bool is_settled, Instant now) : is_settled_(is_settled) {
  // The previous process may have been in a ring with the peer until now.
  if (!is_settled) peer_doubts_ = now;
}

void Claimant::on_situation(const Situation& next, std::uint64_t cycle, Local& local, Instant now) {
  const auto& before = local.situation;
  if (local.peer) last_peer_ = *local.peer;
  if (before.has_joint_quorum && !next.has_joint_quorum) {
    // The peer may have been counting during a pause. After a long one, the claim is a late one.
    const auto since = now < paused_until_ ? paused_from_ : now;
    lost_peer_ = now;
    doubt_ends_ = since + local.deadline();
    prompt_until_ = now < doubt_ends_ + repair_interval ? now + local.deadline() : now;
  }
  if (next.ring == before.ring) return;
  // The peer may have had quorum in that ring even if this node has not. It is not in doubt if it is shutting down, or
  // if it has seen the current hold, which began before the current cycle.
  if (before.has_peer) {
    const auto& peer = local.peer;
    const bool yields = peer && ((peer->is_leaving && peer->active_resources == 0) ||
                                 (local.holds && peer->is_stale && peer->progress.cycle == cycle));
    peer_doubts_ = yields ? std::nullopt : std::optional(now);
  }
  if (!before.has_peer && !next.has_peer) return;
  // Rule 4. An open record can follow a claim from before the meeting, so that claim must never count as won.
  cancel(now);
  nonce_.reset();
  reading_since_.reset();
  forced_until_ = {};
  finding_ = Claim::Outcome::possible;
  is_settled_ = false;
}

void Claimant::on_pause(Duration length, const Local& local, Instant now) {
  if (length < shortest_doubt + local.settings.detection_skew) return;
  if (length > repair_interval + local.settings.detection_skew) reading_since_.reset();
  if (now - length >= paused_until_) paused_from_ = now - length;
  paused_until_ = now + 2s + local.settings.detection_skew;
}

void Claimant::force(Instant now) { forced_until_ = now + force_time; }

void Claimant::cancel(Instant now) {
  call_.cancel();
  claim_.reset();
  unblock_.reset();
  repair_.reset();
  mode_.reset();
  next_pass_ = now;
}

/// A claim would keep the peer from starting alone, so a node that is shutting down makes none. The exception is a
/// node whose watchdog could otherwise reset it during its stops.
bool Claimant::wants_vote_alone(const Local& local) const {
  const auto& manager = local.manager;
  // After a late detection, there is no time to let a running peer claim first.
  const bool can_yield = last_peer_.is_leaving || !local.situation.detects_late;
  return !manager.is_leaving || (manager.has_fencing && manager.active_resources > 0 && can_yield);
}

bool Claimant::is_in_doubt(const Local& local, Instant now) const {
  const bool may_win = finding_ == Claim::Outcome::possible || local.situation.has_joint_quorum;
  return is_eligible(local.saved) && wants_vote_alone(local) && may_win &&
         (local.situation.has_joint_quorum || now < doubt_ends_);
}

Instant Claimant::claims_at(const Local& local) const {
  const auto lost = lost_peer_.value_or(Instant{});
  if (last_peer_.is_leaving || last_peer_.is_stale) return lost;
  if (local.manager.is_leaving) return lost + std::min(2 * head_start, local.deadline() * 3 / 4);
  const auto& settings = local.settings;
  const bool goes_first =
      std::tie(local.manager.active_resources, settings.peer) > std::tie(last_peer_.active_resources, settings.self);
  // The watchdog has had no vouch during the detection, and little time is left.
  if (local.situation.detects_late) return lost;
  // A direct cable also loses its carrier when the peer fails, so half of the deadline must remain.
  const bool yields_to_carrier = local.situation.lacks_carrier && head_start + carrier_delay <= local.deadline() / 2;
  return lost + (goes_first ? 0s : head_start) + (yields_to_carrier ? carrier_delay : 0s);
}

/// The peer may not reach the store, and then keeps its resources until its deadline. With fencing, that deadline lies
/// within the grace period, which the DC waits for anyway.
Instant Claimant::settles_at(const Local& local) const {
  if (!peer_doubts_ || (local.manager.has_fencing && local.settings.grace >= shortest_doubt)) return {};
  return *peer_doubts_ + shortest_doubt + local.settings.detection_skew;
}

std::optional<Claim::Mode> Claimant::wanted_mode(const Local& local, Instant now) const {
  const auto& situation = local.situation;
  // A node that runs on lowered expected votes must keep its peer from starting too, as soon as the store answers.
  if (!situation.has_peer && (now < forced_until_ || unblock_ || situation.has_forced_quorum))
    return Claim::Mode::forced;
  if (local.saved.chain.empty()) return std::nullopt;
  // Without a resource manager, the vote would only keep the peer from running the resources.
  const bool may_claim = is_eligible(local.saved) && situation.has_manager;
  if (situation.has_peer) {
    // The peer's statement shows any claim of its own, even one that the store has lost. No wait is needed.
    const bool is_needed = may_claim && local.manager.needs_vote && local.peer && !local.peer->holds &&
                           !local.saved.chain.back().is_claim_against(local.settings.self);
    return is_needed ? std::optional(Claim::Mode::late) : std::nullopt;
  }
  if (!may_claim || !wants_vote_alone(local) || situation.waits_for_all) return Claim::Mode::watch;
  if (now < prompt_until_)
    return now >= claims_at(local) && finding_ != Claim::Outcome::damaged ? Claim::Mode::prompt : Claim::Mode::watch;
  const bool has_waited = reading_since_ && now >= *reading_since_ + late_claim_wait;
  return has_waited && local.settings.late_claim ? Claim::Mode::late : Claim::Mode::watch;
}

void Claimant::advance(Local& local, Instant now) {
  if (!local.situation.has_peer && now >= prompt_until_) local.knows_unblocks = false;
  if (!local.holds && repair_) cancel(now);
  if (!local.holds) run_claim(local, now);
  if (local.holds) run_repair(local, now);
  is_settled_ = local.holds && !local.situation.has_peer && (is_settled_ || now >= settles_at(local));
}

void Claimant::run_claim(Local& local, Instant now) {
  // This comes first, so that an answer after the deadline wins nothing (rule 6).
  const auto follow_mode = [&] {
    const auto mode = wanted_mode(local, now);
    if (mode == mode_) return;
    cancel(now);
    mode_ = mode;
    // Without a claim, the cycle continues, and can open a record after one that has this nonce.
    if (!mode) nonce_.reset();
  };
  follow_mode();
  if (mode_ == Claim::Mode::forced) return run_unblock(local, now);
  if (const auto answer = call_.take_answer(now)) {
    if (const auto outcome = claim_->on_answer(*answer)) on_outcome(*outcome, local, now);
    if (local.holds) return;
    follow_mode();
  }
  if (!claim_ && mode_ && now >= next_pass_) {
    if (!nonce_) nonce_ = local.rng.next();
    claim_.emplace(*mode_, local.settings.self, local.saved.chain.back(), *nonce_,
                   local.knows_unblocks ? std::nullopt : std::optional(next_unblock(local.saved)));
  }
  if (claim_ && !call_.is_open()) call_.send(claim_->request(), local, now);
  if (mode_ == Claim::Mode::prompt && local.settings.repeats_requests) call_.repeat(repeat_interval, local, now);
}

void Claimant::run_unblock(Local& local, Instant now) {
  const auto answer = call_.take_answer(now);
  if (const auto outcome = answer ? unblock_->on_answer(*answer) : std::nullopt) {
    if (outcome == Unblock::Outcome::won) return win(local, now);
    local.health.record(answer->error.empty() ? msg::witness::inconsistent() : answer->error, now);
    unblock_.reset();
    next_pass_ = now + watch_interval;
  }
  if (!nonce_) nonce_ = local.rng.next();
  if (!unblock_ && now >= next_pass_) unblock_.emplace(local.settings.self, local.saved, *nonce_);
  if (unblock_) local.attempted_unblock = std::max(local.attempted_unblock, unblock_->number());
  if (unblock_ && !call_.is_open()) call_.send(unblock_->request(), local, now);
}

void Claimant::on_outcome(Claim::Outcome outcome, Local& local, Instant now) {
  const bool has_failed = outcome == Claim::Outcome::failed || outcome == Claim::Outcome::not_created;
  const auto damage = outcome == Claim::Outcome::damaged ? msg::witness::log_damaged() : UserMessage();
  local.health.record(has_failed ? claim_->error() : damage, now);
  if (outcome == Claim::Outcome::won) return win(local, now);
  claim_.reset();
  if (!has_failed) finding_ = outcome;
  // Rule 3. This is stored, because a rollback can remove the peer's claim.
  if (outcome == Claim::Outcome::stale && !std::exchange(local.saved.is_stale, true))
    local.out.notes.push_back({Level::warning, msg::witness::peer_has_claimed(local.settings.peer_name)});
  const bool has_read = outcome == Claim::Outcome::possible || outcome == Claim::Outcome::not_created;
  reading_since_ = has_read ? std::optional(reading_since_.value_or(now)) : std::nullopt;
  if (now < prompt_until_ && !local.saved.is_stale)
    next_pass_ = now + urgent_retry;
  else
    next_pass_ = now + (local.saved.is_stale && !is_claiming() ? repair_interval : watch_interval);
}

void Claimant::win(Local& local, Instant now) {
  auto& saved = local.saved;
  if (mode_ == Claim::Mode::forced) {
    // The peer has held the vote until an unknown time.
    local.peer_silent_since.reset();
    unblock_->apply(saved);
    local.health.record({}, now);
  } else {
    for (const auto& record : claim_->records()) saved.append(record);
  }
  // The vote does not wait for the disk. A node that has lost this record passes it after its next boot.
  local.holds = true;
  if (!local.peer_silent_since) local.peer_silent_since = now;
  local.out.notes.push_back({Level::notice, msg::witness::won(saved.chain.back().at.number)});
  // The first check follows at once, because a prompt claim may not have read the unblocks.
  cancel(now);
  nonce_.reset();
  reading_since_.reset();
  forced_until_ = {};
  finding_ = Claim::Outcome::possible;
}

void Claimant::run_repair(Local& local, Instant now) {
  const auto answer = call_.take_answer(now);
  if (const auto outcome = answer ? repair_->on_answer(*answer) : std::nullopt) {
    const auto problem = outcome == Repair::Outcome::damaged ? msg::witness::log_damaged() : answer->error;
    // With the peer in the ring, the cycle tests more than this.
    if (!local.situation.has_peer) local.health.record(problem, now);
    cancel(now + (problem.empty() ? repair_interval : watch_interval));
    if (outcome == Repair::Outcome::repaired) local.out.notes.push_back({Level::warning, msg::witness::repaired()});
    if (outcome == Repair::Outcome::lost) {
      local.out.notes.push_back({Level::error, msg::witness::vote_lost(local.settings.peer_name)});
      local.holds = false;
      local.saved.is_stale = true;
      return run_claim(local, now);
    }
  }
  if (!repair_ && now >= next_pass_) repair_.emplace(local.saved);
  if (repair_ && !call_.is_open()) call_.send(repair_->request(), local, now);
}

std::optional<Instant> Claimant::next_deadline(const Local& local, Instant now) const {
  std::optional<Instant> next;
  const auto add = [&](Instant time) {
    if (time > now) next = std::min(next.value_or(time), time);
  };
  add(call_.is_open() ? call_.expires() : next_pass_);
  if (mode_ == Claim::Mode::prompt) add(call_.last_sent() + repeat_interval);
  if (reading_since_) add(*reading_since_ + late_claim_wait);
  for (const auto time : {doubt_ends_, prompt_until_, claims_at(local), settles_at(local), forced_until_}) add(time);
  return next;
}

}  // namespace relevo::witness
