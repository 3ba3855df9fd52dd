// Tells the changes that resource agents make in their ordinary work from changes of the cluster's configuration.
#pragma once

#include "resmgr/cib/apply.hpp"

namespace relevo::controller {

/// Whether the change affects nothing but attributes: those of nodes, and the entries in which replication agents
/// record their primary with crm_attribute, in sets of their own in crm_config. False for a change that cannot be
/// applied.
[[nodiscard]] bool changes_only_attributes(const cib::Document& cib, const cib::Change& change);

}  // namespace relevo::controller
