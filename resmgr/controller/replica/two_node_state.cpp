// Decides whether one of two nodes may accept changes alone. Each condition names the loss that it prevents.
#include "resmgr/controller/replica/two_node_state.hpp"

namespace relevo::controller {
namespace {

/// A node with a new disk has an empty CIB, which does not show the fence devices of its cluster.
bool may_have_fence_device(const ReplicaView& state, NodeId self) {
  return !state.nodes.is_proven(self) || state.cib.has_fence_device();
}

/// Returns whether this is one of two nodes, and only the arbiter's vote can give it quorum.
bool is_alone_with_arbiter(const ReplicaView& state) {
  const auto& partition = state.partition;
  return partition.quorum.device_configured && partition.is_alone() && partition.votes_of_nodes() == 2;
}

}  // namespace

std::optional<NodeId> unfenced_peer(const ReplicaView& state) {
  const auto& [cib, nodes, partition] = state;
  if (!partition.quorum.two_node || !partition.is_alone()) return std::nullopt;
  for (const auto& [node, name] : nodes.names()) {
    if (node == partition.quorum.members.front() || !nodes.is_unclean(cib, node)) continue;
    // With wait_for_all, track_unseen_peer() covers a node that this process has never seen.
    if (partition.quorum.wait_for_all && !nodes.standing_of(cib, node)) continue;
    // Without a device the wait would never end, and no device could be added.
    if (cib.has_fence_device()) return node;
  }
  return std::nullopt;
}

void TwoNodeState::on_ring(const ReplicaView& state) {
  const auto& partition = state.partition;
  if (partition.ring.members.size() <= 1) return;
  still_fencing_peer_.reset();
  // The peer may have continued before this process could act, or it may have won the fence race. Its changes would
  // be lost if the ring split again before the sync, and this node then fenced it.
  if (!left_behind_in_ && (!partition.is_established || unfenced_peer(state))) left_behind_in_ = partition.ring.ring;
}

void TwoNodeState::on_quorum(const QuorumView& before, const QuorumView& now) {
  if (now.members.size() != 1)
    was_unblocked_ = false;
  else if (now.quorate && !before.quorate && before.members.size() == 1)
    was_unblocked_ = true;
}

void TwoNodeState::on_left_behind(const Partition& partition) {
  if (!left_behind_in_) left_behind_in_ = partition.ring.ring;
  // A peer in the Totem ring may have loaded this state, and can then continue alone.
  if (currency_ == Currency::shared || partition.ring.members.size() > 1) currency_ = Currency::unknown;
}

// The arbiter gives its vote to one node at a time. If this node has held the vote without a break since it was last
// in sync with its peer, the peer cannot have acknowledged a change. After any break, the peer may have done so.
bool TwoNodeState::track_arbiter_vote(const ReplicaView& state) {
  const auto& [cib, nodes, partition] = state;
  if (!partition.quorum.quorate) {
    // While the vote is in doubt, the arbiter gives it to no other node.
    if (!partition.quorum.in_doubt && currency_ == Currency::shared) currency_ = Currency::unknown;
    return false;
  }
  // The members or the votes may still be those of the previous ring.
  if (!partition.is_in_sync || !partition.is_established || !partition.has_quorum_report()) return false;
  if (partition.quorum.members.size() > 1 && nodes.members().size() > 1) currency_ = Currency::shared;
  if (!is_alone_with_arbiter(state)) return false;
  // A witness gives its vote only to a node that has every acknowledged change, unless that node has lost its CIB.
  const auto self = partition.quorum.members.front();
  if (partition.quorum.witness && partition.quorum.witness->holder == self && nodes.is_proven(self)) {
    currency_ = Currency::newest;
    unseen_peer_.reset();
  }
  // If the lineage equals the number of this single-node ring, this node raised it before its process restarted.
  if (currency_ == Currency::shared || cib.lineage() == partition.ring.ring.seq) currency_ = Currency::newest;
  // The peer may still store attributes on its own, and its version must not outrank this one.
  return currency_ == Currency::newest;
}

// The peer may have acknowledged changes while this process was down, disconnected or left out of a sync. Fencing the
// peer does not bring them here.
void TwoNodeState::track_unseen_peer(const ReplicaView& state) {
  const auto& [cib, nodes, partition] = state;
  const bool has_other_member = nodes.members().size() > 1;
  // A sync has brought the peer's changes, or the peer was removed and its changes are no longer wanted.
  if (has_other_member || (unseen_peer_ && !nodes.names().contains(*unseen_peer_))) unseen_peer_.reset();
  if (partition.is_in_sync && has_other_member) {
    left_behind_in_.reset();
    unranked_epochs_ = 0;
  }
  // Without quorum no change is accepted anyway. A decision now would use up `left_behind_in_` too early.
  if (has_other_member || !partition.quorum.quorate || !partition.has_quorum_report() || unseen_peer_) return;
  // Without fencing, both halves of a split accept changes by design, unless there is a witness.
  const bool has_witness = partition.quorum.witness.has_value();
  if (!cib.is_fencing_enabled() && !has_witness) return;
  // A peer in the ring may be about to join the sync, and then it is no longer unseen.
  if (!partition.is_alone() && !(partition.is_in_sync && partition.is_established)) return;
  for (const auto& [node, name] : nodes.names())
    if (!nodes.is_member(node) && may_have_missed_changes_of(state, node) &&
        (has_witness || may_have_fence_device(state, nodes.members().front().node)))
      unseen_peer_ = node;
  left_behind_in_.reset();
}

bool TwoNodeState::may_have_missed_changes_of(const ReplicaView& state, NodeId peer) const {
  const auto& [cib, nodes, partition] = state;
  const auto& ring = partition.ring.ring;
  // With an arbiter, peer_that_may_be_ahead() covers a peer outside the Totem ring.
  if (partition.quorum.device_configured)
    return partition.votes_of_nodes() == 2 && partition.contains(peer) && currency_ == Currency::unknown;
  // Without wait_for_all, or after `relevo quorum unblock`, the administrator has chosen to start without the peer.
  if (!partition.quorum.two_node || !partition.quorum.wait_for_all || was_unblocked_) return false;
  // The peer's resource manager is silent, but it may have continued while this one was away.
  if (partition.contains(peer)) return left_behind_in_.has_value();
  // If the lineage equals the number of this ring, the previous process has won the fence race in it.
  if (cib.lineage() == ring.seq) return false;
  // A peer that was already absent in this ring cannot have acknowledged anything since.
  return !nodes.standing_of(cib, peer) || left_behind_in_.value_or(ring) != ring;
}

void TwoNodeState::on_change(const ReplicaView& state, bool had_full_rights, std::uint64_t epochs) {
  if (had_full_rights) unranked_epochs_ = 0;
  // A node that was in sync and has cut its peer off from the storage must win, so its changes count.
  else if (peer_that_may_be_ahead(state) && (unseen_peer_ || !still_fencing_peer_))
    unranked_epochs_ += epochs;
}

void TwoNodeState::on_peer_fenced(NodeId peer, bool can_still_fence) {
  still_fencing_peer_ = can_still_fence ? std::optional(peer) : std::nullopt;
}

void TwoNodeState::on_peer_confirmed(const ReplicaView& state, NodeId peer) {
  // The administrator accepts the risk that the peer has newer changes, so a lone node may accept changes again.
  if (still_fencing_peer_ == peer) still_fencing_peer_.reset();
  if (unseen_peer_ == peer) unseen_peer_.reset();
  if (peer_that_may_be_ahead(state)) currency_ = Currency::confirmed;
}

void TwoNodeState::resume(const Partition& partition, NodeId peer, bool is_newest) {
  if (is_newest) {
    unseen_peer_.reset();
    was_unblocked_ = true;
    // The lineage is not raised again, because the earlier right to change may have come from a confirmation.
    if (currency_ == Currency::unknown) currency_ = Currency::confirmed;
  } else if (partition.quorum.two_node && !still_fencing_peer_) {
    // The daemon canceled wait_for_all automatically. Rule P7 still applies, because the peer may have a newer CIB.
    unseen_peer_ = peer;
  }
}

std::optional<NodeId> TwoNodeState::peer_that_may_be_ahead(const ReplicaView& state) const {
  // This peer can still power this node off, and then acknowledge changes that replace those made here.
  if (still_fencing_peer_) return still_fencing_peer_;
  if (unseen_peer_) return unseen_peer_;
  // The arbiter's vote can pass from a failed node to a node with an older CIB.
  if (currency_ != Currency::unknown || !is_alone_with_arbiter(state)) return std::nullopt;
  for (const auto& [node, name] : state.nodes.names())
    if (node != state.partition.quorum.members.front()) return node;
  return std::nullopt;
}

// The halves of a two-node cluster have no member in common, so normally neither raises the lineage. The winner of the
// fence race may: a peer that was in sync has acknowledged no change since the split, so nothing is lost.
bool TwoNodeState::wins_by_fencing(const ReplicaView& state, NodeId node) const {
  const auto& [cib, nodes, partition] = state;
  if (!partition.quorum.two_node || !partition.is_in_sync || partition.contains(node)) return false;
  // The CIB of a peer that was never seen may be newer, and a peer that keeps running can still win the race.
  return nodes.standing_of(cib, node) && !unseen_peer_ && !still_fencing_peer_;
}

}  // namespace relevo::controller
