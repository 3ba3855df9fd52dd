// The loop around step(), which runs in the unit relevo-update-coordinator.service of one node.
#pragma once

#include "cli/plans/update/cluster_facts.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::update {

/// Returns the state of the cluster, or the error of `session` as the obstacle. `session` must outlive the result.
[[nodiscard]] ClusterFacts facts_of(const Result<session::Session>& session);

/// Makes this node the coordinator of `run`, and starts the unit.
Status become_coordinator(const Run& run);
/// Starts the unit if this node coordinates a run and the unit is stopped, as it is after a boot.
Status continue_coordination();
/// Advances the run until it ends, or until another command has replaced it.
Status coordinate();

}  // namespace relevo::cli::update
