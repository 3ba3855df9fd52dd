// Lists what may prevent a move of a resource. The caller simulates the removal of each to find those that do.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "resmgr/explain/explain.hpp"

namespace relevo::explain {

/// A constraint, a setting or a state that may keep a resource off a node.
struct MoveObstacle {
  UserMessage cause;                             ///< `the location constraint 'X' bans 'web' from n2`
  std::string command;                           ///< removes the obstacle; empty if no command should be suggested
  std::function<Status(cib::Document&)> remove;  ///< has the effect of the command on a copy of the CIB
  bool separates_resources = false;              ///< the command deletes a mandatory colocation
};

/// Returns the possible obstacles to a move of `resource` to any of `nodes`. The least drastic removals come first.
[[nodiscard]] std::vector<MoveObstacle> move_obstacles(const SchedulerRun& scheduler_run,
                                                       scheduler::ResourceIndex resource,
                                                       const std::vector<scheduler::NodeIndex>& nodes);

/// A resource that another one must run with.
struct ColocationPrimary {
  std::string resource;
  bool is_promoted = false;  ///< the other resource follows the promoted instance
  UserMessage cause;         ///< names the constraints between the two
};

/// Returns the resources that `resource` follows because of mandatory colocations, with the nearest first.
[[nodiscard]] std::vector<ColocationPrimary> colocation_primaries(const scheduler::ClusterState& cluster,
                                                                  scheduler::ResourceIndex resource);

}  // namespace relevo::explain
