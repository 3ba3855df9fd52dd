// Reads from the CIB what an update needs to know, and asks the forecast whether a node can be drained or stopped.
#pragma once

#include <functional>

#include "cli/plans/update/run.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/forecast/positions.hpp"

namespace relevo::cli::update {

/// The state of one cluster node.
struct NodeFacts {
  bool is_online = false, is_standby = false, is_empty = true;
  std::size_t services = 0;  ///< the instances that a drain would move or demote
  UserMessage defect{};      ///< a takeover check that has failed on the node
};

/// The forecast for the drain of one node.
struct Assessment {
  UserMessage refusal{};  ///< empty if the drain is safe
  std::vector<UserMessage> warnings{};
  Strings moves{};  ///< such as `web to node2`
};

/// The state of the cluster. It has only `obstacle` if the cluster is not running on this node.
struct ClusterFacts {
  UserMessage obstacle{};  ///< why no node may be drained now
  std::map<std::string, NodeFacts> nodes{};
  Services services{};  ///< all primitives that are not disabled
  std::vector<Failure> failures{};
  /// Predicts the standby of a node. With `stops`, it also predicts the stop of its daemons.
  std::function<Assessment(const std::string& node, bool stops)> assess{};
  UserMessage witness_problem{};  ///< set while the cluster has a witness that one of the nodes could not claim
  UserMessage mirror_problem{};   ///< set while a DRBD resource has only one current copy
};

/// Returns `running` without the fence devices, and without the primitives that `services` lacks.
[[nodiscard]] forecast::Running only_services(forecast::Running running, const Services& services);

/// Returns the moves of the primitives in `before`, such as `web to node2`. Of a promoted one, only that role counts.
[[nodiscard]] Strings moves_between(const forecast::Running& before, const forecast::Running& after);

/// Reads the facts. `document` must outlive the result.
[[nodiscard]] ClusterFacts read_facts(const cib::Document& document, const forecast::Conditions& conditions);

}  // namespace relevo::cli::update
