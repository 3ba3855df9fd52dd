// Filters a CIB by resource or node for `pcs status`.
#pragma once

#include <functional>
#include <string>

#include "resmgr/cib/document.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::pcs {

/// Returns a copy of the CIB with only the primitives that `is_wanted` accepts, and their parents.
/// `with_orphans` keeps the history of resources that are no longer configured.
[[nodiscard]] cib::Document only_primitives(const cib::Document& document,
                                            const std::function<bool(const pugi::xml_node&)>& is_wanted,
                                            bool with_orphans);
/// Returns a copy of the CIB without the other nodes, and without the uncloned primitives that run only on them.
[[nodiscard]] cib::Document only_node(const cib::Document& document, const std::string& node,
                                      const status::ClusterView& cluster);

}  // namespace relevo::cli::pcs
