// What is active, urgent stops, states seen from outside, what an earlier run of the daemon had.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace relevo::executor::testing;

namespace {

std::string active_names(const Core& core) {
  std::string names;
  for (const auto& op : core.actives()) names += op.resource;
  return names;
}

}  // namespace

TEST_CASE("executor: a resource is active from its start or a successful probe until it has stopped", "[executor]") {
  Script s;
  s.execute(operation("a", "start"));
  CHECK(active_names(s.core) == "");
  s.done(0);
  s.execute(operation("b", "monitor"));
  s.done(7);
  s.execute(operation("c", "monitor"));
  s.done(0);
  s.execute(operation("d", "start"));
  s.done(1);
  s.execute(operation("e", "start"));
  s.done(5);
  CHECK(active_names(s.core) == "acde");  // a failed start may have had an effect, whatever its exit code
  s.execute(operation("a", "stop"));
  s.done(1);
  CHECK(active_names(s.core) == "acde");
  s.execute(operation("a", "stop"));
  s.done(0);
  CHECK(active_names(s.core) == "cde");
  s.execute(operation("c", "monitor"));
  s.done(7);
  CHECK(active_names(s.core) == "de");
}

TEST_CASE("executor: a stop uses the definition with which a probe has last found the resource", "[executor]") {
  Script s;
  auto start = operation("a", "start");
  start.parameters = {{"password", "plain"}, {"port", "1"}};
  s.execute(start);
  s.done(GENERATE(0, 1, 5));
  auto probe = operation("a", "monitor");
  probe.parameters = {{"password", GENERATE("lrm://", "lrm://1/changed")}, {"port", "2"}};
  probe.type = "Corrected";
  s.execute(probe);
  s.done(0);
  REQUIRE(s.core.actives().size() == 1);
  CHECK(s.core.actives().front().type == "Corrected");
  CHECK(s.core.actives().front().parameters == decltype(start.parameters){{"password", "plain"}, {"port", "2"}});
}

TEST_CASE("executor: an urgent stop kills what runs and drops what waits", "[executor]") {
  Script s;
  s.execute(operation("a", "start"));
  s.done(0);
  s.execute(operation("a", "monitor", 10s));  // run 2
  s.execute(operation("b", "start"));         // run 3
  s.execute(operation("b", "promote"));
  CHECK(s.feed(Execute{operation("a", "stop"), true}) == "kill 2");
  CHECK(s.feed(Execute{operation("b", "stop"), true}) == "b promote rc=193 status=1 | kill 3");
  CHECK(s.done(0, 2) == "run a stop");
  CHECK(s.done(1, 3) == "b start rc=193 status=1 | run b stop");
  s.done(0, 4);
  s.done(0, 5);
  CHECK(s.core.actives().empty());
  CHECK(s.core.recurring().empty());
}

TEST_CASE("executor: an urgent stop waits for the stop that runs already, and its result is the only one",
          "[executor]") {
  Script s;
  s.execute(operation("a", "start"));
  s.done(0);
  CHECK(s.execute(operation("a", "stop")) == "run a stop");
  CHECK(s.feed(Execute{operation("a", "stop"), true}) == "");
  CHECK(s.feed(Execute{operation("a", "stop"), true}) == "");
  CHECK(s.done(0) == "a stop rc=0 status=0");
  CHECK(s.core.busy() == 0);
}

TEST_CASE("executor: what is seen from outside is the recurring monitor's result, until a stop is on its way",
          "[executor]") {
  Script s;
  s.execute(operation("vip", "start"));
  s.done(0);
  auto monitor = operation("vip", "monitor", 10s);
  monitor.transition_key = "3:1:0:x";
  s.execute(monitor);
  s.done(0);
  CHECK(s.feed(Observe{"vip", 7, relevo::verbatim("gone")}) == "vip monitor rc=7 status=0");
  CHECK(s.results.back().operation.transition_key == "3:1:0:x");
  CHECK(s.results.back().operation.interval == 10s);
  CHECK(s.results.back().exit_reason.text() == "gone");
  CHECK(s.after(10s) == "run vip monitor");
  CHECK(s.done(0) == "vip monitor rc=0 status=0");  // it is back: that is a change again
  s.execute(operation("vip", "stop"));
  CHECK(s.feed(Observe{"vip", 7, relevo::verbatim("gone")}) == "");
  CHECK(s.feed(Observe{"unknown", 7, relevo::verbatim("gone")}) == "");
}

TEST_CASE("executor: without a recurring monitor an observation is a monitor of its own", "[executor]") {
  Script s;
  s.execute(operation("vip", "start"));
  s.done(0);
  CHECK(s.feed(Observe{"vip", 7, relevo::verbatim("gone")}) == "vip monitor rc=7 status=0");
  CHECK(s.results.back().operation.interval == 0s);
}

TEST_CASE("executor: Restore marks the resources of the previous daemon as active", "[executor]") {
  Script before;
  before.execute(operation("a", "start"));
  before.done(0);
  Script after;
  after.feed(Restore{before.core.actives()});
  CHECK(active_names(after.core) == "a");
}
