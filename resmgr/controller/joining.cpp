// Joining: everyone says hello, the best state is sent, everyone goes on from it.
// docs/internals/controller.md, "Joining", tells why this is enough.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {
namespace {

/// Returns the lineage by which this node's state is ranked.
///
/// One of two nodes that has cut its peer off from the storage must win the sync, or the fence would be forgotten. It
/// does not store a later lineage for that: the peer may still power it off and then acknowledge changes.
std::uint64_t lineage_to_announce(const Replica& replica) {
  const bool has_fenced_peer = std::ranges::any_of(replica.fences().entries(), [](const FenceEntry& entry) {
    return entry.record.state == model::FenceState::success && entry.fenced_incarnation != Incarnation{};
  });
  return replica.lineage() + (replica.quorum().two_node && has_fenced_peer ? 1 : 0);
}

}  // namespace

Details Controller::Impl::details() const {
  Details mine;
  mine.established = replica.may_act();
  mine.has_copy = damage.empty();
  mine.proven = was_proven || replica.is_proven(self);
  mine.trail = replica.trail();
  mine.boot = boot_id;
  mine.has_resources = has_to_stop();
  // With this node's state it stays the oldest member, so no other node calls the device a second time.
  mine.has_called_device = fencing.has_called_device(replica);
  // A process that has just started knows its node's attributes only if its predecessor saved them.
  if (const auto& values = own_attributes.values()) {
    auto& list = mine.attributes.emplace();
    for (const auto& [attribute, value] : *values) list.push_back({attribute, value});
  }
  return mine;
}

void Controller::Impl::begin_round(Turn& turn) {
  synced = false;
  replica.begin_sync();
  image_sent = false;
  unheard_since.reset();
  round.restart(members, turn.now);
  say_hello(turn);
}

void Controller::Impl::say_hello(Turn& turn) {
  send(details(), turn);
  Hello hello;
  hello.name = name;
  hello.instance = instance;
  hello.lineage = lineage_to_announce(replica);
  hello.version = replica.ranked_version();
  hello.shutting_down = shutdown_since.has_value();
  hello.history = local.entries();
  send(hello, turn);
  spoken = true;
}

void Controller::Impl::continue_round(Turn& turn) {
  if (!round.is_active() || !round.is_complete() || round.is_mute(me())) return;
  if (round.chosen() != me() || std::exchange(image_sent, true)) return;
  send(replica.image(round.level()), turn);
}

void Controller::Impl::heard(const groups::Member& from, Hello&& m, Turn& turn) {
  if (!round.hear(from, m)) {
    // Everyone begins anew at this very message, the one that had been left out too.
    turn.say(Level::notice, msg::event::node_responsive(replica.name_of(from.node)));
    begin_round(turn);
    round.take(from, std::move(m));
  }
  continue_round(turn);
}

void Controller::Impl::heard(const groups::Member&, GiveUp&& m, Turn& turn) {
  round.give_up(m);
  if (!round.is_active()) return;
  for (const auto& member : m.mute)
    if (round.is_mute(member)) turn.say(Level::warning, msg::event::node_unresponsive(replica.name_of(member.node)));
  round.wait_again(turn.now);
  if (!round.is_mute(me())) return continue_round(turn);
  // It does answer, only late: when this is heard all begin again.
  if (!left_out_since) left_out_since = turn.now;
  say_hello(turn);
}

/// The others go on from a state that this node does not have, and will start what runs here.
void Controller::Impl::leave_out(UserMessage why, Turn& turn) {
  turn.say(Level::error, msg::event::excluded(why));
  synced = false;
  replica.begin_sync();
  round.end();
  left_out = std::move(why);
  why_cut_off = left_out;
}

void Controller::Impl::watch_left_out(Turn& turn) {
  if (left_out.empty() && left_out_since && turn.now > *left_out_since + settings.unsynced_limit)
    leave_out(msg::controller::synchronized_without_node(), turn);
  if (left_out.empty() || !joined || round.is_active() || has_to_stop() || !local.is_quiet()) return;
  // Only now, so that nobody starts again what is still being stopped here.
  turn.out.leave = true;
  joined = spoken = false;
  join_again = turn.now + rejoin_delay;
  rejoin_delay = std::min<Duration>(2 * rejoin_delay, longest_rejoin_delay);
  left_out_since.reset();
}

void Controller::Impl::heard(const groups::Member& from, Image&& m, Turn& turn) {
  if (!round.is_active() || !round.is_complete() || round.is_mute(me()) || round.chosen() != from) return;
  // What is known of absent nodes counts only when nothing could be done behind this node's back since.
  const bool acted = replica.may_act();
  const auto before = replica.ranked_version();
  const auto own_trail = replica.trail();
  auto own_text = own_trail.is_empty() ? std::string() : replica.disk_text();
  reconcile_attributes(m);
  const auto loaded = replica.load(m, from, round.hellos());
  if (!loaded)
    return leave_out(msg::controller::state_unreadable(replica.name_of(from.node), loaded.error().reason), turn);
  if (!replica.is_member(self)) return react_to_own_fence(turn);
  damage = {};
  if (!replica.trail().contains(own_trail)) disks.set_apart({apart_file(before), std::move(own_text)});
  tell_apart(turn);
  const auto& kept = m.seniority;
  end_round(!acted || std::find(kept.begin(), kept.end(), me()) == kept.end(), turn);
}

void Controller::Impl::tell_apart(Turn& turn) {
  for (const auto& [member, hello] : round.hellos())
    if (!replica.trail().contains(hello.details.trail))
      turn.say(Level::warning, msg::event::configuration_discarded(
                                   replica.name_of(member.node), cib::to_string(on_disk(replica.cib().version())),
                                   cib::to_string(on_disk(hello.version)), apart_file(hello.version)));
}

void Controller::Impl::end_round(bool newcomer, Turn& turn) {
  round.end();
  synced = was_synced = true;
  why_cut_off = {};
  left_out = {};
  left_out_since.reset();
  rejoin_delay = first_rejoin_delay;
  shutdown_announced = has_claimed = false;
  trouble_told.reset();
  alert_trouble_told = false;
  judged.reset();
  leader.reset(replica, newcomer, turn.now);
  disks.forget_members();
  configuration_changed();
  commands.resend_all();
  fencing.send_again();
  power_checks.send_again();
  for (auto& [from, message] : round.take_kept())
    std::visit([&, &sender = from](auto&& m) { heard(sender, std::forward<decltype(m)>(m), turn); }, std::move(message));
  turn.say(Level::notice,
           msg::event::synchronized(
               replica.seniority().size(), members.size(), cib::to_string(replica.cib().version()),
               replica.leader() ? verbatim(replica.name_of(replica.leader()->node)) : msg::event::no_dc()));
  if (const auto until = waits_for_others(turn.now); until && leads())
    turn.say(Level::notice, msg::event::waiting_for_nodes(to_ms(*until - turn.now)));
}

void Controller::Impl::heard(const groups::Member& from, Details&& m, Turn&) { round.hear(from, std::move(m)); }

void Controller::Impl::watch_unheard(Turn& turn) {
  const auto missing = leads() ? replica.unheard() : std::vector<NodeId>{};
  if (missing.empty()) return unheard_since.reset();
  if (!unheard_since) {
    unheard_since = turn.now;
    turn.say(Level::notice, msg::event::waiting_for_resource_manager(replica.name_of(missing.front())));
  }
  if (turn.now < *unheard_since + replica.option("relevo-process-grace")) return;
  unheard_since = turn.now;
  send(Proceed{replica.ring().ring}, turn);
}

void Controller::Impl::heard(const groups::Member& from, Proceed&& m, Turn& turn) {
  if (!synced || !replica.follows(from) || !replica.apply(m)) return;
  turn.say(Level::warning, msg::event::continuing_without_nodes());
  leader.on_change();
  configuration_changed();
}

void Controller::Impl::heard(const groups::Member&, Resync&&, Turn& turn) {
  turn.say(Level::warning, msg::event::resynchronizing());
  begin_round(turn);
}

void Controller::Impl::watch_round(Turn& turn) {
  watch_unheard(turn);
  watch_left_out(turn);
  if (!round.is_active() || round.is_mute(me()) || turn.now < round.waiting_since() + settings.hello_timeout) return;
  round.wait_again(turn.now);
  auto slow = round.laggards();
  std::erase(slow, me());
  if (!slow.empty()) send(GiveUp{round.members(), std::move(slow)}, turn);
}

}  // namespace relevo::controller
