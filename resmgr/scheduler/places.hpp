// Placement: assigns a node and a role to each instance, and decides which nodes are fenced. Later stages derive the
// actions that reach this state.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/scheduler/ledger.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// The reason for the placement of an instance, or for the lack of one.
enum class Outcome : std::uint8_t {
  best,             ///< The node has the highest total among the available nodes.
  stays_unmanaged,  ///< It is unmanaged, in maintenance mode or frozen by a ticket. If stopped, it gets no node.
  stays_blocked,    ///< It has failed with on-fail=block, or multiple-active=block applies.
  stays_pending,    ///< Its node is unreachable and is not fenced in this plan.
  // With the following values, the instance gets no node.
  disabled,  ///< target-role=Stopped or stop-all-resources=true.
  orphan,    ///< The resource is not configured.
  surplus,   ///< The instance exceeds clone-max or the number of available nodes.
  no_quorum,
  failed,          ///< multiple-active=stop_only applies, or a failed connection waits for reconnect_interval.
  no_node,         ///< No available node has a total of 0 or more.
  no_capacity,     ///< No allowed node has enough free capacity.
  leader_stopped,  ///< It must run with `because_of`, which gets no node.
  member_stopped,  ///< `because_of`, an earlier member of its group, gets no node.
  not_wanted,      ///< The initial value, which remains if no rule places the instance.
};

/// The reason why a placed instance must not be started or promoted in this plan. It does not stop an active instance.
enum class Hold : std::uint8_t { none, no_quorum, no_fence_device, node_pending };

/// The current and the target state of one instance.
struct Place {
  /// The current node. If the instance is active on several nodes, this is the target of a completed live migration,
  /// else the assigned node if it is one of them, else the first. Instance::active lists all of them.
  std::optional<NodeIndex> now{};
  Role role_now = Role::stopped;
  /// The assigned node. For a held instance, it is the current node.
  std::optional<NodeIndex> wanted{};
  Role role_wanted = Role::stopped;
  Outcome outcome = Outcome::not_wanted;
  Hold hold = Hold::none;
  bool must_leave = false;  ///< Its base score on `now` is negative, so it stops even if it cannot start elsewhere.
  Decision decided_by = Decision::none;       ///< The criterion that selected `wanted`.
  std::optional<ResourceIndex> because_of{};  ///< See Outcome.
  /// The resource whose scores selected the node: the primitive itself, its clone or bundle, or the first group member.
  std::optional<ResourceIndex> chosen_by{};

  /// Returns whether the instance is held, which means that the plan must neither start, stop nor move it.
  [[nodiscard]] bool is_held() const {
    return outcome == Outcome::stays_unmanaged || outcome == Outcome::stays_blocked ||
           outcome == Outcome::stays_pending;
  }
};

/// The decisions about one node.
struct Fate {
  bool takes_resources = false;  ///< The node is available. See Choosing::takes().
  /// The node is fenced in this plan. It is unclean, or it is a remote node whose connection cannot be recovered.
  bool fence = false;
  FenceCause cause = FenceCause::none;
  std::optional<InstanceIndex> subject{};  ///< The instance that `cause` refers to.
};

/// The result of placement.
struct Places {
  Table<InstanceIndex, Place> places;  ///< One row for each row of Facts::instances.
  Table<NodeIndex, Fate> fates;        ///< One row for each row of Facts::nodes.
  Ledger ledger;
  Notes notes;
};

/// Places all instances. The result depends only on `facts`.
[[nodiscard]] Places find_places(const Facts& facts);

}  // namespace relevo::scheduler
