// Where resources run, read from the status that a session holds.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/forecast/active_instances.hpp"

namespace relevo::cli::session {

/// Returns the instances of a resource that are or may be active, or those of all resources.
[[nodiscard]] forecast::ActiveInstances active_instances(const Session& session, const std::string& resource = {});

/// Every node on which the resource, or a part of it, runs; or only those where it is promoted. Sorted.
[[nodiscard]] std::vector<std::string> nodes_of(const Session& session, const std::string& resource,
                                                bool promoted = false);
/// Describes where a resource runs: `running on node 'n1'`, `not running on any node`, or
/// `promoted on node 'n1'; unpromoted on nodes 'n2', 'n3'`.
[[nodiscard]] UserMessage location_message(const Session& session, const std::string& resource);

}  // namespace relevo::cli::session
