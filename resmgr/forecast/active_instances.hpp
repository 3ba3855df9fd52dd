// The one answer to "where does it run?". It reads the history as the scheduler does.
#pragma once

#include <string>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {

/// One instance of a primitive that is or may be active on one node. It may be starting, stopping or failed.
struct ActiveInstance {
  std::string primitive;
  std::string name;  ///< with the number of a clone instance, as in `web:0`
  int number = 0;
  std::vector<std::string> parents;  ///< the groups, clones and bundles that contain the primitive
  std::string node;
  std::string host;                ///< for a bundle node, the node that runs its container; otherwise `node`
  bool has_promoted_role = false;  ///< even if it has failed or its node is lost
  bool is_serving = false;         ///< it has started on an online node, and has not failed
  bool is_running = false;         ///< it is serving, is not stopping, and its node is not about to be fenced
  bool is_promoted = false;        ///< it is running in the promoted role
  bool is_managed = false;
  bool is_disabled = false;  ///< its effective target-role is Stopped
  /// It is an orphan, or the connection to a container. That may run on any node, so it does not locate the replica.
  bool is_auxiliary = false;

  /// Returns whether the instance is on this node, directly or in a container.
  [[nodiscard]] bool is_on(std::string_view node_name) const { return node == node_name || host == node_name; }
  /// Returns whether it belongs to this primitive or collection. The name can have an instance number.
  [[nodiscard]] bool is_part_of(std::string_view resource) const;
};
/// A list of instances, in configuration order.
using ActiveInstances = std::vector<ActiveInstance>;

/// Returns the active instances of a resource, or of all resources.
[[nodiscard]] ActiveInstances active_instances(const scheduler::ClusterState& cluster, std::string_view resource = {});

}  // namespace relevo::forecast
