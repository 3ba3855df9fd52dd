// The handlers of the inputs from the membership daemon: the connection, Totem rings, quorum and group views.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

void Controller::Impl::on(Connected&& input, Turn& turn) {
  turn.out.secret_keys = secret_keys;  // the daemon may have created its executor only now
  replica.set_cluster_name(input.cluster_name);
  replica.set_node_list(input.nodes);
  if (!membership.on_connected(input, replica, turn)) return;
  // The membership daemon has hung or restarted, and could not report DroppedByPeer without a connection.
  if (membership.was_lost()) leader.on_dropped_by_peer(turn.now);
  fencing.set_self(membership.me(), instance);
  power_checks.set_self(membership.me().node, instance);
  power_restorer.set_self(membership.me(), instance);
  unmanaged.invalidate();  // the last search may have been made before this node knew its name
}

void Controller::Impl::on(FailureGrace&& timers, Turn&) {
  grace.configure(timers);
  leader.set_grace(timers);
  commands.set_grace(timers.total);
  fencing.set_grace(timers.total);
}

void Controller::Impl::on(MembershipLost&& input, Turn& turn) {
  if (!membership.is_connected()) return;
  turn.say(Level::error, msg::event::membership_daemon_lost(input.reason));
  sync.on_membership_lost(std::move(input.reason));
  membership.on_lost();
  lone_tenure.on_quorum_change();
  watchdog_daemon.set_state(std::nullopt);
  pause.on_membership_lost();
  shutdown.announce_again();
  cut_off.on_membership_lost(turn.now);
  assembler.clear();
  disks.forget_members();
  commands.resend_all();
  for (const auto node : replica.set_members_unsynced()) on_absence_expired(node, turn);
}

void Controller::Impl::advance_tenure(Turn& turn) {
  const bool is_contested = StorageAccess::has_running_peer(own_attributes);
  if (!lone_tenure.advance(replica, sync.is_synced(), sync.was_fenced(), is_contested, turn)) return;
  turn.say(Level::notice, msg::event::absence_restored(replica.name_of(lone_tenure.peer())));
  leader.on_departure(replica, lone_tenure.peer(), Standing::left, turn.now);
}

void Controller::Impl::expire_absences(Turn& turn) {
  // A change of the membership withdraws quorum for a moment, in which no other partition can start anything.
  constexpr auto brief_loss = std::chrono::seconds(1);
  const auto nodes = replica.expired_absences();
  if (nodes.empty()) return absences_expired_at.reset();
  if (replica.seniority().size() <= 1) {
    for (const auto node : nodes)
      if (replica.expire_absence(node)) on_absence_expired(node, turn);
    return;
  }
  if (!absences_expired_at) absences_expired_at = turn.now;
  if (!is_dc() || turn.now < *absences_expired_at + brief_loss) return;
  absences_expired_at.reset();
  for (const auto node : nodes) send(NodeLost{node}, turn);
}

void Controller::Impl::on_absence_expired(NodeId node, Turn& turn) {
  const auto event =
      replica.has_incomplete_history(node) ? msg::event::fenced_during_migration : msg::event::absence_expired;
  turn.say(Level::warning, event(replica.name_of(node)));
  leader.on_departure(replica, node, Standing::lost, turn.now);
}

void Controller::Impl::on(PingAnswered&&, Turn& turn) { pause.on_ping_answered(turn); }

void Controller::Impl::on(Configuration&& input, Turn& turn) {
  divergence.on_membership_change();
  if (input.kind != Configuration::Kind::regular) return replica.ring_breaks(input.members);
  watchdog_calls.on_ring(turn.now);
  for (const auto node : replica.set_ring(input)) {
    turn.say(Level::warning, msg::event::node_left_ring(replica.name_of(node)));
    leader.on_departure(replica, node, Standing::lost, turn.now);
  }
  if (!sync.was_synced()) replica.restore_departures(departures, /*has_kept_quorum=*/false);
}

void Controller::Impl::on(QuorumKept&&, Turn&) {
  if (!sync.was_synced()) replica.restore_departures(departures, /*has_kept_quorum=*/true);
}

void Controller::Impl::on(DroppedByPeer&&, Turn& turn) { leader.on_dropped_by_peer(turn.now); }

void Controller::Impl::on(QuorumView&& input, Turn& turn) {
  divergence.on_membership_change();
  lone_tenure.on_quorum_change();
  const bool before = replica.quorum().quorate;
  const bool was_in_doubt = replica.quorum().in_doubt;
  cut_off.on_quorum(input.quorate, turn.now);
  const auto version = replica.cib().version();
  if (replica.set_quorum(input)) leader.on_change();
  if (!input.quorate && !input.in_doubt && replica.can_minority_act() && !replica.ignores_quorum()) {
    fencing.on_absences_expired();
    power_checks.clear();
  }
  if (!before && input.quorate) {
    leader.on_quorum(replica, !was_in_doubt, turn.now);
    if (!was_in_doubt) fencing.on_quorum(turn.now);
  }
  if (before != input.quorate)
    turn.say(input.quorate ? Level::notice : Level::warning,
             (input.quorate ? msg::event::quorum_gained : msg::event::quorum_lost)(replica.quorum_reason()));
  if (sync.is_synced() && on_disk(replica.cib().version()) != on_disk(version)) configuration_changed();
  leader.on_change();
  // The quorum of a merged ring is reported before its new members. Their sync may discard a change that is waiting.
  if (!replica.may_expect_sync()) acknowledge_stored(turn);
}

void Controller::Impl::on(groups::GroupView&& view, Turn& turn) {
  divergence.on_membership_change();
  if (view.group != group_name || sync.was_fenced()) return;
  membership.on_view(view);
  const bool in = std::ranges::find(view.members, membership.me()) != view.members.end();
  for (const auto& departure : view.left)
    if (departure.member != membership.me()) depart(departure, turn);
  if (!in || membership.is_outside_group()) return;
  const bool newcomers = !view.joined.empty();
  // A view without new members needs no new round. It can complete the current one, if a silent member has left.
  if (newcomers || (!sync.is_synced() && !sync.round().is_active() && !sync.is_excluded()))
    begin_round(turn);
  else
    sync.continue_round(membership.me(), replica, turn);
  acknowledge_stored(turn);
}

void Controller::Impl::depart(const groups::Departure& departure, Turn& turn) {
  const auto& member = departure.member;
  const auto who = replica.name_of(member.node);
  // In the order of groups::Reason.
  constexpr MessageCode<1> departure_events[] = {msg::event::node_joined, msg::event::node_left,
                                                 msg::event::node_came_up, msg::event::node_lost,
                                                 msg::event::resource_manager_lost};
  turn.say(departure.reason == groups::Reason::leave ? Level::notice : Level::warning,
           departure_events[static_cast<std::size_t>(departure.reason)](who));
  assembler.forget(member);
  disks.depart(member);
  sync.on_departure(departure, replica);
  fencing.on_departure(who, turn.now);
  power_checks.on_departure(who, turn.now);
  power_restorer.on_departure(who, turn.now);
  if (sync.is_synced()) {
    const auto standing = replica.depart(departure);
    leader.on_departure(replica, member.node, standing, turn.now);
    return;
  }
  // The sync will provide the node's state. The guard time or the process grace starts now.
  const bool in_ring = replica.is_in_ring(member.node);
  auto standing = Standing::lost;
  if (departure.reason == groups::Reason::leave) standing = Standing::left;
  if (departure.reason == groups::Reason::process_down && in_ring) standing = Standing::process_gone;
  leader.on_departure(replica, member.node, standing, turn.now);
}

}  // namespace relevo::controller
