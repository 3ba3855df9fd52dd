// The scores of single instances, before colocations apply.
#pragma once

#include <optional>

#include "resmgr/scheduler/scores/base_scores.hpp"

namespace relevo::scheduler {

/// Returns the promotion score that the agent has set with crm_attribute or crm_master (node attribute `master-NAME`).
/// Older releases append an instance number to the name. For an anonymous clone, any such number is accepted.
[[nodiscard]] std::optional<Score> agent_score(const ClusterState& cluster, InstanceIndex instance, NodeIndex node);

/// Returns agent_score() if it is positive, and 0 otherwise. Only a positive promotion score affects placement.
[[nodiscard]] Score positive_agent_score(const ClusterState& cluster, InstanceIndex instance, NodeIndex node);

/// Returns the base score of an instance, including those of its parents.
[[nodiscard]] ScoreSum instance_base_score(const ClusterState& cluster, const BaseScores& base_scores,
                                           InstanceIndex instance, NodeIndex node);

/// Returns the base score of an instance. For a promotable clone, positive_agent_score() is added.
[[nodiscard]] Score instance_score(const ClusterState& cluster, const BaseScores& base_scores, InstanceIndex instance,
                                   NodeIndex node);

}  // namespace relevo::scheduler
