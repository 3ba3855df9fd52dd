// Summarizes where the resources of a cluster run.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {

/// Returns `Started`, `Promoted`, `Unpromoted` or `Stopped`.
[[nodiscard]] std::string_view role_name(scheduler::Role role);

/// The role and the nodes of a resource, for a before-and-after table.
struct Position {
  std::string resource;  ///< the primitive's name in the history, which the instances of an anonymous clone share
  std::string state;     ///< `Started n1`, `Promoted n1; Unpromoted n2, n3` or `Stopped`
  bool operator==(const Position&) const = default;
};
/// Returns the position of each primitive as the history records it, in configuration order.
[[nodiscard]] std::vector<Position> positions(const cib::Document& document, LocalTime now);
/// The same for a caller that has read the cluster state.
[[nodiscard]] std::vector<Position> positions(const scheduler::ClusterState& cluster);
/// Like positions(), but omits the instances on lost nodes, and shows a failed instance as `FAILED`.
[[nodiscard]] std::vector<Position> effective_positions(const scheduler::ClusterState& cluster);

/// The nodes on which a primitive provides its service.
struct Locations {
  std::set<std::string> active;    ///< includes `promoted`
  std::set<std::string> promoted;  ///< the nodes with the promoted role
  bool operator==(const Locations&) const = default;
};
/// The locations by the ID of the primitive. It has no entry for a primitive that runs nowhere.
using Running = std::map<std::string, Locations, std::less<>>;
/// Returns the instances that are active on online nodes and have not failed.
[[nodiscard]] Running running_in(const scheduler::ClusterState& cluster);

}  // namespace relevo::forecast
