// Recognizes the CIB of `relevo run`.
#pragma once

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Returns whether `relevo run` has written the configuration. Its nodes have no relevo-hostd.
[[nodiscard]] inline bool is_run_cluster(const Document& document) {
  for (const auto& set : document.section("crm_config").children("cluster_property_set"))
    if (!set.find_child_by_attribute("nvpair", "name", "relevo-run-file").empty()) return true;
  return false;
}

}  // namespace relevo::cib
