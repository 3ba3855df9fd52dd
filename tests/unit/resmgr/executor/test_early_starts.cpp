// Tests how the monitors judge a start that was reported before its settle time had passed.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/executor/script.hpp"

namespace relevo::executor::testing {
namespace {

/// The unit `a`, whose first monitor is running just after such a start.
struct StartedEarly : Script {
  StartedEarly() {
    execute(unit_operation("start"));
    feed(ChildDone{.token = spawned.back().token,
                   .exit_code = 0,
                   .out = {},
                   .err = {},
                   .error = {},
                   .is_unit_result = true,
                   .settles_at = now + 2s});
    execute(unit_operation("monitor", 10s));
  }

  static Operation unit_operation(const std::string& task, milliseconds interval = 0s) {
    auto op = operation("a", task, interval);
    op.klass = "systemd";
    op.transition_key = "key";
    return op;
  }

  /// Ends the running monitor as ServiceOperation does for a dead unit.
  std::string find_dead() {
    return feed(ChildDone{.token = spawned.back().token,
                          .exit_code = 7,
                          .out = {},
                          .err = {},
                          .error = {},
                          .is_unit_result = true,
                          .fails_start = spawned.back().is_settling});
  }
};

}  // namespace

TEST_CASE_METHOD(StartedEarly, "an exit during the settle time is reported as a failed start") {
  if (GENERATE(false, true)) {
    done(0);
    CHECK(after(2s) == "run a monitor");
  }
  CHECK(find_dead() == "a monitor rc=7 status=0 | a start rc=1 status=0");
  CHECK(results.back().call_id == 3);
  CHECK(results.back().operation.transition_key.empty());
  CHECK(core.actives().size() == 1);
  after(10s);
  CHECK(find_dead().empty());
}

TEST_CASE_METHOD(StartedEarly, "an exit after the settle time is only a failed monitor") {
  done(0);
  after(2s);
  done(0);
  CHECK(core.next_deadline() == now + 8s);
  after(10s);
  CHECK(find_dead() == "a monitor rc=7 status=0");
}

TEST_CASE_METHOD(StartedEarly, "a start does not fail after its stop was requested") {
  execute(unit_operation("stop"));
  CHECK(find_dead() == "run a stop");
}

}  // namespace relevo::executor::testing
