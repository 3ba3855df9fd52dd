// The individual checks of verify(). Each appends to `findings`. This header is internal to resmgr/explain.
#pragma once

#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::explain {

using Findings = std::vector<Finding>;

/// Finds pairs of colocation or location constraints with INFINITY and -INFINITY for the same thing.
void find_contradictions(const scheduler::ClusterState& cluster, Findings& findings);
/// Finds cycles of start and promote orderings.
void find_order_loops(const scheduler::ClusterState& cluster, Findings& findings);
/// Finds resources that no node could run, even with all nodes online.
void find_unplaceable(const cib::Document& document, LocalTime now, Findings& findings);
/// Finds options that are deprecated or do not have their stated effect, and storage fence devices without unfencing.
void find_suspicious_options(const cib::Document& document, const scheduler::ClusterState& cluster, Findings& findings);
/// Finds disruptive consequences of the current state, such as fencing a node or stopping an orphaned resource.
void find_disruptive_actions(const cib::Document& document, LocalTime now, const scheduler::ClusterState& cluster,
                             Findings& findings);

}  // namespace relevo::explain
