// The delay between repeated attempts to start a failing resource.
#include "resmgr/controller/dc/start_backoff.hpp"

#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;

namespace {

/// Plans a start of VIP on `node` at time `now`. The last of `failures` starts on n1 failed at time 1000.
planner::Plan plan_start(int failures, const std::string& node, std::int64_t now) {
  const auto status = fmt::format(
      R"(<status><node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="status-1">
           <nvpair id="a" name="fail-count-VIP#start_0" value="{}"/>
           <nvpair id="b" name="last-failure-VIP#start_0" value="1000"/>
         </instance_attributes></transient_attributes></node_state><node_state id="2" uname="n2"/></status>)",
      failures);
  planner::Plan plan;
  auto& start = plan.actions.emplace_back();
  start.resource = start.instance = "VIP";
  start.task = "start";
  start.node = node;
  controller::delay_failing_starts(cib::sample::document(cib::sample::wrap(cib::sample::configuration(), status)),
                                   WallTime{now}, plan);
  return plan;
}

}  // namespace

TEST_CASE("The delay doubles with each failed start, up to one minute") {
  CHECK(controller::start_backoff(1).count() == 0);
  CHECK(controller::start_backoff(2).count() == 1);
  CHECK(controller::start_backoff(5).count() == 8);
  CHECK(controller::start_backoff(900000).count() == 60);
}

TEST_CASE("A start waits for its delay, and only on the node where it failed") {
  const auto delayed = plan_start(5, "n1", 1003);
  CHECK_FALSE(delayed.actions[0].runnable);
  CHECK(delayed.recheck_at == WallTime{1008});
  CHECK(plan_start(5, "n1", 1008).actions[0].runnable);
  CHECK(plan_start(5, "n2", 1003).actions[0].runnable);
  CHECK(plan_start(1, "n1", 1000).actions[0].runnable);
}

TEST_CASE("A failure time from a clock that is far ahead does not block the start") {
  CHECK(plan_start(5, "n1", 100).actions[0].runnable);
}
