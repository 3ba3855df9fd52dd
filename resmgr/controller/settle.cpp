// What follows at the end of every step, in a fixed order, from the state that the input left behind.
#include <algorithm>

#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {
namespace {
/// Leases are renewed only after the join, and an address may have just 1 s of its lease left.
constexpr auto join_anyway_after = std::chrono::milliseconds(250);
}  // namespace

void Controller::Impl::notice_pause(Turn& turn) {
  if (started && connected && turn.now - last_step > longest_rest() + settings.pause_limit) {
    grace.on_pause(last_step + longest_rest(), turn.now);  // before `paused` shortens the rest
    paused = true;
    leader.on_pause(replica, last_step, turn.now);
    fencing.on_pause(turn.now - last_step, turn.now);
    turn.out.ping = true;
    turn.say(Level::warning, msg::event::process_paused(to_ms(turn.now - last_step)));
  }
  last_step = turn.now;
}

void Controller::Impl::settle(Turn& turn) {
  update_safe_mode(turn);
  grace.observe(replica, connected, synced, turn.now);
  turn.out.lease_extension = grace.lease_extension();
  update_local_state(turn);
  join_when_ready(turn);
  watch_round(turn);
  clean_up_link_failures(turn);
  report_repeating_plan(turn);
  serve_own_attributes(turn);
  send_commands(turn);
  lead(turn);
  advance_fencing(turn);
  // A node that runs resources without quorum must keep them through the sync that follows when quorum comes.
  if (synced && (replica.may_act() || (replica.runs_exempt_resources() && !waits_for_others(turn.now))))
    has_acted = true;
  stop_if_cut_off(turn);
  advance_shutdown(turn);
  answer_waiting(turn);
  check_alerts(turn);
  turn.out.persist = disks.take_write(turn.now);
  turn.out.change_number = disks.change_number();
  save_restart_state(turn);
  push_changes(turn);
  // A restarted process may renew as soon as it takes part in a sync: no member acts until that sync has ended, and a
  // silent member can prolong it beyond the end of a lease.
  const bool is_rejoining = !has_acted && round.is_active() && !round.is_mute(me()) && replica.quorum().quorate;
  const bool may_run = connected && (was_synced || is_rejoining) && !paused && !left && !is_cut_off(turn.now);
  turn.out.may_renew_leases =
      may_run && (replica.quorum().quorate || replica.quorum().in_doubt || !replica.stops_without_quorum());
}

void Controller::Impl::join_when_ready(Turn& turn) {
  if (!connected || joined || left || turn.now < join_again) return;
  // Quick probes end before the join, so the DC plans with their results. Slow ones must not delay it.
  const bool ready = local.is_quiet() || turn.now >= started_at + join_anyway_after;
  if (!ready) return;
  joined = true;
  turn.out.join = true;
}

void Controller::Impl::lead(Turn& turn) {
  if (!leads() || in_safe_mode() || waits_for_others(turn.now)) return;
  auto duties = leader.perform(replica, turn.now, turn.wall);
  for (const auto& message : duties.messages) send(message, turn);
  record_events({}, false, turn);
  turn.out.notes.insert(turn.out.notes.end(), duties.notes.begin(), duties.notes.end());
  record_events({}, true, turn);
}

std::optional<Instant> Controller::Impl::waits_for_others(Instant now) const {
  if (replica.quorum().quorate) return std::nullopt;
  const bool runs_exempt = replica.runs_exempt_resources();
  // The plan would stop the resources that need quorum, and those are kept for the grace period.
  if (runs_exempt && grace.is_running(now)) return grace.end();
  if (has_acted || !(runs_exempt || replica.ignores_quorum())) return std::nullopt;
  // Nodes that boot together should not each start the same address. No node is fenced, so a short wait is enough.
  const auto deadtime = replica.option("dc-deadtime");
  const auto ends = started_at + (runs_exempt ? std::min<Duration>(deadtime, std::chrono::seconds(4)) : deadtime);
  return now < ends ? std::optional(ends) : std::nullopt;
}

Duration Controller::Impl::longest_rest() const {
  const bool is_changing = round.is_active() || unheard_since || left_out_since || shutdown_since || stopping_since;
  const bool is_calm = joined && synced && replica.quorum().quorate && !paused && !is_changing;
  return is_calm ? settings.calm_heartbeat : settings.heartbeat;
}

std::optional<Instant> Controller::Impl::next_deadline() const {
  if (!started) return std::nullopt;
  auto next = last_step + longest_rest();
  const auto earlier = [&next](const std::optional<Instant>& other) {
    if (other) next = std::min(next, *other);
  };
  earlier(commands.next_deadline());
  earlier(fencing.next_deadline(last_step));
  earlier(power_checks.next_deadline(last_step));
  if (grace.is_running(last_step)) earlier(grace.end());
  if (!has_acted && patience_ends() > last_step) earlier(patience_ends());
  const auto waits = waits_for_others(last_step);
  if (!joined && started_at + join_anyway_after > last_step) earlier(started_at + join_anyway_after);
  if (leads() && !in_safe_mode()) earlier(waits ? waits : leader.next_deadline());
  if (stopping_since && has_to_stop()) earlier(own_stop.next_deadline());
  if (round.is_active() && !round.is_mute(me())) earlier(round.waiting_since() + settings.hello_timeout);
  if (!subscribers.empty() && next_push > last_step) earlier(next_push);
  return next;
}

}  // namespace relevo::controller
