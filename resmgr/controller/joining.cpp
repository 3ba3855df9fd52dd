// The handlers of the sync messages. They build this member's Hello, load the Image, and prepare the other parts of
// the controller for the new state. docs/internals/controller.md, "Joining", describes the protocol.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/node/attribute_rules.hpp"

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
  return replica.lineage() + (replica.quorum().two_node && has_fenced_peer && !replica.has_unseen_peer() ? 1 : 0);
}

}  // namespace

Details Controller::Impl::details(Instant now) const {
  Details mine;
  mine.established = replica.may_act();
  mine.has_copy = disk_health.has_copy();
  mine.proven = disk_health.is_proven(node_view());
  mine.trail = replica.trail();
  mine.boot = boot_id;
  mine.has_resources = node_view().has_to_stop();
  mine.has_unknown_resources = watchdog_guard.has_unknown_resources();
  // With this node's state it stays the oldest member, so no other node calls the device a second time.
  mine.has_called_device = fencing.has_called_device(replica);
  mine.device_verdicts = replica.device_trust().verdicts();
  mine.unfencing_calls = fencing.unfencing_calls().list(now);
  // A process that has just started knows its node's attributes only if its predecessor saved them.
  if (const auto& values = own_attributes.values()) {
    auto& list = mine.attributes.emplace();
    for (const auto& [attribute, value] : *values) list.push_back({attribute, value});
  }
  return mine;
}

void Controller::Impl::begin_round(Turn& turn) {
  sync.begin_round(membership.members(), replica, turn.now);
  send_hello(turn);
}

void Controller::Impl::send_hello(Turn& turn) {
  // The Image follows every Hello, so each member has all keys before it is in sync.
  if (!secret_keys.empty()) send(SecretKeys{secret_keys}, turn);
  send(details(turn.now), turn);
  Hello hello;
  hello.name = membership.name();
  hello.instance = instance;
  hello.lineage = lineage_to_announce(replica);
  // A node that was unblocked must win the sync, although the peer's last ring can have the higher number.
  // If both were unblocked in turn, only the later one can hold the vote.
  if (const auto& witness = replica.quorum().witness;
      witness && witness->was_unblocked && disk_health.is_proven(node_view()))
    hello.lineage = std::max(hello.lineage, replica.ring().ring.seq + (witness->holder == membership.me().node ? 1 : 0));
  hello.version = replica.ranked_version();
  hello.shutting_down = shutdown.has_begun();
  hello.history = local.entries();
  send(hello, turn);
  membership.on_hello_sent();
  shutdown.on_hello_sent();
}

void Controller::Impl::heard(const groups::Member& from, Hello&& m, Turn& turn) {
  if (sync.on_hello(from, std::move(m), membership.members(), replica, turn)) send_hello(turn);
  sync.continue_round(membership.me(), replica, turn);
}

void Controller::Impl::heard(const groups::Member&, GiveUp&& m, Turn& turn) {
  if (!sync.on_give_up(m, membership.me(), replica, turn)) return;
  replica.on_left_behind();
  send_hello(turn);
}

void Controller::Impl::heard(const groups::Member& from, Image&& m, Turn& turn) {
  if (!sync.awaits_image_from(from, membership.me())) return;
  // This node's knowledge of absent nodes is valid only if it was allowed to act, and the Image lists it as a member.
  // Otherwise another partition may have acted without it.
  const bool acted = replica.may_act();
  const auto before = replica.ranked_version();
  const auto own_trail = replica.trail();
  auto own_text = own_trail.is_empty() ? std::string() : replica.disk_text();
  reconcile_attributes(m, node_view(), own_attributes);
  const auto loaded = replica.load(m, from, sync.round().hellos());
  if (!loaded)
    return sync.exclude(msg::controller::state_unreadable(replica.name_of(from.node), loaded.error().reason), replica,
                        turn);
  if (!replica.is_member(membership.me().node)) return react_to_own_fence(turn);
  disk_health.on_state_loaded();
  storage_access.on_synced(sync.round().hellos().size() > 1, own_attributes);
  for (const auto& [member, hello] : sync.round().hellos()) {
    arrivals.on_hello(hello, node_view());
    leader.on_hello(hello, turn.now);
  }
  // If the winning CIB lacks changes that this node had, the old configuration is saved in a separate file.
  if (!replica.trail().contains(own_trail)) disks.set_apart({apart_file(before), std::move(own_text)});
  log_discarded_configurations(turn);
  const auto& kept = m.seniority;
  end_round(!acted || std::find(kept.begin(), kept.end(), membership.me()) == kept.end(), turn);
}

void Controller::Impl::log_discarded_configurations(Turn& turn) {
  for (const auto& [member, hello] : sync.round().hellos())
    if (!replica.trail().contains(hello.details.trail))
      turn.say(Level::warning, msg::event::configuration_discarded(
                                   replica.name_of(member.node), cib::to_string(on_disk(replica.cib().version())),
                                   cib::to_string(on_disk(hello.version)), apart_file(hello.version)));
}

void Controller::Impl::end_round(bool newcomer, Turn& turn) {
  sync.finish_round(turn);
  membership.on_synced();
  // The new state may lack what this node sent before or during the round, so each part checks or sends it again.
  shutdown.announce_again();
  has_claimed = false;
  disk_health.recheck_notice();
  alerting.recheck_notice();
  unmanaged.invalidate();
  watchdog_guard.on_synced();
  arrivals.on_synced(node_view());
  leader.reset(replica, newcomer, turn.now);
  disks.forget_members();
  configuration_changed();
  commands.resend_all();
  node_queries.resend_all();
  fencing.send_again();
  power_checks.clear();
  power_restorer.send_again();
  for (auto& [from, message] : sync.take_deferred())
    std::visit([&, &sender = from](auto&& m) { heard(sender, std::forward<decltype(m)>(m), turn); },
               std::move(message));
  turn.say(Level::notice,
           msg::event::synchronized(
               replica.seniority().size(), membership.members().size(), cib::to_string(replica.cib().version()),
               replica.leader() ? verbatim(replica.name_of(replica.leader()->node)) : msg::event::no_dc()));
  if (const auto until = cut_off.waits_for_others(node_view(), turn.now); until && is_dc())
    turn.say(Level::notice, msg::event::waiting_for_nodes(to_ms(*until - turn.now)));
}

void Controller::Impl::heard(const groups::Member& from, Details&& m, Turn& turn) {
  // Rule P9 in docs/internals/safety.md. This member may have to fence a node whose unfencing it has not seen.
  if (from != membership.me() && !m.unfencing_calls.empty()) {
    std::set<std::string> members;
    for (const auto& member : membership.members()) members.insert(replica.name_of(member.node));
    fencing.unfencing_calls().learn(m.unfencing_calls, members, turn.now);
  }
  examine_boot(from.node, m.boot, turn);
  sync.on_details(from, std::move(m));
}

void Controller::Impl::heard(const groups::Member& from, Proceed&& m, Turn& turn) {
  if (!sync.is_synced() || !replica.follows(from) || !replica.apply(m)) return;
  turn.say(Level::warning, msg::event::continuing_without_nodes());
  leader.on_change();
  configuration_changed();
}

void Controller::Impl::heard(const groups::Member& from, Resync&&, Turn& turn) {
  if (from == membership.me()) sync.on_own_resync();
  turn.say(Level::warning, msg::event::resynchronizing());
  begin_round(turn);
}

void Controller::Impl::watch_round(Turn& turn) {
  sync.proceed_if_overdue(membership.me(), replica, turn);
  sync.exclude_if_overdue(node_view().has_to_stop(), replica, turn);
  // An excluded member leaves the group only after its resources are down. Otherwise another node could start a
  // resource that is still stopping here.
  // A member that has just joined again has yet to take part in a round.
  const bool may_leave = sync.is_excluded() && membership.is_joined() && membership.has_sent_hello() &&
                         !sync.is_round_due() && !node_view().has_to_stop() && local.is_quiet();
  // The others may have taken a slow member back and sent it requests. If it left with those pending, it would be
  // fenced.
  if (may_leave && !sync.request_resync(turn)) {
    membership.leave_and_rejoin_later(turn);
    sync.on_left_group();
  }
  sync.give_up_if_overdue(membership.me(), turn);
}

}  // namespace relevo::controller
