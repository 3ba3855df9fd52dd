// What the membership daemon says: connection, rings, quorum, views of the group.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

void Controller::Impl::on(Connected&& input, Turn& turn) {
  // The same connection again: the node list has changed while it was up.
  if (connected && client == input.client && self == input.local) {
    configured = std::move(input.nodes);
    replica.set_node_list(configured);
    return turn.say(Level::info, msg::controller::node_list_changed(configured.size()));
  }
  connected = true;
  joined = spoken = false;
  self = input.local;
  client = input.client;
  configured = std::move(input.nodes);
  replica.set_node_list(configured);
  name = replica.name_of(self);
  fencing.set_self(me(), instance);
  power_checks.set_self(self, instance);
  judged.reset();  // what may be stopped here was asked for a node without a name
  turn.say(Level::info, msg::controller::connected(self, name));
}

void Controller::Impl::on(FailureGrace&& timers, Turn&) {
  grace.configure(timers);
  leader.set_grace(timers);
  fencing.set_grace(timers.total);
}

void Controller::Impl::on(MembershipLost&& input, Turn& turn) {
  if (!connected) return;
  turn.say(Level::error, msg::event::membership_daemon_lost(input.reason));
  why_cut_off = std::move(input.reason);
  connected = joined = spoken = synced = was_synced = paused = false;
  shutdown_announced = false;
  without_quorum_since = turn.now - settings.no_quorum_limit;  // no patience: the others begin to count now
  members.clear();
  round = {};
  assembler.clear();
  disks.forget_members();
  commands.resend_all();
  replica.set_members_unsynced();
}

void Controller::Impl::on(PingAnswered&&, Turn& turn) {
  if (std::exchange(paused, false)) turn.say(Level::info, msg::controller::leases_resumed());
}

void Controller::Impl::on(Configuration&& input, Turn& turn) {
  comparable = false;
  if (input.kind != Configuration::Kind::regular) return replica.ring_breaks(input.members);
  for (const auto node : replica.set_ring(input)) {
    turn.say(Level::warning, msg::event::node_left_ring(replica.name_of(node)));
    leader.on_departure(replica, node, Standing::lost, turn.now);
  }
}

void Controller::Impl::on(QuorumView&& input, Turn& turn) {
  comparable = false;
  const bool before = replica.quorum().quorate;
  const bool was_in_doubt = replica.quorum().in_doubt;
  if (input.quorate)
    without_quorum_since.reset();
  else if (!without_quorum_since)
    without_quorum_since = turn.now;
  const auto version = replica.cib().version();
  if (replica.set_quorum(input)) leader.on_change();
  if (!before && input.quorate) {
    leader.on_quorum(!was_in_doubt, turn.now);
    if (!was_in_doubt) fencing.on_quorum(turn.now);
  }
  if (before != input.quorate)
    turn.say(input.quorate ? Level::notice : Level::warning,
             (input.quorate ? msg::event::quorum_gained : msg::event::quorum_lost)(replica.quorum_reason()));
  if (synced && on_disk(replica.cib().version()) != on_disk(version)) configuration_changed();
  leader.on_change();
}

void Controller::Impl::on(groups::GroupView&& view, Turn& turn) {
  comparable = false;
  if (view.group != group_name || was_fenced) return;
  members = view.members;
  const bool in = std::find(members.begin(), members.end(), me()) != members.end();
  for (const auto& departure : view.left)
    if (departure.member != me()) depart(departure, turn);
  if (!in) return;
  const bool newcomers = !view.joined.empty();
  if (newcomers || (!synced && !round.is_active() && left_out.empty()))
    begin_round(turn);
  else
    continue_round(turn);
  confirm_stored(turn);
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
  round.depart(member);
  fencing.on_departure(who, turn.now);
  power_checks.on_departure(who, turn.now);
  if (synced) {
    const auto standing = replica.depart(departure);
    leader.on_departure(replica, member.node, standing, turn.now);
    return;
  }
  // The state to come will be told by everyone; the waiting starts now.
  const bool in_ring = replica.is_in_ring(member.node);
  auto standing = Standing::lost;
  if (departure.reason == groups::Reason::leave) standing = Standing::left;
  if (departure.reason == groups::Reason::process_down && in_ring) standing = Standing::process_gone;
  leader.on_departure(replica, member.node, standing, turn.now);
}

}  // namespace relevo::controller
