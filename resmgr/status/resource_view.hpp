// The resources of a cluster's view: primitives with what they are part of, and the lines that crm_mon has for them.
#pragma once

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::status {

/// Fills collections, resources and resource_texts.
void put_resources(ClusterView& cluster, const scheduler::ClusterState& facts);

/// Fills history; after the fail counts.
void put_history(ClusterView& cluster, const cib::Document& document, const scheduler::ClusterState& facts);

}  // namespace relevo::status
