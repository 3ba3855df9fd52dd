// Tells the changes that resource agents make in their ordinary work from changes of the cluster's configuration.
#pragma once

#include "resmgr/cib/apply.hpp"

namespace relevo::controller {

/// Whether the change affects nothing but attributes: those of nodes, and entries of crm_config that are no cluster
/// properties, where replication agents record their primary. False for a change that cannot be applied.
[[nodiscard]] bool changes_only_attributes(const cib::Document& cib, const cib::Change& change);

}  // namespace relevo::controller
