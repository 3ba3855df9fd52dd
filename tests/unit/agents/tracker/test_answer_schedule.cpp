// Tests for the publication of failing checks.
#include <catch2/catch.hpp>

#include "agents/tracker/answer_schedule.hpp"

namespace relevo::agents::tracker {

TEST_CASE("a short failure and a short recovery are each published for long enough to be logged") {
  const model::CheckAnswers passing, failing{{"http", "status 503"}};
  const auto usual = GENERATE(true, false) ? passing : failing;
  const auto& brief = usual.empty() ? failing : passing;
  AnswerSchedule schedule;
  schedule.observe(usual, Instant());
  CHECK(schedule.take(Instant(1s)) == usual);
  schedule.observe(brief, Instant(10s));
  schedule.observe(usual, Instant(10200ms));
  REQUIRE(schedule.due() == Instant(11s));
  CHECK(schedule.take(Instant(11s)) == brief);
  schedule.observe(usual, Instant(11s));
  REQUIRE(schedule.due() == Instant(14s));
  CHECK(schedule.take(Instant(14s)) == usual);
  schedule.observe(usual, Instant(14s));
  CHECK_FALSE(schedule.due());
}

TEST_CASE("a changed answer alone is published late, and only failures are repeated") {
  AnswerSchedule schedule;
  schedule.observe({}, Instant());
  CHECK(schedule.take(Instant(1s)).empty());
  schedule.repeat();
  schedule.observe({}, Instant(5s));
  CHECK_FALSE(schedule.due());
  schedule.observe({{"http", "status 503"}}, Instant(9s));
  CHECK(schedule.take(Instant(10s)).size() == 1);
  schedule.observe({{"http", "status 500"}}, Instant(20s));
  CHECK(schedule.due() == Instant(35s));
  schedule.repeat();
  schedule.observe({{"http", "status 500"}}, Instant(21s));
  CHECK(schedule.due() == Instant(22s));
}

}  // namespace relevo::agents::tracker
