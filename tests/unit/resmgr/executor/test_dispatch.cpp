// Tests the limits on running and queued operations, and the order in which resources get a slot.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo::executor;
using namespace relevo::executor::testing;
using namespace std::chrono_literals;

namespace {
Script script_with(RunLimits limits) {
  Script script;
  script.core = Core(CoreOptions{"n1", "1", {}, limits});
  return script;
}
}  // namespace

TEST_CASE("operations beyond the limit wait for a slot, and a stop goes first") {
  auto s = script_with({.runs = 1});
  CHECK(s.execute(operation("a", "start")) == "run a start");
  CHECK(s.execute(operation("b", "start")).empty());
  CHECK(s.execute(operation("c", "stop")).empty());
  CHECK_FALSE(s.core.next_deadline());
  s.now += 3s;
  CHECK(s.done(0) == "a start rc=0 status=0 | run c stop");
  CHECK(s.done(0) == "c stop rc=0 status=0 | run b start");
  CHECK(s.results.back().queue_time == 3s);
}

TEST_CASE("monitors that hang leave slots for starts and stops") {
  auto s = script_with({.runs = 8});
  for (int i = 0; i < 10; ++i) {
    s.execute(operation("m" + std::to_string(i), "monitor", 10s));
    s.done(0);
  }
  s.after(10s);
  CHECK(s.last.effects.size() == 6);
  CHECK(s.execute(operation("a", "start")) == "run a start");
  CHECK(s.execute(operation("b", "start")).empty());
  CHECK(s.execute(operation("m9", "stop")) == "run m9 stop");
}

TEST_CASE("a burst of operations is spread over several ticks") {
  auto s = script_with({.starts_per_tick = 2});
  for (const auto* name : {"a", "b", "c", "d", "e"}) s.execute(operation(name, "start"));
  CHECK(s.spawned.size() == 2);
  CHECK(s.core.next_deadline() == s.now);
  CHECK(s.after(0ms) == "run c start | run d start");
  CHECK(s.after(0ms) == "run e start");
  CHECK_FALSE(s.core.next_deadline());
}

TEST_CASE("an urgent stop drops a start that waits for a slot") {
  auto s = script_with({.runs = 1});
  s.execute(operation("a", "start"));
  s.execute(operation("b", "start"));
  s.feed(Execute{operation("b", "stop"), true});
  CHECK(s.done(0) == "a start rc=0 status=0 | run b stop");
  CHECK(s.done(0) == "b stop rc=0 status=0");
}

TEST_CASE("repetitions of a running stop share one further run") {
  Script s;
  for (int i = 0; i < 4; ++i) s.execute(operation("a", "stop"));
  s.execute(operation("a", "start"));
  s.execute(operation("a", "stop"));
  CHECK(s.done(0) == "a stop rc=0 status=0 | run a stop");
  CHECK(s.done(1) == "a stop rc=1 status=0 | a stop rc=1 status=0 | a stop rc=1 status=0 | run a start");
  CHECK(s.done(0) == "a start rc=0 status=0 | run a stop");
}

TEST_CASE("an aborted migration fails, whether it was queued or running") {
  Script s;
  s.execute(operation("a", "start"));
  s.execute(operation("a", "migrate_to"));
  CHECK(s.feed(AbortMigration{"a"}) == "a migrate_to rc=1 status=4");
  CHECK(s.done(0) == "a start rc=0 status=0");
  s.execute(operation("a", "migrate_to"));
  CHECK(s.feed(AbortMigration{"a"}).starts_with("kill "));
  CHECK(s.done(0) == "a migrate_to rc=1 status=4");
}

TEST_CASE("a full queue cancels new operations but accepts a stop") {
  Script s;
  for (std::size_t i = 0; i <= Core::max_queued; ++i) s.execute(operation("a", "notify"));
  CHECK(s.results.empty());
  s.execute(operation("a", "notify"));
  REQUIRE(s.results.size() == 1);
  CHECK(s.results.back().status == relevo::model::OpStatus::cancelled);
  CHECK(s.execute(operation("a", "stop")).empty());
  CHECK(s.core.busy() == Core::max_queued + 2);
}
