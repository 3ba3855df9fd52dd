// Determines which resources are running, and compares that with what a change is expected to achieve.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::manifest {

/// The number of healthy instances of one primitive.
struct InstanceCount {
  int started = 0;  ///< includes the promoted instances
  int promoted = 0;
};

/// The instances of the primitives that are enabled and managed.
struct RunningResources {
  std::map<std::string, InstanceCount> resources;
  int available_nodes = 0;  ///< the nodes that are online and not in standby
};

/// What an instance must have done to count as running.
enum class Evidence : std::uint8_t {
  started,
  monitored,  ///< since its start or promotion, it has also passed each recurring monitor of its role
};

/// Counts the instances that are active, have not failed, and need no further action such as a restart.
[[nodiscard]] RunningResources running_resources(const cib::Document& document, LocalTime now,
                                                 Evidence evidence = Evidence::started);
/// Returns the expected resources that are not running or are in `failed`. It omits those that have since been
/// disabled, unmanaged or deleted. A clone may have one instance less for each node that is no longer available.
[[nodiscard]] std::vector<std::string> missing_resources(const cib::Document& document,
                                                         const RunningResources& expected,
                                                         const std::set<std::string>& failed, Evidence evidence,
                                                         LocalTime now);
/// Returns those of the resources that may be active on any node, or that the cluster may start.
/// A version guard does not cover the status, so an enabled resource can start just before a change removes it.
[[nodiscard]] std::vector<std::string> active_or_enabled(const cib::Document& document,
                                                         std::vector<std::string> resources, LocalTime now);

}  // namespace relevo::manifest
