// Holds the start of a resource that may still be active on a node that is no longer a member.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Withholds the start or promotion of a resource that an absent node's history still shows as active.
///
/// This applies to a node that left cleanly, to an absent node in maintenance mode, and to the resources that were
/// unmanaged on a node when it was lost. The earlier stages assume that such a node runs nothing, so they would start a
/// second instance. The hold lasts until the node returns, or until an administrator confirms the stop by clearing its
/// history. Each withheld action adds a warning to the plan, and so does a resource that is still unmanaged.
/// If the configuration no longer has that resource, the hold covers those that may be the same under a new name.
/// The histories of `ignored_nodes` are not read.
void hold_if_active_on_absent_node(const cib::Document& document, const std::set<std::string>& ignored_nodes,
                                   Plan& plan);

/// Returns whether the node is in maintenance mode. Its resources are then not stopped, even if it leaves or is cut
/// off.
[[nodiscard]] bool is_node_in_maintenance(const cib::Document& cib, std::string_view id);

/// Returns whether the CIB has a history that can cause this hold. This is much faster than computing a plan.
[[nodiscard]] bool has_resources_on_absent_nodes(const cib::Document& document);

/// Returns the resources, except fence devices, that the history of this absent node keeps from starting.
[[nodiscard]] std::vector<std::string> resources_on_absent_node(const cib::Document& document, const std::string& node);

}  // namespace relevo::scheduler
