// How real starts and trial starts change the evidence that a node can start a resource.
#pragma once

#include <vector>

#include "common/message/message.hpp"
#include "resmgr/takeover/observations.hpp"

namespace relevo::takeover {

/// Returns whether the resource is known to start.
[[nodiscard]] inline bool is_proven(const StartEvidence& start) {
  return start.state == StartState::started || start.state == StartState::trial_passed;
}

/// Records the result of a start by the cluster.
void record_start(StartEvidence& start, bool has_succeeded, std::int64_t at);
/// Records the result of a trial. `sought_peers` says whether it tried to reach another host.
void record_trial(StartEvidence& start, bool has_passed, bool sought_peers, std::int64_t at);
/// Records a trial without a result. It leaves a real start and a failure in effect.
void record_obstacle(StartEvidence& start, Obstacle obstacle);

/// Returns whether a failed trial shows a defect. `all` has the evidence of every node, including this one.
///
/// A healthy service can fail in isolation, so the same trial must have passed before or elsewhere.
[[nodiscard]] bool is_defect(const StartEvidence& start, const std::vector<StartEvidence>& all);

/// Says why a trial has no result.
[[nodiscard]] UserMessage describe(Obstacle obstacle);
/// Returns an age such as `5 min`.
[[nodiscard]] std::string age_of(const StartEvidence& start, std::int64_t now);

}  // namespace relevo::takeover
