// Connects the cycle and the claimant to the ring and to the disk, and derives the vote from them.
#include "membership/witness/client.hpp"

#include <algorithm>
#include <utility>

#include "common/base/assert.hpp"
#include "common/message/codes/witness.hpp"

namespace relevo::witness {
namespace {

bool has_saved_state(const ClientOptions& options) {
  return options.saved && options.saved->device_id == options.device_id;
}

/// A node whose state directory was replaced has lost its CIB too, so its hold is void.
bool has_hold(const ClientOptions& options) {
  return has_saved_state(options) && options.hold && options.hold->saved.device_id == options.device_id &&
         !options.hold->saved.is_stale && options.hold->saved.chain.back().author == options.settings.self;
}

}  // namespace

Client::Client(const ClientOptions& options, Instant now)
    : local_{options.settings, Rng(options.seed), Saved{options.device_id}},
      claimant_(has_hold(options) && options.hold->is_settled, now),
      hold_(options.hold),
      now_(now) {
  if (has_saved_state(options)) local_.saved = *options.saved;
  if (!has_hold(options)) return;
  local_.saved = options.hold->saved;
  local_.holds = true;
  local_.peer_silent_since = now;
}

void Client::configure(const Settings& settings, Instant now) {
  const bool has_new_interval = settings.check_interval != local_.settings.check_interval;
  local_.settings = settings;
  if (has_new_interval) check(now);
}

void Client::on_answer(const Answer& answer) {
  claimant_.on_answer(answer);
  if (cycle_) cycle_->on_answer(answer);
}

void Client::on_statement(const RingId& ring, BytesView bytes) {
  const auto statement = decode_statement(bytes);
  if (!statement) return;
  received_ = statement;
  received_in_ = ring;
}

void Client::on_saved(const UserMessage& error, Instant now) {
  if (error.empty()) local_.durable = saving_;
  saving_.reset();
  disk_error_ = error;
  save_again_at_ = error.empty() ? now : now + 1s;
}

void Client::check(Instant now) {
  claimant_.check_now(now);
  if (cycle_) cycle_->restart(local_, now);
}

Status Client::unblock(Instant now) {
  if (local_.situation.has_peer || local_.holds) return fail(ErrorKind::invalid, msg::witness::not_blocked());
  claimant_.force(now);
  return {};
}

std::optional<Closing> Client::closing() const {
  const auto stored = local_.saved.stored();
  return stored ? std::optional(Closing(*stored)) : std::nullopt;
}

Output Client::step(const Situation& situation, Instant now) {
  now_ = now;
  local_.manager = report_;
  if (!situation.has_manager) local_.manager.is_in_sync = local_.manager.needs_vote = false;
  // The last statement of a ring can arrive together with the next ring, and the first one with its own.
  follow_peer();
  follow_ring(situation);
  follow_peer();
  run();
  // The changes of such a node must win the next sync, even if the store has never taken its unblock.
  // Without changes it must not win, because its peer may later have claimed the vote and made some.
  auto& was_forced = local_.saved.had_forced_quorum;
  const bool has_forced_changes = situation.has_forced_quorum && local_.manager.has_changed_alone;
  was_forced = (was_forced || has_forced_changes) && !local_.holds && !are_in_sync();
  RELEVO_ASSERT(!local_.holds || (!local_.saved.is_stale && local_.saved.chain.back().author == local_.settings.self),
                "witness rule 3: a stale node holds the vote");
  RELEVO_ASSERT(!cycle_ || cycle_->progress().phase < Phase::released || !(local_.holds || claimant_.is_claiming()),
                "witness rule 1: a node keeps a vote that it has released");
  save();
  tell_peer();
  if (const auto current = trouble(); std::exchange(logged_trouble_, current) != current)
    local_.out.notes.push_back(current.empty() ? Note{Level::notice, msg::witness::recovered()}
                                               : Note{Level::warning, msg::witness::has_trouble(current)});
  return std::exchange(local_.out, {});
}

void Client::follow_ring(const Situation& situation) {
  claimant_.on_situation(situation, cycle_ ? cycle_->progress().cycle : 0, local_, now_);
  if (situation.ring != local_.situation.ring) {
    cycle_.reset();
    local_.peer.reset();
    sent_.reset();
  }
  local_.situation = situation;
  if (!cycle_ && situation.has_peer && situation.is_synced) cycle_.emplace(local_, now_);
}

void Client::follow_peer() {
  if (!received_ || received_in_ != local_.situation.ring) return;
  // The peer may have adopted this configuration after the first statement, and then has not received it.
  if (!local_.peer) sent_.reset();
  local_.peer = std::exchange(received_, std::nullopt);
  const auto own = local_.saved.stored(), other = local_.peer->progress.stored;
  const bool has_later_claim = own && other && other->at.log == own->at.log && other->at.number > own->at.number &&
                               other->is_claim_against(local_.settings.self);
  // Rule 8: an unblock voids every earlier claim. If two holders meet without one, the store has lost a claim.
  const auto unblocks = local_.peer->progress.unblocks;
  if (unblocks < local_.saved.unblocks) return;
  if (unblocks == local_.saved.unblocks && !has_later_claim && !local_.peer->holds) return;
  if (std::exchange(local_.holds, false))
    local_.out.notes.push_back({Level::error, msg::witness::vote_lost(local_.settings.peer_name)});
  local_.saved.is_stale = true;
  local_.peer_silent_since.reset();
}

void Client::run() {
  const bool held = local_.holds, was_claiming = claimant_.is_claiming();
  claimant_.advance(local_, now_);
  if (local_.holds && !held) vouched_ = now_;
  if (!cycle_) return;
  // A claim voids the release and the survey. After a wait for the CIB, the survey may be too old to rely on.
  const bool has_synced = !std::exchange(were_in_sync_, are_in_sync()) && are_in_sync();
  const bool waits_to_release = local_.holds && cycle_->progress().phase == Phase::surveyed;
  if (claimant_.is_claiming() != was_claiming || (has_synced && waits_to_release)) cycle_->restart(local_, now_);
  cycle_->advance(local_, claimant_.is_claiming(), now_);
}

void Client::save() {
  const auto hold = local_.holds ? std::optional(Hold{local_.saved, claimant_.is_settled()}) : std::nullopt;
  if (hold != hold_) local_.out.hold.emplace(hold_ = hold);
  if (saving_ || local_.durable == local_.saved || now_ < save_again_at_) return;
  local_.durable.reset();
  local_.out.save = saving_ = local_.saved;
}

void Client::tell_peer() {
  if (!cycle_ || !local_.situation.is_synced) return;
  const auto& manager = local_.manager;
  const Statement statement{.progress = cycle_->progress(),
                            .holds = local_.holds,
                            .is_stale = local_.saved.is_stale,
                            .is_ready = is_ready(),
                            .is_leaving = manager.is_leaving,
                            .is_in_sync = manager.is_in_sync,
                            .active_resources = manager.active_resources,
                            .trouble = trouble().text()};
  if (std::exchange(sent_, statement) != statement) local_.out.statement = encode(statement);
}

bool Client::are_in_sync() const { return local_.manager.is_in_sync && local_.peer && local_.peer->is_in_sync; }

bool Client::is_ready() const {
  const auto& saved = local_.saved;
  return cycle_ && cycle_->is_open() && local_.health.is_good() && !local_.holds && !claimant_.is_claiming() &&
         !saved.is_stale && !saved.is_suspended;
}

bool Client::has_vote(const RingId& ring) const {
  if (ring != local_.situation.ring) return false;
  return local_.situation.has_peer ? is_ready() && local_.peer && local_.peer->is_ready : claimant_.is_settled();
}

bool Client::is_stale() const {
  return local_.saved.is_stale || (!local_.situation.has_peer && claimant_.finding() == Claim::Outcome::not_opened);
}

bool Client::is_refused(const RingId&) const {
  return !local_.holds && (is_stale() || local_.saved.is_suspended || local_.saved.chain.empty());
}

/// Doubt does not count as a vouch, because the peer may have won already.
std::optional<Instant> Client::last_vouch() const { return local_.holds ? std::optional(vouched_) : std::nullopt; }

std::optional<Instant> Client::next_deadline() const {
  auto next = claimant_.next_deadline(local_, now_);
  const auto add = [&next](Instant time) { next = std::min(next.value_or(time), time); };
  if (cycle_) add(cycle_->next_deadline());
  if (save_again_at_ > now_) add(save_again_at_);
  return next;
}

UserMessage Client::trouble() const {
  if (local_.saved.is_suspended) return msg::witness::condition_ignored();
  if (!local_.health.problem().empty()) return local_.health.problem();
  if (!disk_error_.empty()) return msg::witness::state_not_saved(disk_error_);
  // A single slow cycle is normal, for example the first one, which starts relevo-witness.
  if (std::min(local_.claim_time, local_.previous_claim_time) > local_.deadline() / 2)
    return msg::witness::slow(to_ms(local_.deadline()));
  return {};
}

WitnessView Client::view() const {
  WitnessView view{.sync_request = cycle_ ? cycle_->sync_request() : 0, .trouble = trouble()};
  if (local_.peer && local_.peer->holds) view.holder = local_.settings.peer;
  if (local_.holds) view.holder = local_.settings.self;
  const auto& chain = local_.saved.chain;
  view.was_unblocked = local_.saved.had_forced_quorum ||
                       (!local_.saved.is_stale && !chain.empty() && chain.front().kind == Record::Kind::forced);
  return view;
}

UserMessage Client::obstacle() const {
  const auto& peer = local_.settings.peer_name;
  if (local_.situation.has_peer && view().holder != NodeId{})
    return msg::witness::held_by(local_.holds ? local_.settings.name : peer);
  if (keeps_vote()) return msg::witness::undecided();
  if (local_.saved.chain.empty()) return msg::witness::no_record(peer);
  if (is_stale()) return msg::witness::peer_has_claimed(peer);
  if (local_.saved.is_suspended) return msg::witness::cannot_claim(msg::witness::condition_ignored(), peer);
  if (claimant_.finding() == Claim::Outcome::damaged)
    return msg::witness::cannot_claim(msg::witness::log_damaged(), peer);
  if (!local_.health.problem().empty()) return msg::witness::unavailable(local_.health.problem(), peer);
  if (!local_.settings.late_claim) return msg::witness::cannot_claim(msg::witness::late_claim_off(), peer);
  return local_.manager.is_leaving ? UserMessage() : msg::witness::late_claim_pending();
}

std::string_view Client::state() const {
  if (local_.holds) return "holding";
  if (local_.saved.is_suspended) return "suspended";
  if (is_stale()) return "stale";
  if (!cycle_ && claimant_.finding() == Claim::Outcome::damaged) return "damaged";
  if (!local_.health.problem().empty()) return "unavailable";
  if (claimant_.is_claiming()) return "claiming";
  if (local_.situation.has_peer) return has_vote(local_.situation.ring) ? "ready" : "opening";
  if (keeps_vote()) return "claiming";
  return local_.saved.chain.empty() ? "no_record" : "waiting";
}

Summary Client::summary(Instant now) const {
  const auto& health = local_.health;
  return {.state = state(),
          .record = local_.saved.stored().value_or(Record{}).at.number,
          .peer_trouble = local_.peer ? local_.peer->trouble : std::string(),
          .checks = health.checks(),
          .since_check = health.checks() != 0 ? std::optional(now - health.checked()) : std::nullopt,
          .claim_time = local_.claim_time,
          .deadline = local_.deadline(),
          .can_unblock = !local_.situation.has_peer && !local_.holds,
          .awaits_sync = (view().was_unblocked || local_.situation.has_peer) && !are_in_sync()};
}

}  // namespace relevo::witness
