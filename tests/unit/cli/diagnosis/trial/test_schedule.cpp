// Tests for the times at which a node repeats a trial, and for the overlap of trials.
#include <catch2/catch.hpp>

#include "cli/diagnosis/trial/plan/schedule.hpp"

namespace relevo::cli::trial {
namespace {

using takeover::StartState;

constexpr std::int64_t now = 1'800'000'000, day = 86400;

DueTimes due_daily(const std::vector<PartHistory>& parts) { return due_times(parts, std::chrono::seconds(day), now); }

TEST_CASE("a service is tried one interval after its latest trial or real start") {
  const auto due = due_daily({{{StartState::started, now - 100}, now - 5000}});
  CHECK(due.periodic == now - 100 + day);
  CHECK_FALSE(due.renewal);
}

TEST_CASE("a change makes a trial due after the quiet period of every part") {
  const PartHistory passed{{StartState::trial_passed, now - 2 * day}, now - 2 * day};
  const auto due = due_daily({passed, {{StartState::outdated}, 1, now - 20}, {{StartState::trial_failed}, 1, now - 5}});
  CHECK(due.renewal == now - 5 + quiet_period.count());
  CHECK(due.periodic == due.renewal);
}

TEST_CASE("a trial that does not pass is repeated after a delay that grows up to the interval") {
  const auto state = GENERATE(StartState::trial_failed, StartState::trial_passed, StartState::outdated);
  const auto delay = [&](std::uint32_t attempts) {
    return due_daily({{{state}, now, 0, attempts}}).renewal.value() - now;
  };
  CHECK(delay(1) == 120);
  CHECK(delay(3) == 480);
  CHECK(delay(1000) == day);
}

TEST_CASE("a failed real start makes no trial due, because a scheduled trial cannot clear it") {
  CHECK_FALSE(due_daily({{{StartState::start_failed, now}, now}}).renewal);
}

TEST_CASE("times from before the clock was set back postpone no trial") {
  const auto due = due_daily({{{StartState::trial_passed, now + day}, now + day, now + day}});
  CHECK(due.periodic <= now);
}

TEST_CASE("trials overlap only as far as each keeps a useful share of the memory") {
  constexpr std::uint64_t mib = 1U << 20U;
  CHECK(overlap_of(30, 4096 * mib) == 8);
  CHECK(overlap_of(3, 4096 * mib) == 3);
  CHECK(overlap_of(30, 600 * mib) == 2);
  CHECK(overlap_of(30, 0) == 1);
}

}  // namespace
}  // namespace relevo::cli::trial
