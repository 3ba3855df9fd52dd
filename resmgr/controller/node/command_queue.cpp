// The rules for sending, refusing and acknowledging the commands of this node.
#include "resmgr/controller/node/command_queue.hpp"

#include <utility>

#include "common/message/codes/controller.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/replica/attribute_changes.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"

namespace relevo::controller {
namespace {

/// The connection of the commands that the controller submits itself. No client has this number.
constexpr ConnectionId internal_client{0};

/// An agent waits this long for a write of a transient attribute, before the write continues without it.
constexpr std::chrono::seconds longest_attribute_wait{2};
/// The time to send and store a change after the fence that it has waited for.
constexpr std::chrono::seconds time_after_fence{10};

/// Returns whether a fence of the node is running, and the one before it has not failed.
bool is_first_fence_running(const Replica& replica, NodeId node) {
  const auto name = replica.name_of(node);
  bool is_running = false, has_failed = false;
  for (const auto& entry : replica.fences().entries()) {
    if (entry.record.target != name) continue;
    is_running = entry.is_pending_fence();
    if (!is_running) has_failed = entry.record.state == model::FenceState::failed;
  }
  return is_running && !has_failed;
}

Error membership_is_changing() { return {msg::controller::synchronizing(), ErrorKind::try_again}; }

Error not_connected() { return {msg::controller::not_connected(), ErrorKind::try_again}; }

Error no_quorum_error(const Replica& replica) {
  if (const auto peer = replica.peer_that_may_be_ahead(); peer && replica.quorum().quorate)
    return {msg::controller::peer_may_be_newer(replica.name_of(*peer)), ErrorKind::no_quorum};
  return {msg::controller::no_quorum(replica.quorum_reason()), ErrorKind::no_quorum};
}

/// Returns the answer to a fence request, or nothing while the fence is pending.
std::optional<Answer> fence_answer(std::uint64_t number, const NodeView& node) {
  // A disconnected node cannot learn the outcome. The error says that the fence may still take effect.
  if (node.has_lost_cluster()) return Error{msg::controller::fence_outcome_unknown(), ErrorKind::timeout};
  const auto* entry = node.replica.fences().find(number);
  if (entry == nullptr) return Error{msg::controller::fence_record_missing(), ErrorKind::failed};
  const auto& record = entry->record;
  if (record.state == model::FenceState::pending) return std::nullopt;
  if (record.state == model::FenceState::success) return record;
  return Error{msg::controller::fence_failed(record.target, record.reason_message()), ErrorKind::failed};
}

}  // namespace

void CommandQueue::add(ConnectionId connection, std::uint64_t request, Body body, Instant now, bool needs_votes) {
  pending_.add(connection, request, Command{instance_, 0, std::move(body)}, now, request_limit_ + grace_, needs_votes);
}

void CommandQueue::submit(ConnectionId connection, std::uint64_t request, Body body, Instant now) {
  add(connection, request, std::move(body), now, /*needs_votes=*/true);
}

void CommandQueue::submit_internal(Body body, Instant now) { submit(internal_client, 0, std::move(body), now); }

void CommandQueue::submit_change(ConnectionId connection, std::uint64_t request, cib::Change change,
                                 const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  const bool synced = node.sync.is_synced();
  if (change.origin.empty()) change.origin = node.name();
  if (change.at.seconds == 0) change.at = turn.wall;
  // Only this node checks the limits. A refusal after ordering would make replicas of different releases diverge.
  if (auto ok = cib::check_limits(replica.cib(), change); !ok) {
    const bool may_be_stale = !synced && ok.error().kind != ErrorKind::invalid;
    return turn.reply(connection, request, may_be_stale ? membership_is_changing() : ok.error());
  }
  // Any synced partition may revoke a ticket. The revocation is remembered, because a later merge can discard it.
  if (const auto revoked = synced ? replica.revocations_without_votes(change) : TicketRevocations{}; !revoked.empty()) {
    for (const auto& [ticket, states] : revoked)
      revocations_.try_emplace(ticket, states).first->second.after = states.after;
    return add(connection, request, std::move(change), turn.now, /*needs_votes=*/false);
  }
  // If the peer is unclean, its fence may need this change. follow_repair() refuses the change otherwise.
  if (synced && replica.takes_only_attributes() && !replica.peer_to_fence_first() &&
      !changes_only_attributes(replica.cib(), change))
    return turn.reply(connection, request, no_quorum_error(replica));
  submit(connection, request, std::move(change), turn.now);
}

void CommandQueue::client_gone(ConnectionId connection) {
  pending_.client_gone(connection);
  std::erase_if(fence_waiters_, [&](const auto& waiter) { return waiter.connection == connection; });
}

void CommandQueue::serve_own_attributes(bool is_stopping, const NodeView& node, OwnAttributes& own_attributes,
                                        Turn& turn) {
  if (!node.sync.is_synced()) return answer_without_cluster(is_stopping, node, own_attributes, turn);
  const auto& replica = node.replica;
  // A change that the partition cannot accept is refused at once during a local stop. An agent that waited for it
  // would delay the stop of its own resource.
  if (is_stopping && replica.quorum().quorate && !replica.may_change() && !replica.takes_only_attributes())
    turn.reply(pending_.refuse_changes(not_connected()));
  answer_delayed_attribute_writes(node, own_attributes, turn);
  // Writes that were answered locally are sent now. They override the replicated values until they have been applied.
  for (auto& write : own_attributes.take_unsent(node.name())) submit_internal(std::move(write), turn.now);
  if (!pending_.has_attribute_write(internal_client)) own_attributes.confirm_writes();
  own_attributes.update_from(replica.cib(), node.uuid());
}

// After a node has died, nothing is delivered until its loss is detected. With a long `token`, the monitor of a healthy
// resource would time out in a write of its promotion score. The writes stay queued ahead of the monitor's result.
void CommandQueue::answer_delayed_attribute_writes(const NodeView& node, OwnAttributes& own_attributes, Turn& turn) {
  const auto oldest = pending_.oldest_attribute_write(node.name(), internal_client);
  if (!oldest || turn.now < *oldest + longest_attribute_wait) return;
  for (const auto& delayed : pending_.hand_over_attribute_writes(node.name(), internal_client)) {
    const auto& write = std::get<AttributeRequest>(delayed.command.what);
    own_attributes.write(write.name, write.value);  // the agent may read it next
    turn.reply(delayed.connection, delayed.request, Done{});
  }
}

void CommandQueue::answer_without_cluster(bool is_stopping, const NodeView& node, OwnAttributes& own_attributes,
                                          Turn& turn) {
  // Agents write transient attributes in probes and stops, and the node may have to finish that operation before it
  // can join. Writes of this node's own attributes are therefore applied locally and acknowledged. That is safe,
  // because they are sent to the cluster after the next sync.
  for (const auto& taken : pending_.take_attribute_writes(node.name())) {
    const auto& write = std::get<AttributeRequest>(taken.command.what);
    own_attributes.write(write.name, write.value);
    turn.reply(taken.connection, taken.request, Done{});
  }
  // Other requests normally wait for the sync. An agent that sent one would delay the stop of its own resource.
  const bool is_disconnected =
      node.sync.is_excluded() || (!node.membership.is_connected() && !node.sync.offline_reason().empty());
  if (!is_stopping && !is_disconnected) return;
  const auto error = not_connected();
  turn.reply(pending_.refuse_attribute_writes(error));
  if (is_stopping) turn.reply(pending_.refuse_unsent(error));
}

void CommandQueue::expire(const Replica& replica, Turn& turn) {
  if (const auto peer = pending_.is_empty() ? std::nullopt : replica.unfenced_peer();
      peer && is_first_fence_running(replica, *peer))
    pending_.extend_changes(turn.now + time_after_fence);
  for (auto& late : pending_.expire(turn.now)) {
    // In a two-node cluster, a change waits until the lost peer has been fenced. The error then names that peer.
    auto* error = std::get_if<Error>(&late.answer);
    if (const auto peer = replica.unfenced_peer(); peer && error != nullptr && error->kind == ErrorKind::try_again)
      *error = Error(msg::controller::peer_not_fenced(replica.name_of(*peer)), ErrorKind::try_again);
    else if (error != nullptr && error->kind == ErrorKind::try_again && replica.takes_only_attributes())
      *error = no_quorum_error(replica);
    else if (error != nullptr && error->kind == ErrorKind::try_again && replica.quorum().quorate &&
             !replica.seniority().empty() && !replica.is_enough(replica.seniority()))
      *error = Error(msg::controller::too_few_resource_managers(), ErrorKind::try_again);
    turn.out.replies.push_back(std::move(late));
  }
}

void CommandQueue::follow_repair(const FenceRepair& repair, NodeId peer, const Replica& replica, Turn& turn) {
  const auto name = replica.name_of(peer);
  switch (repair.state()) {
    case FenceRepair::State::unrelated:
      if (replica.takes_only_attributes()) turn.reply(pending_.refuse_held(no_quorum_error(replica)));
      return;
    case FenceRepair::State::running:
      return pending_.extend_changes(turn.now + time_after_fence);
    case FenceRepair::State::failed:
      return turn.reply(
          pending_.refuse_changes({msg::controller::repair_failed(name, repair.failure()), ErrorKind::failed}));
  }
}

void CommandQueue::repeat_lost_revocations(const NodeView& node, Turn& turn) {
  if (revocations_.empty() || !node.replica.may_change()) return;
  if (auto lost = lost_revocations(node.replica.cib(), std::exchange(revocations_, {})); !lost.empty())
    add(internal_client, 0, cib::Change{std::move(lost), node.name(), "crm_ticket", "root", turn.wall}, turn.now,
        /*needs_votes=*/false);
}

void CommandQueue::refuse_impossible_changes(const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  if (!replica.quorum().quorate) {
    // Every member would refuse the change when it is ordered. During the grace period the change waits instead,
    // because an agent whose write fails would report a failure.
    const bool awaits_witness = replica.quorum().witness && replica.quorum().in_doubt;
    if (!replica.takes_only_attributes() && !node.grace.is_running(turn.now) && !awaits_witness)
      turn.reply(pending_.refuse_changes(no_quorum_error(replica)));
  } else if (replica.may_act() && replica.misses_memory()) {
    // The quorum depends on a node with a new disk. An absent node may have changes that would replace this one.
    turn.reply(pending_.refuse_changes({msg::controller::absent_node_may_be_newer(), ErrorKind::no_quorum}));
  }
}

void CommandQueue::send_unsent(const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  // With quorum but too few resource managers, changes wait for the others. Cleanups and transient attributes belong
  // to the status, so they are sent at once in every partition.
  const bool may_change = replica.may_change();
  // A peer that returns to the ring may be ahead until its sync. A change that has waited for it must keep waiting.
  if (replica.quorum().quorate && replica.takes_only_attributes())
    pending_.hold_if([&](const cib::Change& change) { return !changes_only_attributes(replica.cib(), change); });
  for (auto& command : pending_.take_unsent(may_change || replica.takes_only_attributes(), may_change)) {
    const auto* write = std::get_if<AttributeRequest>(&command.what);
    const bool is_safe = std::holds_alternative<cib::Change>(command.what) ||
                         (write != nullptr && write->name == model::unmanaged_resources_attribute);
    node.send(command, turn, is_safe ? groups::Guarantee::safe : groups::Guarantee::agreed);
  }
}

void CommandQueue::on_applied(const groups::Member& from, const Command& command, CommandOutcome outcome,
                              const Disks& disks, const NodeView& node, Turn& turn) {
  if (from != node.membership.me() || command.instance != instance_) return;
  auto* waiting = pending_.find(command.id);
  if (waiting == nullptr) return;
  if (outcome.fence != 0) {
    fence_waiters_.push_back({waiting->connection, waiting->request, outcome.fence});
    (void)pending_.finish(command.id, Done{});  // answer_fence_requests() sends the reply
    return;
  }
  // A change of the configuration is acknowledged only after it has been stored.
  const bool for_disk =
      std::holds_alternative<cib::Version>(outcome.answer) && (outcome.configuration_changed || outcome.repeated);
  if (for_disk) {
    waiting->applied = on_disk(node.replica.cib().version());
    if (node.replica.takes_only_attributes() && !outcome.repeated) attribute_changes_.insert(command.id);
    acknowledge_stored(disks, node, turn);
    return;
  }
  const auto* refused = std::get_if<Error>(&outcome.answer);
  if (refused != nullptr && refused->kind == ErrorKind::no_quorum &&
      std::holds_alternative<cib::Change>(command.what)) {
    // The other of two nodes was lost after the change had been sent. Like a later change, it waits for the fence.
    const auto& replica = node.replica;
    if (replica.quorum().quorate && replica.unfenced_peer() && waiting->needs_votes && !replica.takes_only_attributes())
      return PendingCommands::hold_back(*waiting);
    // The change was sent while there was quorum. This partition refuses it, but another one may have accepted it.
    outcome.answer = in_doubt(refused->reason);
  }
  if (auto done = pending_.finish(command.id, std::move(outcome.answer))) turn.out.replies.push_back(std::move(*done));
}

void CommandQueue::acknowledge_stored(const Disks& disks, const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  const bool synced = node.sync.is_synced();
  // A partition that accepts only attributes acknowledges such a write when all its members have stored it. The write
  // may be lost in a later merge, but the agent that made it cannot wait.
  std::erase_if(attribute_changes_, [&](std::uint64_t id) {
    const auto* waiting = pending_.find(id);
    if (waiting == nullptr || !replica.takes_only_attributes()) return true;
    const auto stored = synced ? disks.lowest(replica.seniority()) : std::nullopt;
    if (!stored || !waiting->applied || *stored < *waiting->applied) return false;
    if (auto done = pending_.finish(id, *waiting->applied)) turn.out.replies.push_back(std::move(*done));
    return true;
  });
  // Nothing else is acknowledged without the right to change. Another partition may have that right, and its
  // configuration would replace this one.
  if (!synced || !replica.is_quorum_current() || !replica.may_change()) return;
  // A member with a failed disk is not waited for. That is safe as long as the other members have the votes that a
  // change needs, because every later majority then includes a node that has stored the change.
  auto writers = replica.seniority();
  std::erase_if(writers, [&](const auto& m) { return replica.disk_trouble(m.node).has_value(); });
  if (!replica.is_enough(writers)) {
    // The node whose disk works is about to claim the vote of the witness.
    const auto& quorum = replica.quorum();
    if (quorum.witness && quorum.witness->holder == NodeId{} && quorum.device_alive && !writers.empty()) return;
    const auto why = msg::controller::change_not_stored(join_messages(cib::notices(replica.cib()), "; "));
    return turn.reply(pending_.answer_applied({why, ErrorKind::timeout}));
  }
  if (const auto lowest = disks.lowest(writers)) turn.reply(pending_.stored_everywhere(*lowest));
}

void CommandQueue::answer_fence_requests(const NodeView& node, Turn& turn) {
  std::erase_if(fence_waiters_, [&](const FenceWaiter& waiter) {
    auto answer = fence_answer(waiter.number, node);
    if (answer) turn.reply(waiter.connection, waiter.request, std::move(*answer));
    return answer.has_value();
  });
}

void CommandQueue::drop_internal_replies(Turn& turn) {
  std::erase_if(turn.out.replies, [](const Reply& reply) { return reply.connection == internal_client; });
}

}  // namespace relevo::controller
