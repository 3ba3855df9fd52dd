// Distinguishes the attribute writes of resource agents from other changes of the configuration.
// A partition that runs agents but may not change the configuration still accepts these writes, or its agents would
// fail.
#pragma once

#include "resmgr/cib/apply.hpp"

namespace relevo::controller {

/// Returns whether the change affects only attributes. Returns false if the change cannot be applied.
///
/// Permanent node attributes count. So do the entries in which replication agents record their primary: crm_attribute
/// writes them to a separate set in crm_config.
[[nodiscard]] bool changes_only_attributes(const cib::Document& cib, const cib::Change& change);

}  // namespace relevo::controller
