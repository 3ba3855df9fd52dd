// Adds the status of resources to the XML output of crm_resource.
#pragma once

#include <optional>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {

/// Appends the status element of one resource, or those of all resources. Does nothing if `parent` is null.
void add_resource_status(pugi::xml_node parent, const scheduler::ClusterState& cluster,
                         std::optional<scheduler::ResourceIndex> only = {});

}  // namespace relevo::cli::resource_admin
