// Tests the rules of single holds on minimal plans. tests/unit/resmgr/explain/test_holds.cpp tests whole plans.
#include "resmgr/scheduler/holds/holds.hpp"
#include "resmgr/scheduler/holds/start_backoff.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;
using namespace relevo::scheduler;

namespace {

/// Returns a plan with the nodes n1 and n2, and one action for one instance.
Plan plan_with(Task task, const std::string& resource, const std::string& instance, const std::string& node) {
  Plan plan;
  plan.nodes = {{"n1", "1"}, {"n2", "2"}};
  plan.resources.push_back({resource, instance, "", "", "", {}, {}});
  Action& action = plan.actions.emplace_back();
  action.task = task;
  action.resource = 0;
  action.node = node == "n1" ? 0U : 1U;
  return plan;
}

/// Plans a start of VIP on `node` at time `now`. The last of `failures` starts on n1 failed at time 1000.
Plan plan_start(int failures, const std::string& node, std::int64_t now) {
  const auto status = fmt::format(
      R"(<status><node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="status-1">
           <nvpair id="a" name="fail-count-VIP#start_0" value="{}"/>
           <nvpair id="b" name="last-failure-VIP#start_0" value="1000"/>
         </instance_attributes></transient_attributes></node_state><node_state id="2" uname="n2"/></status>)",
      failures);
  Plan plan = plan_with(Task::start, "VIP", "VIP", node);
  apply_holds(cib::sample::document(cib::sample::wrap(cib::sample::configuration(), status)), WallTime{now}, {}, plan);
  return plan;
}

}  // namespace

TEST_CASE("The delay doubles with each failed start, up to one minute") {
  CHECK(start_backoff(1).count() == 0);
  CHECK(start_backoff(2).count() == 1);
  CHECK(start_backoff(5).count() == 8);
  CHECK(start_backoff(900000).count() == 60);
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

TEST_CASE("holds: resources of a lost node in maintenance do not start elsewhere") {
  const auto cib = [](const char* maintenance) {
    auto made = cib::Document::parse(fmt::format(
        R"(<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes>
<node id="2" uname="n2"><instance_attributes id="i"><nvpair id="im" name="maintenance" value="{}"/></instance_attributes></node>
</nodes><resources/><constraints/></configuration><status><node_state id="2" uname="n2" in_ccm="false" crmd="offline"
join="down" expected="member"><lrm id="2"><lrm_resources><lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
<lrm_rsc_op id="vip_last_0" operation="start" call-id="3" rc-code="0" op-status="0" interval="0"/></lrm_resource></lrm_resources>
</lrm></node_state></status></cib>)",
        maintenance));
    REQUIRE(made);
    return std::move(*made);
  };
  const auto may_start = [&](const char* maintenance) {
    Plan plan = plan_with(Task::start, "vip", "vip", "n1");
    apply_holds(cib(maintenance), {}, {}, plan);
    return plan.actions.front().runnable;
  };
  CHECK_FALSE(may_start("true"));
  CHECK(may_start("false"));
}

TEST_CASE("holds: no instance is promoted while one on a node that has left may be promoted") {
  // Each entry is the last operation of the clone instance on one node that has left.
  const auto may_promote = [](const std::vector<std::pair<const char*, int>>& entries) {
    std::string status;
    for (int id = 2; const auto& [task, rc] : entries)
      status += fmt::format(
          R"(<node_state id="{0}" uname="n{0}" in_ccm="false" crmd="offline" join="down" expected="down"><lrm id="{0}">
<lrm_resources><lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="db_last_0" operation="{1}" call-id="3" rc-code="{2}" op-status="0" interval="0"/>
</lrm_resource></lrm_resources></lrm></node_state>)",
          id++, task, rc);
    const auto cib = cib::Document::parse(fmt::format(
        R"(<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes/><resources/><constraints/></configuration><status>{}</status></cib>)",
        status));
    REQUIRE(cib);
    Plan plan = plan_with(Task::promote, "db", "db:0", "n1");
    apply_holds(*cib, {}, {}, plan);
    return plan.actions.front().runnable;
  };
  CHECK(may_promote({{"stop", 0}}));
  CHECK(may_promote({{"start", 0}, {"demote", 0}}));
  CHECK_FALSE(may_promote({{"stop", 1}}));
  CHECK_FALSE(may_promote({{"demote", 1}}));
  CHECK_FALSE(may_promote({{"promote", 1}}));
  CHECK_FALSE(may_promote({{"monitor", 9}}));
  CHECK_FALSE(may_promote({{"promote", 0}, {"start", 0}}));
}

TEST_CASE("holds: a live migration is held as a whole") {
  Plan plan = plan_with(Task::migrate_to, "vm", "vm", "n1");
  plan.actions.push_back(plan_with(Task::migrate_from, "vm", "vm", "n2").actions.front());
  apply_holds(cib::sample::document(cib::sample::wrap(cib::sample::configuration(), "<status/>")), {},
              {.holds = model::Holds{.lost_during_pause = "n3"}}, plan);
  CHECK_FALSE(plan.actions[0].runnable);
  CHECK_FALSE(plan.actions[1].runnable);
}
