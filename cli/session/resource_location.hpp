// Where resources run, read from the status that a session holds.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/session/session.hpp"

namespace relevo::cli::session {

/// resource -> node name, for those that run on at least one node (the first one named by the status). Collections are
/// where any part of them is; instances have their number (`web:0`).
[[nodiscard]] std::map<std::string, std::string> running_on(const Session& session);

/// Every node on which the resource, or a part of it, runs; or only those where it is promoted. Sorted.
[[nodiscard]] std::vector<std::string> nodes_of(const Session& session, const std::string& resource,
                                                bool promoted = false);
/// Describes where a resource runs: `running on node 'n1'`, `not running on any node`, or
/// `promoted on node 'n1'; unpromoted on nodes 'n2', 'n3'`.
[[nodiscard]] UserMessage location_message(const Session& session, const std::string& resource);

}  // namespace relevo::cli::session
