// Restarts resources and clears their failures, for `pcs resource` and `crm resource`. Both need a running cluster.
#pragma once

#include <string>

#include "cli/admin/cib/edit_options.hpp"

namespace relevo::cli::resource_admin {

/// Stops a resource and starts it again. If `node` is not empty, restarts a clone or bundle only on that node.
/// `options.wait` limits each of the two steps; the default is 10 minutes. The caller must refuse `options.plan`.
Status restart(const cib_admin::EditOptions& options, const std::string& id, const std::string& node);

/// The parameters of cleanup().
struct CleanupRequest {
  std::string resource{};  ///< empty means all resources
  std::string node{};      ///< empty means all nodes
  bool refresh = false;    ///< clear the whole operation history, so that the resource is probed again
};

/// Clears failures. With `options.wait`, then waits until the cluster is idle. The caller must refuse `options.plan`.
Status cleanup(const cib_admin::EditOptions& options, const CleanupRequest& request);

}  // namespace relevo::cli::resource_admin
