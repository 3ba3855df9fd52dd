// Tests when an event makes a recurring monitor run early, and when it must not.
#include <catch2/catch.hpp>

#include "common/message/codes/monitoring.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace relevo::executor::testing;
using namespace std::chrono_literals;

namespace {
/// The resource `a`, with an hourly monitor that has passed once.
struct Monitored : Script {
  Monitored() { start_monitor(); }
  void start_monitor() {
    execute(operation("a", "monitor", 1h));
    done(0);
  }
  std::string event() { return feed(TriggerMonitor{"a", msg::monitoring::process_exited("nginx", 7)}); }
  [[nodiscard]] bool names_event() const {
    return !results.back().exit_reason.find(msg::monitoring::process_exited).empty();
  }
};
}  // namespace

TEST_CASE_METHOD(Monitored, "an event runs the monitor at once, and the failure is reported once with the event") {
  CHECK(event() == "run a monitor");
  CHECK(done(7) == "a monitor rc=7 status=0");
  CHECK(names_event());
  CHECK(event().empty());
  CHECK(after(1min).empty());
}

TEST_CASE_METHOD(Monitored, "a wrong guess reports nothing, and the periodic monitor continues") {
  event();
  for (const auto delay : {250ms, 1000ms, 4000ms}) {
    CHECK(done(0).empty());
    CHECK(core.next_deadline() == now + delay);
    CHECK(after(delay) == "run a monitor");
  }
  CHECK(done(0).empty());
  CHECK(core.next_deadline() == now + 1h);
  after(1h);
  CHECK(done(7) == "a monitor rc=7 status=0");
  CHECK_FALSE(names_event());
}

TEST_CASE_METHOD(Monitored, "an event during a running monitor causes another run") {
  after(1h);
  CHECK(event().empty());
  CHECK(done(0) == "run a monitor");
  done(7);
  CHECK(names_event());
}

TEST_CASE_METHOD(Monitored, "the rate limit delays an event, also across restarts of the resource") {
  for (int i = 0; i < MonitorTrigger::burst; ++i) {
    REQUIRE(event() == "run a monitor");
    done(7);
    execute(operation("a", "stop"));
    done(0);
    start_monitor();
  }
  CHECK(event().empty());
  CHECK(core.next_deadline() == now + 1s);
  CHECK(after(1s) == "run a monitor");
}

TEST_CASE_METHOD(Monitored, "an event during a stop, a role change or a migration triggers nothing") {
  const std::string task = GENERATE("stop", "promote", "demote", "migrate_to");
  execute(operation("a", task));
  CHECK(event().empty());
  CHECK(done(0) == "a " + task + " rc=0 status=0");
  CHECK_FALSE(core.next_deadline());
}

TEST_CASE_METHOD(Monitored, "a service gets time to restart after a reload or a notification") {
  const std::string task = GENERATE("reload", "reload-agent", "notify");
  execute(operation("a", task));
  event();
  CHECK(done(0) == "a " + task + " rc=0 status=0");
  CHECK(after(1999ms).empty());
  CHECK(after(1ms) == "run a monitor");
}

TEST_CASE_METHOD(Monitored, "an event runs neither a canceled monitor nor one within its start-delay") {
  feed(Cancel{"a", "monitor", 1h});
  CHECK(event().empty());
  auto delayed = operation("a", "monitor", 1h);
  delayed.start_delay = 30s;
  execute(delayed);
  CHECK(event().empty());
  CHECK(core.next_deadline() == now + 30s);
}

TEST_CASE_METHOD(Monitored, "an event of an unmanaged resource waits until the resource is managed") {
  feed(SetUnmanaged{{"a"}});
  CHECK(event().empty());
  CHECK(core.next_deadline() == now + 1h);
  CHECK(feed(SetUnmanaged{}) == "run a monitor");
}

TEST_CASE_METHOD(Monitored, "an event runs only the most frequent monitor") {
  execute(operation("a", "monitor", 1min));
  done(0);
  event();
  CHECK(done(7) == "a monitor rc=7 status=0");
  CHECK(results.back().operation.interval == 1min);
}
