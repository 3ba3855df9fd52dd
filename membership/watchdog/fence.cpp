// The wait for another node's watchdog; see fence.hpp.
#include "membership/watchdog/fence.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include "common/base/assert.hpp"
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {

namespace {

/// A request fails after twice its wait and this time.
constexpr Duration extra_time = 10s;

}  // namespace

Fence::Fence(const FenceRequest& request, Promise promise, std::string boot_id, Duration delay, Instant now)
    : request_(request),
      promise_(std::move(promise)),
      boot_id_(std::move(boot_id)),
      wait_(std::max(promise_.wait, request.least_wait)),
      begins_(now + delay) {}

void Fence::on_report(NodeId from, const SilenceReport& report, Instant now) {
  if (report.stamp.sent < begins_) return;
  // The local node may have missed a change of the promise, but then one of the required voters has not.
  const auto& known = report.promise;
  if (!known.covers() || known.disks != promise_.disks || known.slot_name != promise_.slot_name) return;
  wait_ = std::max(wait_, known.wait);
  silences_[from] = {report.stamp.sent, now, report.silence, report.rules};
}

void Fence::on_report(const IdleReport& report) {
  if (report.stamp.sent < begins_) return;
  const bool rebooted = !boot_id_.empty() && report.boot_id != boot_id_;
  // With disks, both halves of a split can have quorum. Each could report that it is idle, and then start resources.
  if (rebooted || (request_.action == FenceAction::wait && promise_.disks == 0)) holds_nothing_ = true;
}

std::optional<Status> Fence::advance(const Voters& voters, Voucher& voucher, Disks& disks, Instant now, Output& out,
                                     Deadline& next) {
  const auto ends = begins_ + 2 * wait_after_write(disks) + extra_time;
  next.add(begins_);
  next.add(ends);
  if (now >= begins_ && voters.may_act()) {
    write_once(disks);
    voucher.refuse(request_.target, now);
    add_local_silences(voters, voucher, now);
    if (is_complete(voters, disks)) {
      RELEVO_ASSERT(promise_.covers() && wait_ >= promise_.wait, "rule 3: node {} has no promise", request_.target);
      return Status{};
    }
    if (now >= next_query()) {
      // A reset over the network would arrive before the request for a dump on the disks.
      const auto action = request_.action == FenceAction::crashdump ? FenceAction::wait : request_.action;
      voters.send_to_peers(FenceQuery{voters.stamp(now), request_.target, action, boot_id_}, out);
      queried_ = now;
    }
    next.add(next_query());
  }
  const auto writes = disks.writes(request_.target);
  if (now < ends && writes.failed + disks.required() <= disks.count()) return std::nullopt;
  if (writes_requested_ && !writes.completed)
    return Status(fail(msg::watchdog::write_failed(writes.succeeded, disks.required())));
  return Status(fail(ErrorKind::timeout, msg::watchdog::not_confirmed(request_.target)));
}

void Fence::write_once(Disks& disks) {
  if (promise_.disks == 0 || std::exchange(writes_requested_, true)) return;
  auto message = sbd::MessageType::reset;
  if (request_.action == FenceAction::off) message = sbd::MessageType::off;
  if (request_.action == FenceAction::crashdump) message = sbd::MessageType::crashdump;
  disks.request_writes(
      {.kind = DiskJob::Kind::write, .message = message, .target = request_.target, .target_slot = promise_.slot_name});
}

void Fence::add_local_silences(const Voters& voters, const Voucher& voucher, Instant now) {
  silences_[voters.self()] = {now, now, voucher.silence(request_.target, voters, now), voters.rules()};
  const auto& arbiter = voters.membership().arbiter;
  const auto since = arbiter.silent_since.find(request_.target);
  if (since != arbiter.silent_since.end() && now < arbiter.vote_expires)
    silences_[arbiter_voter] = {now, now, now - since->second, voters.rules()};
}

bool Fence::is_complete(const Voters& voters, const Disks& disks) const {
  if (promise_.disks != 0 && !disks.writes(request_.target).completed) return false;
  return holds_nothing_ || std::ranges::any_of(silences_, [&](const auto& entry) {
           return was_cut_off_until(entry.second.asked, voters, disks);
         });
}

bool Fence::was_cut_off_until(Instant end, const Voters& voters, const Disks& disks) const {
  const auto written = disks.writes(request_.target).completed;
  if (written && end - *written < wait_after_write(disks)) return false;
  std::set<NodeId> silent;
  for (const auto& [voter, silence] : silences_) {
    const auto before_end = silence.length - with_clock_drift(silence.received - end);
    if (silence.asked >= end && before_end >= wait_ && silence.rules == voters.rules()) silent.insert(voter);
  }
  // Rule 3: the target had no proof in this period, because every quorum includes a silent voter.
  return silent.contains(voters.self()) && voters.blocks_quorum(silent);
}

Duration Fence::wait_after_write(const Disks& disks) const {
  const auto timeouts = disks.timeouts();
  return timeouts ? std::max<Duration>(wait_, timeouts->msgwait) : wait_;
}

/// Adds a query at the moment when a silence becomes long enough, so that the takeover does not wait for a retry.
Instant Fence::next_query() const {
  constexpr Duration spacing = 5ms;
  auto time = queried_ + retry_interval;
  for (const auto& [voter, silence] : silences_) {
    const auto long_enough = silence.received + (wait_ - silence.length) + spacing;
    if (long_enough > queried_) time = std::min(time, long_enough);
  }
  return std::max(time, queried_ + spacing);
}

}  // namespace relevo::watchdog
