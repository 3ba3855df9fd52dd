// Decides the next step of `relevo cluster update`. docs/internals/update.md describes the design.
#pragma once

#include "cli/plans/update/cluster_facts.hpp"

namespace relevo::cli::update {

/// What the coordinator has read before a step.
struct Observation {
  std::int64_t now = 0;       ///< wall time in seconds
  std::int64_t idle_for = 0;  ///< how many seconds the cluster has been idle in this phase
  Reports reports{};          ///< has an entry for each node of the run
  ClusterFacts cluster{};     ///< read after `reports`, so that it has what a finished job has published
};

/// The result of a step. The shell stores `run` on the nodes before it performs the rest.
struct Output {
  Run run;
  std::map<std::string, bool> standby{};  ///< the new standby mode of a node
  std::optional<Job> job{};               ///< to be started on Run::current
};

/// Advances a run whose state is `running`. A step whose output was lost can be repeated.
[[nodiscard]] Output step(const Run& run, const Observation& seen);

/// Returns the nodes that still need the update, with the next one first.
[[nodiscard]] Strings update_order(const Run& run, const ClusterFacts& cluster);

/// Returns the run as --resume continues it. A `command` that is not empty replaces the stored one, and runs again on
/// the current node. Fails if the outcome of the last command is unknown, unless `command` is given.
Result<Run> resumed(Run run, const Reports& reports, const std::string& command);

}  // namespace relevo::cli::update
