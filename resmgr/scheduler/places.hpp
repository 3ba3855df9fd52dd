// Where everything goes: for each instance the node and role that it has and shall have. How it gets there is decided
// by others.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/scheduler/ledger.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Why an instance has the place that it has, or none.
enum class Outcome : std::uint8_t {
  best,             ///< the highest total among the nodes that can take it
  stays_unmanaged,  ///< not ours to touch: is-managed=false or maintenance. Without a place if it is stopped
  stays_blocked,    ///< a failure with on-fail=block, or multiple-active=block
  stays_pending,    ///< its node is neither reachable nor to be fenced in this plan
  // From here on it has no place.
  disabled,  ///< target-role=Stopped, stop-all-resources
  orphan,    ///< not configured (any more)
  surplus,   ///< more copies than nodes that can take one, or than clone-max
  no_quorum,
  failed,          ///< on-fail=stop, multiple-active=stop_only
  no_node,         ///< no available node has a total of 0 or more
  no_capacity,     ///< the nodes left are too small
  leader_stopped,  ///< `because_of` has no place, and it must be there
  member_stopped,  ///< `because_of`, an earlier member of its group, has no place
  not_wanted,      ///< everything else
};

/// Why something that has a place must not be started (or promoted) there in this plan. What runs is not touched by it.
enum class Hold : std::uint8_t { none, no_quorum, no_fence_device, node_pending };

/// Of one instance.
struct Place {
  /// Where it is. Active on several nodes: the one that counts (a migration's target, else the wanted one, else the
  /// first); the others are in Instance::active.
  std::optional<NodeIndex> now{};
  Role role_now = Role::stopped;
  /// Where it shall be. Held things (`stays_...`) shall be where they are.
  std::optional<NodeIndex> wanted{};
  Role role_wanted = Role::stopped;
  Outcome outcome = Outcome::not_wanted;
  Hold hold = Hold::none;
  bool must_leave = false;  ///< its own scores ban it from `now`: it stops there even if it cannot start elsewhere
  Decision decided_by = Decision::none;
  std::optional<ResourceIndex> because_of{};  ///< see Outcome
  /// Whose scores decided: the instance's own resource, or the clone, bundle or first member that chose for it.
  std::optional<ResourceIndex> chosen_by{};

  [[nodiscard]] bool is_held() const {
    return outcome == Outcome::stays_unmanaged || outcome == Outcome::stays_blocked ||
           outcome == Outcome::stays_pending;
  }
};

/// Of one node.
struct Fate {
  bool takes_resources = false;  ///< may be chosen; remote, guest and inner nodes: their connection has a place
  /// To be fenced in this plan: unclean in the facts, or a remote node that is lost because its connection gets no
  /// place.
  bool fence = false;
  FenceCause cause = FenceCause::none;
  std::optional<InstanceIndex> subject{};  ///< see FenceCause
};

struct Places {
  Table<InstanceIndex, Place> places;  ///< one a row of Facts::instances
  Table<NodeIndex, Fate> fates;        ///< one a row of Facts::nodes
  Ledger ledger;
  Notes notes;
};

[[nodiscard]] Places find_places(const Facts& facts);

}  // namespace relevo::scheduler
