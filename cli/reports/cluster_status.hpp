// Reads the status of the cluster, for crm_mon and `crm status`. resmgr/status renders it.
#pragma once

#include <string>

#include "cli/session/cib_source.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::reports {

/// Restricts the status to a part of the cluster.
struct StatusFilter {
  std::string node{};      ///< empty means all nodes
  std::string resource{};  ///< empty means all resources
  bool fencing_history = true;
};

/// Builds the status from a snapshot. With `announces_safe_mode`, also prints the notice if the cluster is in safe
/// mode. Errors: invalid, if the CIB cannot be parsed.
Result<status::ClusterView> build_status(const resmgr::Snapshot& snapshot, const StatusFilter& filter,
                                         bool announces_safe_mode);
/// Reads the CIB once and builds the status. On failure, prints the error as crm_mon does and returns its exit code.
[[nodiscard]] tl::expected<status::ClusterView, int> read_status(const session::CibSource& source,
                                                                 const StatusFilter& filter = {},
                                                                 bool announces_safe_mode = true);

}  // namespace relevo::cli::reports
