// The Totem ring and the quorum, as the membership daemon has last reported them, and the rights that follow from them.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/view.hpp"
#include "membership/groups/types.hpp"

namespace relevo::controller {

/// The partition that this node is in.
struct Partition {
  Configuration ring;
  std::vector<NodeId> together;  ///< while the ring breaks up: the nodes that still receive its messages
  bool has_grown = false;        ///< `ring` has a node that did not come from the previous ring with this one
  QuorumView quorum;
  bool is_established = false;  ///< no node in reach can have a newer state than the synced members
  bool is_in_sync = false;      ///< false during a sync, when the known members are those of an older state

  /// Returns whether the node is in the Totem ring.
  [[nodiscard]] bool contains(NodeId node) const;
  /// Returns whether the partition has quorum, and its state is the cluster's.
  [[nodiscard]] bool may_act() const { return quorum.quorate && is_established; }
  /// Returns whether the quorum counts only this node.
  [[nodiscard]] bool is_alone() const { return quorum.members.size() == 1; }
  /// Returns whether the quorum is that of `ring`. The quorum of a new ring is reported after its departures.
  [[nodiscard]] bool has_quorum_report() const { return quorum.ring == ring.ring; }
  /// Returns whether half of the nodes or fewer can have quorum, while the other nodes have none.
  ///
  /// A majority shares a member with every earlier majority, and that member brings the newer state. These partitions
  /// have no such guarantee.
  [[nodiscard]] bool can_minority_act() const {
    return quorum.device_configured || quorum.auto_tie_breaker || quorum.last_man_standing;
  }
  /// Returns the votes of these members' nodes.
  [[nodiscard]] std::uint32_t votes_of(const std::vector<groups::Member>& members) const;
  /// Returns the expected votes without those of the arbiter.
  [[nodiscard]] std::uint32_t votes_of_nodes() const;
  /// Returns whether these members have the votes that a change needs.
  [[nodiscard]] bool is_enough(const std::vector<groups::Member>& members) const;
};

}  // namespace relevo::controller
