// Tracks whether the peer of one of two nodes may have acknowledged changes without it.
// docs/internals/fencing.md, "Two nodes", describes the rules.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/controller/replica/node_table.hpp"

namespace relevo::controller {

/// The replicated state that the two-node rules read. A view is made for one call and must not be stored.
struct ReplicaView {
  const SharedCib& cib;
  const NodeTable& nodes;
  const Partition& partition;
};

/// Returns the lost peer of a `two_node` cluster if it has yet to be fenced.
///
/// Both halves have quorum until then, and a change that either acknowledged would be lost if that half lost the race.
[[nodiscard]] std::optional<NodeId> unfenced_peer(const ReplicaView& state);

/// Keeps a lone node from accepting a change, or from outranking its peer, with an outdated CIB (rule P7).
///
/// This state is not replicated. It affects only the decisions of a node that is the only member.
class TwoNodeState {
 public:
  /// Sets what the disk has stored for unranked_epochs().
  void start(std::uint64_t unranked_epochs) { unranked_epochs_ = unranked_epochs; }
  /// Examines a new Totem ring, before its quorum is known.
  void on_ring(const ReplicaView& state);
  /// Examines a report of the quorum.
  void on_quorum(const QuorumView& before, const QuorumView& now);
  /// Records that the other member may continue without this process, and acknowledge changes that it never sees.
  void on_left_behind(const Partition& partition);
  /// Follows the arbiter's vote. Returns whether this node has the newest CIB and may raise its lineage.
  [[nodiscard]] bool track_arbiter_vote(const ReplicaView& state);
  /// Detects that this process continues alone, although it may have missed changes.
  void track_unseen_peer(const ReplicaView& state);
  /// Records a change of the configuration that has raised the epoch by `epochs`.
  void on_change(const ReplicaView& state, bool had_full_rights, std::uint64_t epochs);
  /// Records a successful fence. `can_still_fence` means that the peer keeps running and can power this node off.
  void on_peer_fenced(NodeId peer, bool can_still_fence);
  /// Records an administrator's confirmation that the peer is off.
  void on_peer_confirmed(const ReplicaView& state, NodeId peer);
  /// Restores what this node knew in the same tenure. `is_newest` means that its CIB has every change of the peer.
  void resume(const Partition& partition, NodeId peer, bool is_newest);

  /// Returns the peer if it may have acknowledged changes that this node lacks, or can still power this node off.
  [[nodiscard]] std::optional<NodeId> peer_that_may_be_ahead(const ReplicaView& state) const;
  /// Returns whether the peer may have acknowledged changes while this process was not in sync.
  [[nodiscard]] bool has_unseen_peer() const { return unseen_peer_.has_value(); }
  /// Returns whether fencing this node lets this CIB outrank the node's own.
  [[nodiscard]] bool wins_by_fencing(const ReplicaView& state, NodeId node) const;
  /// Returns how far the epoch has risen while the peer may have been ahead. Those attribute changes must not outrank
  /// the changes that the peer has acknowledged.
  [[nodiscard]] std::uint64_t unranked_epochs() const { return unranked_epochs_; }

 private:
  /// Tells whether this node's CIB is current when the node is alone with the arbiter.
  enum class Currency : std::uint8_t {
    unknown,    ///< the peer may have continued alone
    shared,     ///< in sync with the peer, and no other node can have had the arbiter's vote since
    newest,     ///< this node continued alone from `shared`, so the peer cannot have
    confirmed,  ///< an administrator has confirmed that the peer is off, or the tenure has continued
  };
  [[nodiscard]] bool may_have_missed_changes_of(const ReplicaView& state, NodeId peer) const;

  Currency currency_ = Currency::unknown;
  std::optional<NodeId> still_fencing_peer_;  ///< see on_peer_fenced()
  std::optional<NodeId> unseen_peer_;
  std::optional<RingId> left_behind_in_;  ///< set until this process is in sync with another one
  std::uint64_t unranked_epochs_ = 0;
  bool was_unblocked_ = false;  ///< this node gained quorum alone, because the wait for all nodes was canceled
};

}  // namespace relevo::controller
