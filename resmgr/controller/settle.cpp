// The steps that run after every input, in a fixed order, and the time at which the next step is due.
#include <algorithm>

#include "common/message/codes/event.hpp"
#include "common/message/codes/scheduler.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/node/attribute_rules.hpp"
#include "resmgr/controller/proofs/invariants.hpp"

namespace relevo::controller {

void Controller::Impl::notice_pause(Turn& turn) {
  if (started && membership.is_connected() && pause.is_overdue(longest_rest(), turn.now)) {
    const auto last_step = pause.last_step();
    grace.on_pause(last_step + longest_rest(), turn.now);  // before the pause shortens longest_rest()
    disks.on_pause(turn.now - last_step - longest_rest());
    pause.on_pause(turn);
    leader.on_pause(replica, last_step, turn.now);
    fencing.on_pause(turn.now - last_step, turn.now);
  }
  pause.record_step(turn.now);
}

// The order matters. Safe mode comes first, because it forbids evaluating the configuration. The grace period and the
// unmanaged resources come next, because later steps read them. The restart state is saved after its last change.
void Controller::Impl::settle(Turn& turn) {
  update_safe_mode(turn);
  grace.observe(replica, membership.is_connected(), sync.is_synced(), turn.now);
  turn.out.lease_extension = grace.lease_extension();
  advance_tenure(turn);
  expire_absences(turn);
  advance_watchdog(turn);
  update_local_state(turn);
  watchdog_guard.publish(watchdog_daemon, node_view(), own_attributes, turn.now);
  unmanaged.publish(node_view(), own_attributes);
  WitnessReporter::publish(node_view(), own_attributes);
  storage_access.advance(node_view(), job_context(), instance, own_attributes, turn);
  if (!shutdown.is_finished()) membership.join_when_ready(local.is_quiet(), turn);
  watch_round(turn);
  clean_up_link_failures(turn);
  report_repeating_plan(is_dc() ? leader.repeating_action() : std::nullopt, own_attributes, turn);
  commands.serve_own_attributes(stopper.is_stopping(node_view()), node_view(), own_attributes, turn);
  arrivals.publish(node_view(), own_attributes);
  send_commands(turn);
  advance_repair(turn);
  node_queries.advance(node_view(), turn);
  pending_nodes.observe(replica, turn.now);
  lead(turn);
  serving.update(node_view(), turn.now, turn.wall);
  advance_fencing(turn);
  cut_off.observe(node_view(), turn.now);
  stop_if_cut_off(turn);
  advance_shutdown(turn);
  advance_drains(turn);
  CommandQueue::drop_internal_replies(turn);
  watchers.answer_if_idle(node_view(), turn);
  check_alerts(turn);
  if (sync.is_synced() && absent_copies.update(replica)) configuration_changed();
  turn.out.persist = disks.take_write(turn.now);
  if (turn.out.persist) turn.out.persist->secret_keys = secret_keys;
  turn.out.change_number = disks.change_number();
  save_restart_state(turn);
  watchdog_guard.report(watchdog_daemon, shutdown.has_begun(), node_view(), own_attributes, turn);
  witness_reporter.report({shutdown.has_begun(), commands.has_changes(), serving.can_serve()}, disks, node_view(), turn);
  watchers.push_changes(node_view(), turn);
  turn.out.cut_off_rule = cut_off.take_changed_rule(node_view());
  turn.out.may_renew_leases =
      !pause.is_paused() && !shutdown.is_finished() && cut_off.may_renew_leases(node_view(), turn.now);
  assert_safety_rules(node_view(), watchdog_guard, local_fence_calls);
}

void Controller::Impl::update_safe_mode(Turn& turn) {
  if (safe_mode.update(replica, sync.is_synced(), turn)) {
    // The search for unmanaged resources and the planning were suspended, so both are due now.
    unmanaged.invalidate();
    leader.on_change();
  }
  safe_mode.publish(own_attributes);
  safe_mode.refuse_fences(node_view(), turn);
}

void Controller::Impl::update_local_state(Turn& turn) {
  for (auto& probe : arrivals.advance(watchdog_guard, node_view(), local, turn.now)) execute(std::move(probe), turn);
  for (auto& resource : arrivals.take_migrations_to_abort(node_view(), turn.now))
    turn.out.commands.emplace_back(AbortMigration{std::move(resource)});
  turn.out.remember = local.take_changes();
  unmanaged.update(turn.out.remember, node_view(), turn);
  if (!sync.is_synced()) health.invalidate();
}

void Controller::Impl::clean_up_link_failures(Turn& turn) {
  if (shutdown.has_begun()) return;
  for (auto& cleanup : links.take_cleanups(node_view(), turn)) commands.submit_internal(std::move(cleanup), turn.now);
}

void Controller::Impl::send_commands(Turn& turn) {
  commands.expire(replica, turn);
  if (!sync.is_synced()) return;
  commands.repeat_lost_revocations(node_view(), turn);
  commands.refuse_impossible_changes(node_view(), turn);
  if (auto notice = disk_health.take_notice(disks, node_view(), turn))
    commands.submit_internal(std::move(*notice), turn.now);
  commands.send_unsent(node_view(), turn);
}

void Controller::Impl::lead(Turn& turn) {
  if (!is_dc() || safe_mode.is_active() || cut_off.waits_for_others(node_view(), turn.now)) return;
  divergence.send_checksum(leader.batching_time(), node_view(), turn);
  if (replica.may_act() && !pause.is_paused())
    for (const auto node : pending_nodes.take_overdue(replica, turn.now)) {
      turn.say(Level::warning, msg::event::node_pending_too_long(replica.name_of(node)));
      send(NodeLost{node}, turn);
    }
  auto duties = leader.perform(replica, turn.now, turn.wall);
  // A plan can precede the change that sets have-watchdog. Its advice to disable fencing would be wrong.
  if (watchdog_daemon.is_enabled())
    std::erase_if(duties.notes, [](const Note& note) { return note.message.is(msg::scheduler::starts_need_fence_device); });
  turn.out.planned = std::move(duties.planned);
  for (const auto& message : duties.messages) send(message, turn);
  // The notes so far describe this node. The notes of the DC describe the cluster.
  events.record({}, false, replica, turn);
  turn.out.notes.insert(turn.out.notes.end(), duties.notes.begin(), duties.notes.end());
  events.record({}, true, replica, turn);
}

void Controller::Impl::stop_if_cut_off(Turn& turn) {
  const auto node = node_view();
  if (!cut_off.is_cut_off(node, turn.now)) {
    // During a shutdown, the local stop continues even if the node is back in contact.
    if (!shutdown.has_begun()) stopper.cancel(node, turn);
    return;
  }
  // Without a stop, a crashed service would make the watchdog reset this node. Only an armed device has a timeout.
  if (watchdog_daemon.node(node.id()).timeout.count() > 0)
    for (const auto& monitor : watchdog_guard.failures_to_stop(node, turn.wall)) local.assume_active(monitor);
  if (node.has_to_stop()) stopper.advance(CutOffPolicy::reason(node), /*is_cut_off=*/true, node, local, turn);
}

bool Controller::Impl::awaits_lost_node(Instant now) const {
  // A new ring and its quorum are reported before its departures. Until then, no node counts as lost.
  const auto is_outside = [this](const groups::Member& member) { return !replica.is_in_ring(member.node); };
  if (sync.is_synced() && (!replica.is_quorum_current() || std::ranges::any_of(replica.seniority(), is_outside)))
    return true;
  // A majority keeps the record of a departure, and brings it to the nodes that return.
  if (node_view().has_lost_cluster() || (replica.may_act() && replica.is_majority())) return false;
  return std::ranges::any_of(leader.suspects(replica, now), [this](const auto& suspect) {
    return standing(replica.cib(), replica.uuid_of(suspect.first)) == Standing::lost;
  });
}

void Controller::Impl::advance_shutdown(Turn& turn) {
  if (!shutdown.is_in_progress()) return;
  // Rule P8 in docs/internals/safety.md. The DC may not repeat the probe of a cleanup before this node leaves.
  for (const auto& active : local.actives_without_entries()) execute(probe_of(active), turn);
  const Shutdown::Conditions conditions{
      .is_cut_off = cut_off.is_cut_off(node_view(), turn.now),
      .has_fence_calls = fencing.has_sent_fence_call() || fencing.has_called_device(replica) || local_fence_calls.has_open_calls(),
      .owes_power_on = power_restorer.owes_first_attempt(),
      .has_arrivals = arrivals.has_any(),
      .awaits_withdrawal = watchdog_guard.awaits_withdrawal(watchdog_daemon, node_view()),
      .is_waiting_dc = is_dc() && cut_off.waits_for_others(node_view(), turn.now),
      .awaits_lost_node = awaits_lost_node(turn.now),
      .awaits_witness = witness_reporter.awaits_open_record(node_view()),
      .has_watchdog = watchdog_daemon.is_enabled()};
  shutdown.advance(conditions, node_view(), stopper, local, turn);
}

void Controller::Impl::advance_drains(Turn& turn) {
  const bool must_hurry = stopper.has_begun() || pause.is_paused() ||
                          watchdog_daemon.node(node_view().id()).mode == watchdog::Mode::failed;
  drain.apply(must_hurry, health, node_view(), turn);
}

void Controller::Impl::check_alerts(Turn& turn) {
  if (!sync.is_synced()) return;
  if (auto notice = alerting.take_notice(node_view())) commands.submit_internal(std::move(*notice), turn.now);
  alerting.send_changes(node_view(), turn);
}

Duration Controller::Impl::longest_rest() const {
  const bool is_changing = sync.is_waiting() || shutdown.has_begun() || stopper.has_begun() || arrivals.has_any();
  const bool is_calm =
      membership.is_joined() && sync.is_synced() && replica.quorum().quorate && !pause.is_paused() && !is_changing;
  return is_calm ? settings.calm_heartbeat : settings.heartbeat;
}

std::optional<Instant> Controller::Impl::next_deadline() const {
  if (!started) return std::nullopt;
  const auto last_step = pause.last_step();
  auto next = last_step + longest_rest();
  const auto earlier = [&next](const std::optional<Instant>& other) {
    if (other) next = std::min(next, *other);
  };
  earlier(commands.next_deadline());
  earlier(drain.next_deadline());
  earlier(fencing.next_deadline(last_step));
  earlier(power_checks.next_deadline(last_step));
  earlier(power_restorer.next_deadline(last_step));
  earlier(serving.next_deadline(last_step));
  if (grace.is_running(last_step)) earlier(grace.end());
  earlier(cut_off.next_deadline(last_step));
  const auto waits = cut_off.waits_for_others(node_view(), last_step);
  earlier(membership.next_deadline(last_step));
  if (is_dc() && !safe_mode.is_active()) earlier(waits ? waits : leader.next_deadline());
  earlier(stopper.next_deadline(node_view()));
  earlier(sync.next_deadline(membership.me()));
  earlier(watchers.next_deadline(last_step));
  return next;
}

}  // namespace relevo::controller
