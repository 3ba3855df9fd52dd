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

}  // namespace

void record_start(StartEvidence& start, bool has_succeeded, std::int64_t at) {
  start.state = has_succeeded ? StartState::started : StartState::start_failed;
  start.at = at;
  start.covered = 0;
}

void record_trial(StartEvidence& start, bool has_passed, bool sought_peers, std::int64_t at) {
  const bool is_inconclusive = !has_passed && !has_passed_same_trial(start, sought_peers);
  // A real start after a failed trial shows that this service cannot run in isolation. So does a need for peers.
  const bool knows_better = start.state == StartState::start_failed ||
                            (start.state == StartState::started && (start.has_failed || sought_peers));
  start.obstacle = Obstacle::none;
  start.has_failed = !has_passed;
  start.sought_peers = sought_peers;
  start.has_passed |= has_passed;
  start.has_passed_without_peers |= has_passed && sought_peers;
  if (is_inconclusive && knows_better) return;
  start.state = has_passed ? StartState::trial_passed : StartState::trial_failed;
  start.at = at;
}

void record_obstacle(StartEvidence& start, Obstacle obstacle) {
  if (obstacle == Obstacle::cancelled) return;
  start.obstacle = obstacle;
  if (start.state == StartState::trial_passed || start.state == StartState::outdated) start.state = StartState::none;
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
