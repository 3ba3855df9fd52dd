// Reads each node's priority and check results for a virtual IP from the transient node attributes in the CIB.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {

/// Returns the values of the transient node attribute `name`, by node name.
[[nodiscard]] std::map<std::string, std::string> transient_attribute_values(const cib::Document& document,
                                                                            std::string_view name);

/// The priority of one node for a virtual IP.
struct NodePriority {
  std::string node;
  std::optional<std::int64_t> priority;  ///< empty if the node is ineligible or has published no score
  bool is_waiting = false;               ///< the node waits for preempt_delay before it can preempt
  /// The configured priority and the effect of each check, with display names such as `interface eth0`.
  /// Empty if the tracker has published no details.
  std::optional<vip_score::Reasons> reasons{};
};
/// Returns one entry for each cluster node. Returns an empty list if the resource has no checks and was not imported.
[[nodiscard]] std::vector<NodePriority> node_priorities(const cib::Document& document, const std::string& resource);

/// Returns the ID of the unit that fails over: the parent of the resource, normally a group, or else the resource.
/// The group of a service from `relevo service add` does not count as a parent.
[[nodiscard]] std::string failover_unit_id(const cib::Document& document, const std::string& resource);

}  // namespace relevo::edit::vip
