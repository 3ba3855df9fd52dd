// Applies the timers of the links and the ring. They are longer while a program is in a group through libcpg.
//
// The resource manager forgives a node that returns within the grace period, but DLM does not: it has every node fenced
// that was missing from one view. The membership itself must then wait for the grace period.
#include <algorithm>
#include <utility>

#include "common/message/codes/membership.hpp"
#include "membership/stack/impl.hpp"
#include "membership/stack/sync_note.hpp"
#include "membership/stack/translate.hpp"

namespace relevo::stack {
namespace {

/// A silence counts from the last heartbeat, which can precede the failure by one interval. After a loss of the
/// carrier, it lasts until the peer's address has been resolved again. An earlier release leaves that to the kernel.
Duration tolerated_silence(const config::TotemConfig& totem, Duration heartbeat) {
  const auto grace = totem.failure_grace.total;
  return grace + std::max(heartbeat, totem.heartbeat) + std::min<Duration>(grace / 6, 500ms);
}

void extend(links::Options& options, const config::TotemConfig& totem) {
  options.link_timeout = std::max(options.link_timeout, tolerated_silence(totem, {}));
  for (auto& link : options.links)
    if (link.timeout != Duration::zero() || link.heartbeat != Duration::zero())
      link.timeout = std::max({link.timeout, options.link_timeout, tolerated_silence(totem, link.heartbeat)});
  // A paused virtual machine answers no echo request, and an interface can be down for a moment.
  options.ask_hosts = options.trusts_hints = false;
}

void extend(totem::Options& options, const config::TotemConfig& totem) {
  const auto silence = tolerated_silence(totem, {});
  options.token = std::max(options.token, silence + options.hold + options.token_retransmit);
  options.consensus = std::max(options.consensus, options.token);
  options.fail_to_receive = silence;
}

}  // namespace

void Stack::Impl::apply_timers(bool must_gather, Instant now) {
  auto for_links = configured_links;
  auto for_ring = ring_options(configured_totem);
  // A member of an earlier release has the short timers from the start, so this node must not lag behind it.
  for_links.eases_timeouts = all_can_wait;
  if (waits_for_grace) {
    extend(for_links, configured_totem);
    extend(for_ring, configured_totem);
  }
  take(ring.step(totem::Reconfigure{for_ring, must_gather}, now));
  take(links.reconfigure(std::move(for_links), now), now);
}

void Stack::Impl::compare_timers(const groups::Synced& synced) {
  all_can_wait = std::ranges::all_of(synced.notes,
                                     [](const auto& note) { return decode_sync_note(note.second).can_wait_for_grace; });
  all_have_short_jitter = std::ranges::all_of(
      synced.notes, [](const auto& note) { return decode_sync_note(note.second).has_short_jitter; });
}

void Stack::Impl::drive_timers(Instant now) {
  if (sync_held_until && *sync_held_until <= now) sync_held_until.reset();
  const bool is_wanted = groups.members().contains(groups::libcpg_group);
  // Without fencing, an isolated node that waits longer than the others would keep its resources after the takeover.
  const bool was_refused = std::exchange(is_grace_refused, is_wanted && !all_can_wait);
  if (is_grace_refused && !was_refused)
    out.notes.push_back({Level::warning, msg::membership::detection_not_extended()});
  if (phase != Phase::running || waits_for_grace == (is_wanted && all_can_wait)) return;
  waits_for_grace = !waits_for_grace;
  if (waits_for_grace)
    out.notes.push_back(
        {Level::info, msg::membership::detection_extended(to_ms(configured_totem.failure_grace.total))});
  if (!is_wanted) out.notes.push_back({Level::info, msg::membership::detection_restored()});
  apply_timers(false, now);
}

// The first join of the libcpg group is a safe message. If a node has switched to the long timers, every member
// therefore has that message, and delivers it at the latest now. A member that does so only now has used the short
// timers. The node that it has lost may need the long ones to notice, and must stop its resources before the takeover.
void Stack::Impl::hold_sync_after_early_detection() {
  if (waits_for_grace || !has_lost_members || !groups.members().contains(groups::libcpg_group)) return;
  sync_held_until = step_time + tolerated_silence(configured_totem, {});
}

void Stack::Impl::record_takeover_time(const links::TakeoverTime& time) {
  earliest_takeover = std::max(earliest_takeover, all_have_short_jitter ? time.earliest : time.with_earlier_release);
}

// The guard time begins when the sync completes. Without fencing, a node that notices the split later than the guard
// time allows would still have its resources when the others start them.
void Stack::Impl::hold_sync_until_takeover() {
  if (has_lost_members && earliest_takeover > sync_held_until.value_or(step_time)) sync_held_until = earliest_takeover;
}

}  // namespace relevo::stack
