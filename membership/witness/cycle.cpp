// The rules that this file cites are those of docs/internals/witness.md.
#include "membership/witness/cycle.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/witness.hpp"
#include "membership/witness/unblocks.hpp"

namespace relevo::witness {
namespace {

/// One day at the default interval. A count needs no clock.
constexpr std::uint64_t kept_records = 288;
/// A node waits this long for its peer, for the CIB or for its disk, and then tests the store again.
constexpr Duration longest_wait = 45s;
/// A store that is not atomic fails only some races. A rollback during a race looks the same, so the suspension ends.
constexpr std::uint64_t races_after_failure = 12;
constexpr Duration suspect_interval = 20s;  ///< while the store is slow, or claims are suspended

/// Returns nothing if the nodes have no record, or if their records cannot be in the same log.
std::optional<Record> newest_of(const std::optional<Record>& a, const std::optional<Record>& b) {
  if (!a || !b) return a ? a : b;
  if (a->at.log != b->at.log || (a->at == b->at && a != b)) return std::nullopt;
  return a->at.number > b->at.number ? a : b;
}

/// Stores a record, once this node has every change that was made up to it.
void adopt(const Record& record, Local& local, Instant now) {
  if (record.is_open()) {
    local.saved.chain.clear();
    if (!local.peer_silent_since) local.peer_silent_since = now;
  } else if (record.is_claim_against(local.settings.self)) {
    local.peer_silent_since.reset();
  }
  std::erase_if(local.saved.chain, [](const Record& old) { return old.kind == Record::Kind::forced; });
  local.saved.append(record);
  local.saved.is_stale = false;
}

bool has_discarded_records(const Saved& saved) { return saved.discarded.number < saved.discarded_end; }

}  // namespace

Cycle::Cycle(Local& local, Instant now) : log_seed_(local.rng.next()), has_written_(local.claim_time != Duration{}) {
  begin(1, local, now);
}

void Cycle::restart(Local& local, Instant now) { begin(own_.cycle + 1, local, now); }

void Cycle::begin(std::uint64_t cycle, Local& local, Instant now) {
  own_ = {cycle,     Phase::begun,     local.saved.stored(), local.saved.oldest,
          log_seed_, local.rng.next(), local.saved.unblocks};
  call_.cancel();
  has_failed_ = is_new_log_ = awaits_sync_ = has_recorded_ = has_claim_time_ = false;
  enter(Phase::begun, local, now);
}

void Cycle::send(Step step, const Request& request, Local& local, Instant now) {
  step_ = step;
  call_.send(request, local, now);
}

void Cycle::enter(Phase phase, const Local& local, Instant now) {
  own_.phase = phase;
  const auto interval = local.settings.check_interval;
  const bool is_suspect = local.saved.is_suspended || local.claim_time > local.deadline() / 2;
  restart_at_ = now + (phase != Phase::done ? longest_wait
                       : is_suspect         ? std::min(interval, suspect_interval)
                                            : interval);
}

void Cycle::fail(const UserMessage& problem, Local& local, Instant now) {
  has_failed_ = true;
  local.health.record(problem, now);
  restart_at_ = now + local.health.retry_delay();
}

void Cycle::advance(Local& local, bool is_claiming, Instant now) {
  if (local.peer && local.peer->progress.cycle > own_.cycle) begin(local.peer->progress.cycle, local, now);
  if (const auto answer = call_.take_answer(now)) on_result(*answer, local, now);
  if (!call_.is_open() && now >= restart_at_) restart(local, now);
  const auto may_continue = [&] { return !has_failed_ && !call_.is_open() && own_.phase != Phase::done; };
  if (!local.peer || local.peer->progress.cycle != own_.cycle) return;
  bool is_blocked = !local.peer->trouble.empty() && local.peer->progress.phase == Phase::begun;
  while (may_continue() && local.peer->progress.phase >= own_.phase) {
    const auto before = own_.phase;
    leave_phase(local, is_claiming, now);
    if (own_.phase == before) break;
  }
  // The rest of the cycle may wait for a long time. The store has passed this node's tests, whatever happens then.
  is_blocked = is_blocked || (!is_open_ && (!local.manager.is_in_sync || !local.peer->is_in_sync));
  if (is_blocked && may_continue() && own_.phase >= Phase::surveyed && !std::exchange(has_recorded_, true))
    local.health.record({}, now);
}

void Cycle::leave_phase(Local& local, bool is_claiming, Instant now) {
  switch (own_.phase) {
    case Phase::begun:
      own_.found_unblocks = has_checked_unblocks_ ? own_.unblocks : 0;
      return read_unblocks(local, now);
    case Phase::surveyed:
      return release(local, is_claiming, now);
    case Phase::released:
      return confirm(local, now);
    case Phase::confirmed:
      local.saved.unblocks = own_.found_unblocks;
      if (own_.stored && own_.stored->at.log == record_.at.log) {
        adopt(record_, local, now);
      } else {
        // Rule 7. With a log each, both nodes would win.
        local.saved.discard_log();
        local.peer_silent_since.reset();
      }
      if (local.durable == local.saved) enter(Phase::stored, local, now);
      return;
    case Phase::stored:
      record_ = {record_.at.next(), Record::Kind::open, {}, own_.nonce + local.peer->progress.nonce};
      write_began_ = now;
      return send(Step::create_open, create_request(record_), local, now);
    case Phase::opened:
      return finish(local, now);
    case Phase::done:
      return;
  }
}

void Cycle::read_unblocks(Local& local, Instant now) {
  send(Step::read_unblock, read_request({local.saved.device_id, own_.found_unblocks + 1}), local, now);
}

void Cycle::survey(Local& local, Instant now) {
  const auto newest = newest_of(own_.stored, local.peer->progress.stored);
  if (!newest) return create_log(local, now);
  record_ = *newest;
  send(Step::read_newest, read_request(record_.at), local, now);
}

/// No node has stored a record of the new log, so its first record allows no claim. It shows that the store works,
/// before the holder gives up anything.
void Cycle::create_log(Local& local, Instant now) {
  if (std::exchange(is_new_log_, true)) {
    log_seed_ = local.rng.next();
    return fail(msg::witness::inconsistent(), local, now);
  }
  is_open_ = false;
  record_ = {{own_.log_seed + local.peer->progress.log_seed, 1}, Record::Kind::open};
  send(Step::create_log, create_request(record_), local, now);
}

void Cycle::on_result(const Answer& answer, Local& local, Instant now) {
  if (step_ == Step::remove) {
    // A claim needs no deletion, and the next cycle tries again.
    if (answer.kind == Answer::Kind::failed)
      return local.out.notes.push_back({Level::warning, msg::witness::cleanup_failed(answer.error)});
    ++(has_discarded_records(local.saved) ? local.saved.discarded.number : local.saved.oldest);
    return remove_next(local, now);
  }
  if (answer.kind == Answer::Kind::failed) return fail(answer.error, local, now);
  if (step_ == Step::read_unblock || step_ == Step::create_unblock) return on_unblock_result(answer, local, now);
  if (own_.phase == Phase::begun) return on_survey_result(step_, answer, local, now);
  if (step_ == Step::read_open) write_began_ += now - call_.last_sent();
  own_.has_created = step_ == Step::create_open && answer.kind == Answer::Kind::done;
  if (own_.has_created || record_in(answer, record_.at) == record_) return enter(Phase::opened, local, now);
  if (step_ == Step::create_open) return send(Step::read_open, read_request(record_.at), local, now);
  // A delayed request has taken the position. The next survey finds its record.
  fail(msg::witness::inconsistent(), local, now);
}

void Cycle::on_unblock_result(const Answer& answer, Local& local, Instant now) {
  const auto known = std::max(own_.unblocks, local.peer->progress.unblocks);
  const Position position{local.saved.device_id, own_.found_unblocks + 1};
  // This is usually the first request, so it includes the time for a new connection.
  read_time_ = now - call_.last_sent();
  if (answer.kind == Answer::Kind::missing) {
    if (position.number > std::max(known, local.attempted_unblock)) return survey(local, now);
    // A rollback has left a gap. A node with a new disk would put its unblock there, and the peer would not see it.
    // The position of an abandoned unblock is filled too, or its record could later stop the peer.
    const auto filler = position.number > known ? abandoned_unblock(position) : Record{position, Record::Kind::open};
    return send(Step::create_unblock, create_request(filler), local, now);
  }
  if (!record_in(answer, position) && position.number > known + most_unreadable)
    return fail(msg::witness::inconsistent(), local, now);
  ++own_.found_unblocks;
  read_unblocks(local, now);
}

void Cycle::on_survey_result(Step step, const Answer& answer, Local& local, Instant now) {
  const auto elapsed = now - call_.last_sent();
  if (step == Step::create_log) return send(Step::read_newest, read_request(record_.at), local, now);
  if (step == Step::test) {
    if (answer.kind != Answer::Kind::exists) {
      local.saved.is_suspended = true;
      return fail(msg::witness::condition_ignored(), local, now);
    }
    refusal_time_ = elapsed;
    // finish() has the better measurement. This one serves while the cycles do not get that far.
    if (!std::exchange(has_written_, false)) record_claim_time(local);
    own_.found = record_;
    is_open_ = is_open_ && record_.is_open();
    return enter(Phase::surveyed, local, now);
  }
  if (step == Step::read_next && answer.kind == Answer::Kind::missing)
    return send(Step::test, create_request(record_), local, now);
  const auto found = record_in(answer, step == Step::read_newest ? record_.at : record_.at.next());
  if (!found || (step == Step::read_newest && found != record_)) return create_log(local, now);
  record_ = *found;
  send(Step::read_next, read_request(record_.at.next()), local, now);
}

void Cycle::release(Local& local, bool is_claiming, Instant now) {
  if (own_.found != local.peer->progress.found || own_.found_unblocks != local.peer->progress.found_unblocks)
    return fail(msg::witness::different_records(), local, now);
  // Rule 1. A holder that gave up the vote earlier would only depend on the store again.
  if (is_claiming || (local.holds && !(local.manager.is_in_sync && local.peer->is_in_sync))) return;
  if (std::exchange(local.holds, false)) local.out.notes.push_back({Level::notice, msg::witness::released()});
  enter(Phase::released, local, now);
}

void Cycle::confirm(Local& local, Instant now) {
  // Only a holder acknowledges a change alone. Without a new record, there has been none since the last confirmation.
  if (own_.stored == record_ && own_.unblocks == own_.found_unblocks && !local.saved.is_stale)
    return enter(Phase::confirmed, local, now);
  // Both nodes have released the vote at an earlier point of the total order. The resource manager therefore gets this
  // request after every change that the holder has acknowledged alone.
  if (!std::exchange(awaits_sync_, true)) sync_request_ = local.rng.next() | 1U;
  if (local.manager.confirmed_sync == sync_request_) enter(Phase::confirmed, local, now);
}

void Cycle::finish(Local& local, Instant now) {
  const auto& peer = local.peer->progress;
  // A store can refuse a write much faster than it performs one. One of the nodes has now performed one.
  write_time_ = now - write_began_;
  has_written_ = true;
  record_claim_time(local);
  // The nodes have just raced, as they would for a claim.
  const bool have_both_won = own_.has_created && peer.has_created;
  auto& races = local.saved.races_to_pass;
  races = have_both_won ? races_after_failure : races - std::min<std::uint64_t>(races, 1);
  local.saved.is_suspended = races != 0;
  if (have_both_won) return fail(msg::witness::condition_ignored(), local, now);
  if (is_new_log_ && own_.stored && own_.unblocks == peer.unblocks)
    local.out.notes.push_back({Level::warning, msg::witness::new_log()});
  if (peer.stored && peer.stored->at.log == record_.at.log)
    local.saved.oldest = std::max(local.saved.oldest, peer.oldest);
  // The peer has kept a log that this node had discarded, and a holder has repaired it.
  if (local.saved.discarded.log == record_.at.log) local.saved.discarded_end = 0;
  adopt(record_, local, now);
  log_seed_ = local.rng.next();
  has_checked_unblocks_ = !is_new_log_;
  is_open_ = local.knows_unblocks = true;
  local.health.record({}, now);
  enter(Phase::done, local, now);
  remove_next(local, now);
}

void Cycle::record_claim_time(Local& local) {
  if (!std::exchange(has_claim_time_, true)) local.previous_claim_time = local.claim_time;
  local.claim_time = read_time_ + std::max(refusal_time_, write_time_);
}

/// Rule 7. In any other order, a node with an old disk could find its stored record with a free position after it.
void Cycle::remove_next(Local& local, Instant now) {
  const auto& saved = local.saved;
  if (has_discarded_records(saved))
    send(Step::remove, remove_request(saved.discarded), local, now);
  else if (saved.oldest + kept_records <= record_.at.number && local.settings.self < local.settings.peer)
    send(Step::remove, remove_request({record_.at.log, saved.oldest}), local, now);
}

}  // namespace relevo::witness
