// The read-only state on which the parts of the controller base their decisions.
#pragma once

#include <chrono>
#include <set>
#include <string>

#include "resmgr/controller/local/grace_period.hpp"
#include "resmgr/controller/local/local.hpp"
#include "resmgr/controller/local/local_plan.hpp"
#include "resmgr/controller/node/membership_connection.hpp"
#include "resmgr/controller/node/synchronizer.hpp"
#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// What this node knows about itself and the cluster. A view is made for one call and must not be stored.
struct NodeView {
  const Replica& replica;
  const MembershipConnection& membership;
  const Synchronizer& sync;
  const LocalHistory& local;
  const GracePeriod& grace;
  const std::set<std::string>& unmanaged;  ///< the active resources that the cluster must not stop
  std::chrono::seconds utc_offset;         ///< for the evaluation of rules
  bool in_safe_mode;                       ///< nothing may run the scheduler or evaluate rules
  bool has_unconfirmed_unmanaged = false;  ///< see UnmanagedResources

  /// Returns this node's ID.
  [[nodiscard]] NodeId id() const { return membership.me().node; }
  /// Returns this node's name.
  [[nodiscard]] const std::string& name() const { return membership.name(); }
  /// Returns this node's ID in the CIB.
  [[nodiscard]] std::string uuid() const { return replica.uuid_of(id()); }
  /// Returns whether this node has lost its membership daemon or is excluded. Its replica then receives no updates.
  [[nodiscard]] bool has_lost_cluster() const { return !membership.is_connected() || sync.is_excluded(); }
  /// Returns whether a managed resource is or may be active on this node.
  [[nodiscard]] bool has_to_stop() const { return local.has_actives_besides(unmanaged); }
  /// Returns the input for a plan that this node makes without a DC.
  [[nodiscard]] LocalView local_view(WallTime wall) const {
    return {replica.cib(), name(), local.actives(), wall, utc_offset, !in_safe_mode, has_unconfirmed_unmanaged};
  }
  /// Adds a multicast to the step's output.
  void send(const Message& message, Turn& turn, groups::Guarantee guarantee = groups::Guarantee::agreed) const {
    turn.send(message, guarantee);
  }
};

}  // namespace relevo::controller
