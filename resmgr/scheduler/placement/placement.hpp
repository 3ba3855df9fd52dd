// Placement: assigns a node and a role to each instance, and decides which nodes are fenced. Later stages derive the
// actions that reach this state.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/scores/score_log.hpp"

namespace relevo::scheduler {

/// The reason for the placement of an instance, or for the lack of one.
enum class Outcome : std::uint8_t {
  best,            ///< The node has the highest total among the available nodes.
  held_unmanaged,  ///< It is unmanaged, in maintenance mode or frozen by a ticket. If stopped, it gets no node.
  held_blocked,    ///< It has failed with on-fail=block, or multiple-active=block applies.
  held_pending,    ///< Its node is unreachable and is not fenced in this plan.
  // With the following values, the instance gets no node.
  disabled,  ///< target-role=Stopped or stop-all-resources=true.
  orphan,    ///< The resource is not configured.
  surplus,   ///< The instance exceeds clone-max or the number of available nodes.
  no_quorum,
  failed,           ///< multiple-active=stop_only applies, or a failed connection waits for reconnect_interval.
  no_node,          ///< No available node has a total of 0 or more.
  no_capacity,      ///< No allowed node has enough free capacity.
  primary_stopped,  ///< It must run with `because_of`, which gets no node.
  member_stopped,   ///< `because_of`, an earlier member of its group, gets no node.
  undecided,        ///< The initial value, which remains if no rule places the instance.
};

/// The reason why a placed instance must not be started or promoted in this plan. It does not stop an active instance.
enum class StartBlocker : std::uint8_t { none, no_quorum, no_fence_device, node_pending };

/// The current and the target state of one instance.
struct Assignment {
  /// The current node. If the instance is active on several nodes, this is the target of a completed live migration,
  /// else the assigned node if it is one of them, else the first. Instance::active lists all of them.
  std::optional<NodeIndex> current{};
  Role current_role = Role::stopped;
  /// The assigned node. For a held instance, it is the current node.
  std::optional<NodeIndex> assigned{};
  Role assigned_role = Role::stopped;
  Outcome outcome = Outcome::undecided;
  StartBlocker blocker = StartBlocker::none;
  bool must_leave = false;  ///< Its base score on `current` is negative, so it stops even if it cannot start elsewhere.
  Decision decided_by = Decision::none;       ///< The criterion that selected `assigned`.
  std::optional<ResourceIndex> because_of{};  ///< See Outcome.
  /// The resource whose scores selected the node: the primitive itself, its clone or bundle, or the first group member.
  std::optional<ResourceIndex> chosen_by{};

  /// Returns whether the instance is held, which means that the plan must neither start, stop nor move it.
  [[nodiscard]] bool is_held() const {
    return outcome == Outcome::held_unmanaged || outcome == Outcome::held_blocked || outcome == Outcome::held_pending;
  }
};

/// One row for each row of ClusterState::instances.
using Assignments = Table<InstanceIndex, Assignment>;

/// The decisions about one node.
struct NodeDecision {
  bool available = false;  ///< The node is available. See is_available().
  /// The node is fenced in this plan. It is unclean, or it is a remote node whose connection cannot be recovered.
  bool fence = false;
  FenceCause cause = FenceCause::none;
  std::optional<InstanceIndex> subject{};  ///< The instance that `cause` refers to.
};

/// The result of placement.
struct PlacementResult {
  Assignments assignments;
  Table<NodeIndex, NodeDecision> nodes;  ///< One row for each row of ClusterState::nodes.
  ScoreLog score_log;
  Notes notes;
};

/// Places all instances. The result depends only on `cluster`.
[[nodiscard]] PlacementResult place_resources(const ClusterState& cluster);

}  // namespace relevo::scheduler
