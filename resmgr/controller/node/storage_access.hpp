// Restores the storage access of a node that was fenced without notice (rule P13 in docs/internals/safety.md).
//
// A node learns of its own fence only from the nodes that ran it. If they have failed or forgotten, the node still
// counts as unfenced, and all its starts fail. After each loss of contact, it therefore asks the storage devices.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/controller/fencing/fence_job.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Keeps the doubt about this node's access in a transient attribute, so that it outlasts a restart of the process.
class StorageAccess {
 public:
  /// Records a new doubt, runs the query when it is due, and requests an unfencing if the access is lost.
  /// `instance` identifies this process.
  void advance(const NodeView& node, const JobContext& context, std::uint64_t instance, OwnAttributes& own_attributes,
               Turn& turn);
  /// Passes the result of a fence agent call to the query.
  void on_result(const OpResult& result, Instant now);
  /// Records that the fence with this number has left a peer running that may fence this node too.
  /// `may_be_mutual` means that it was a storage fence, and that the peer can do the same after a restart.
  void on_peer_cut_off(NodeId peer, std::uint64_t fence, bool may_be_mutual, OwnAttributes& own_attributes);
  /// Records a sync, which discards unordered calls. `has_met_peer` means that another node took part in it.
  void on_synced(bool has_met_peer, OwnAttributes& own_attributes);
  /// Ends the doubt, because this node has been unfenced. Returns whether operations may have run without access.
  [[nodiscard]] bool on_unfenced(OwnAttributes& own_attributes);
  /// Tells the DC that an unfencing of this node has failed, so that resources go to a node with access.
  static void on_unfencing_failed(OwnAttributes& own_attributes);

  /// Returns whether this node has cut off a peer that may still be running.
  [[nodiscard]] static bool has_running_peer(const OwnAttributes& own_attributes);
  /// Adds that fact to the attributes with which a new process starts.
  static void restore_contest(std::optional<AttributeMap>& attributes);

 private:
  /// Returns whether the peer has been confirmed as off or powered off since on_peer_cut_off().
  [[nodiscard]] bool has_peer_stopped(const Replica& replica) const;
  [[nodiscard]] std::optional<NodeId> running_peer(const Replica& replica) const;
  /// Makes a new query necessary, because the absent nodes have returned or are known to be off.
  void end_contest(OwnAttributes& own_attributes);
  void conclude(const fencer::Outcome& outcome, const NodeView& node, OwnAttributes& own_attributes, Turn& turn);

  std::optional<FenceJob> query_;
  Instant next_query_;
  std::uint64_t queries_ = 0;
  std::optional<NodeId> cut_off_peer_;  ///< unknown after a restart
  std::uint64_t contested_fence_ = 0;   ///< see on_peer_cut_off()
  bool owes_unfencing_ = false;         ///< a `status` may have replaced an `on` that a changed device needs
};

}  // namespace relevo::controller
