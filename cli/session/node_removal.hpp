// The checks that every command makes before and after it changes the nodes of a running cluster.
#pragma once

#include <string>

#include "cli/session/session.hpp"

namespace relevo::cli::session {

/// Fails if the node is unclean, or if it is absent and may still be running resources. The cluster forgets a removed
/// node, and would start those resources a second time. For a CIB file, it always succeeds.
Status check_node_can_be_removed(const Session& session, const std::string& name);

/// Returns whether cluster.conf has two nodes that would fence each other at the same time after a split.
[[nodiscard]] bool has_undecided_fence_race(const Session& session);

/// Warns about each node of cluster.conf that cannot be fenced, and about an undecided fence race.
/// `root` is the value of --root.
void warn_about_fencing(const std::string& root);

}  // namespace relevo::cli::session
