// How real starts and trial starts change the evidence that a node can start a resource.
#pragma once

#include <optional>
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

/// How one trial of a service has ended.
struct TrialResult {
  std::int64_t at = 0;
  std::optional<std::size_t> failed_part{};  ///< the position of the resource that has failed
  Obstacle obstacle = Obstacle::none;        ///< if set, the trial has neither passed nor failed
  bool sought_peers = false;                 ///< a process has tried to reach another host
  bool is_scheduled = false;
};
/// Records a trial in the evidence of all resources that it was to start. Returns the positions of those whose
/// evidence is now this trial.
///
/// The trial passes as a whole, or not at all. Otherwise a unit that has started today and a health check that passed
/// last week would add up to a service that has never worked. No other result improves the evidence of any part.
std::vector<std::size_t> record_trial(std::vector<StartEvidence>& parts, const TrialResult& trial);
/// Records that a trial has no result. A cancellation and a limit say nothing about the service, and change no state.
/// Any other obstacle ends an earlier pass, because that trial can no longer be repeated.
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
