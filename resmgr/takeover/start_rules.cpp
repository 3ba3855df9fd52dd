// A failure stays until a later start succeeds. A success stays until a failure, or until the files change.
#include "resmgr/takeover/start_rules.hpp"

#include <algorithm>

#include "common/message/codes/readiness.hpp"

namespace relevo::takeover {
namespace {

/// A service that has begun to need a backend fails in isolation, so its earlier passes were not the same trial.
bool has_passed_same_trial(const StartEvidence& start, bool sought_peers) {
  return sought_peers ? start.has_passed_without_peers : start.has_passed;
}

/// Returns whether the pass has replaced the evidence.
bool record_pass(StartEvidence& start, const TrialResult& trial) {
  // A trial can pass although a real start fails, so only an administrator's trial clears that failure.
  if (trial.is_scheduled && start.state == StartState::start_failed) return false;
  start.state = StartState::trial_passed;
  start.at = trial.at;
  start.obstacle = Obstacle::none;
  start.has_failed = false;
  start.sought_peers = trial.sought_peers;
  start.has_passed = true;
  start.has_passed_without_peers |= trial.sought_peers;
  return true;
}

void record_failure(StartEvidence& start, const TrialResult& trial) {
  // A failure without an attempt to reach a peer is the stronger sign of a defect. A later failure must not weaken it.
  const bool sought_peers = trial.sought_peers && (start.state != StartState::trial_failed || start.sought_peers);
  // A real start after a failed trial shows that this service cannot run in isolation. So does a need for peers.
  const bool knows_better = start.state == StartState::start_failed ||
                            (start.state == StartState::started && (start.has_failed || sought_peers));
  start.obstacle = Obstacle::none;
  start.has_failed = true;
  start.sought_peers = sought_peers;
  if (knows_better && !has_passed_same_trial(start, sought_peers)) return;
  start.state = StartState::trial_failed;
  start.at = trial.at;
}

}  // namespace

void record_start(StartEvidence& start, bool has_succeeded, std::int64_t at) {
  start.state = has_succeeded ? StartState::started : StartState::start_failed;
  start.at = at;
  start.covered = 0;
}

std::vector<std::size_t> record_trial(std::vector<StartEvidence>& parts, const TrialResult& trial) {
  std::vector<std::size_t> recorded;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    auto& part = parts[i];
    // A start during the trial is the better evidence.
    if (part.at > trial.at) continue;
    if (trial.obstacle != Obstacle::none) {
      record_obstacle(part, trial.obstacle);
    } else if (trial.failed_part == i) {
      record_failure(part, trial);
      recorded.push_back(i);
    } else if (!trial.failed_part && record_pass(part, trial)) {
      recorded.push_back(i);
    }
  }
  return recorded;
}

void record_obstacle(StartEvidence& start, Obstacle obstacle) {
  if (obstacle == Obstacle::cancelled) return;
  start.obstacle = obstacle;
  if (obstacle != Obstacle::limit && (start.state == StartState::trial_passed || start.state == StartState::outdated))
    start.state = StartState::none;
}

bool is_defect(const StartEvidence& start, const std::vector<StartEvidence>& all) {
  return start.state == StartState::trial_failed &&
         std::ranges::any_of(all, [&](const auto& one) { return has_passed_same_trial(one, start.sought_peers); });
}

UserMessage describe(Obstacle obstacle) {
  namespace text = msg::readiness;
  switch (obstacle) {
    case Obstacle::no_isolation:
      return text::no_isolation();
    case Obstacle::storage:
      return text::excluded_storage();
    case Obstacle::limit:
      return text::limit_reached();
    case Obstacle::agent:
      return text::unsupported_agent();
    case Obstacle::selinux:
      return text::selinux();
    case Obstacle::cancelled:
      return text::cancelled();
    case Obstacle::none:
      break;
  }
  return {};
}

std::string age_of(const StartEvidence& start, std::int64_t now) {
  // Seconds would make every status differ from the previous one.
  const auto minutes = std::max<std::int64_t>(now - start.at, 0) / 60, hours = minutes / 60;
  if (minutes == 0) return "<1 min";
  return hours < 2    ? fmt::format("{} min", minutes)
         : hours < 48 ? fmt::format("{} h", hours)
                      : fmt::format("{} d", hours / 24);
}

}  // namespace relevo::takeover
