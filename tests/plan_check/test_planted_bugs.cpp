// The checker accepts the scheduler's plan, and rejects it once a bug has been planted in it.
#include "tests/plan_check/plan_check.hpp"
#include "tests/plan_check/test_cib.hpp"

namespace relevo::plan_check::testing {
namespace {

/// Plans the cluster, applies `plant` to the plan, and returns the checker's report.
template <class Plant>
std::string report_after(TestCib& cib, const Plant& plant) {
  const cib::Document document = cib.document();
  scheduler::Plan plan = plan_for(document);
  REQUIRE(to_string(check(document, plan)).empty());
  plant(plan);
  return to_string(check(document, plan));
}

std::string without_waits_of(TestCib& cib, const std::string& name) {
  return report_after(cib, [&](scheduler::Plan& plan) {
    scheduler::Action* action = find_action(plan, name);
    REQUIRE(action != nullptr);
    action->after.clear();
  });
}

std::string without_action(TestCib& cib, const std::string& name) {
  return report_after(cib, [&](scheduler::Plan& plan) {
    scheduler::Action* action = find_action(plan, name);
    REQUIRE(action != nullptr);
    action->task = scheduler::Task::milestone;
  });
}

/// Adds an action for the first resource of the plan.
std::string with_action(TestCib& cib, scheduler::Task task, std::uint32_t node) {
  return report_after(cib, [&](scheduler::Plan& plan) {
    scheduler::Action& action = plan.actions.emplace_back();
    action.task = task;
    action.resource = 0;
    action.node = node;
  });
}

TestCib moving_primitive() {
  TestCib cib;
  cib.add("a");
  cib.history["a"]["n1"] = {{"start"}};
  cib.prefer("a", "n2", "100");
  return cib;
}

TestCib promoted_on_n1(const std::string& content = "") {
  TestCib cib;
  cib.add_clone("db", {{"promotable", "true"}}, content);
  cib.history["db"] = {{"n1", {{"promote"}}}, {"n2", {{"start"}}}, {"n3", {{"start"}}}};
  cib.attributes = {{"n1", {{"master-db", "10"}}}, {"n2", {{"master-db", "5"}}}};
  return cib;
}

using Catch::Contains;

TEST_CASE("plan checker: finds a start that does not wait for the stop on the old node") {
  TestCib cib = moving_primitive();
  CHECK_THAT(without_waits_of(cib, "start a n2"), Contains("active-twice:"));
}

TEST_CASE("plan checker: finds a start that does not wait for a probe") {
  TestCib cib;
  cib.add("a");
  cib.history["a"].erase("n3");
  CHECK_THAT(without_waits_of(cib, "start a n1"), Contains("probe:"));
  CHECK_THAT(without_action(cib, "probe a n3"), Contains("probe:"));
}

TEST_CASE("plan checker: finds a start that does not wait for fencing or unfencing") {
  TestCib cib = moving_primitive();
  cib.history["a"]["n1"] = {{"stop"}};
  SECTION("fencing") {
    cib.add_fence_device("power");
    cib.lost = {"n1"};
    CHECK_THAT(without_waits_of(cib, "start a n2"), Contains("fencing: start of a on n2 before n1 is fenced"));
  }
  SECTION("unfencing") {
    cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
    CHECK_THAT(without_waits_of(cib, "start a n2"), Contains("unfencing:"));
  }
}

TEST_CASE("plan checker: finds a promotion beside an instance that may be promoted") {
  for (const Operation& last : {pending("promote"), pending("demote"), failed("promote"), timed_out("demote")}) {
    INFO(last.task << " with status " << last.status);
    TestCib cib = promoted_on_n1();
    cib.history["db"]["n1"] = {{"start"}, last};
    cib.attributes["n1"]["maintenance"] = "true";
    CHECK_THAT(with_action(cib, scheduler::Task::promote, 1), Contains("promoted-max:"));
  }
}

TEST_CASE("plan checker: finds two promoted instances on one node") {
  TestCib cib;
  cib.add_clone("db", {{"promotable", "true"},
                       {"globally-unique", "true"},
                       {"clone-max", "2"},
                       {"clone-node-max", "2"},
                       {"promoted-max", "2"}});
  cib.history["db:0"]["n1"] = {{"start"}};
  cib.history["db:1"]["n1"] = {{"promote"}};
  cib.history.erase("db");
  cib.attributes["n1"]["master-db:1"] = "5";
  CHECK_THAT(with_action(cib, scheduler::Task::promote, 0), Contains("promoted-node-max:"));
}

TEST_CASE("plan checker: finds a missing demote and a missing cancel") {
  TestCib cib = promoted_on_n1("<operations><op id='m' name='monitor' interval='1s' role='Promoted'/></operations>");
  cib.history["db"]["n1"].push_back({"monitor", 8, 8, 1000});
  cib.attributes["n1"]["standby"] = "on";
  CHECK_THAT(without_action(cib, "demote db n1"), Contains("demote-before-stop:"));
  CHECK_THAT(without_action(cib, "cancel db n1"), Contains("cancel-before-demote:"));
  CHECK_THAT(without_waits_of(cib, "promote db n2"), Contains("promoted-max:"));
}

TEST_CASE("plan checker: finds too many clone instances") {
  TestCib cib;
  SECTION("in the cluster") {
    cib.add_clone("a", {{"clone-max", "1"}});
    cib.history["a"]["n1"] = {{"start"}};
    cib.prefer("a-clone", "n1", "-INFINITY");
    CHECK_THAT(without_waits_of(cib, "start a n2"), Contains("clone-max:"));
  }
  SECTION("on a node") {
    cib.add_clone("a", {{"clone-max", "2"}, {"globally-unique", "true"}, {"is-managed", "false"}});
    cib.history = {{"a:1", {{"n1", {{"start"}}}}}};
    CHECK_THAT(with_action(cib, scheduler::Task::start, 0), Contains("clone-node-max:"));
  }
}

TEST_CASE("plan checker: finds a start that does not wait for another resource to leave") {
  TestCib cib;
  const Settings one_unit{{"cpu", "1"}};
  cib.add("a", cib.pairs("utilization", one_unit));
  cib.add("b", cib.pairs("utilization", one_unit));
  cib.history["a"]["n1"] = {{"start"}};
  cib.prefer("a", "n1", "-INFINITY");
  cib.prefer("b", "n1", "100");
  SECTION("capacity") {
    cib.properties["placement-strategy"] = "utilization";
    cib.capacities = {{"n1", one_unit}, {"n2", one_unit}};
    CHECK_THAT(without_waits_of(cib, "start b n1"), Contains("capacity:"));
  }
  SECTION("anti-colocation") {
    cib.constrain("rsc_colocation", "rsc='b' with-rsc='a' score='-INFINITY'");
    CHECK_THAT(without_waits_of(cib, "start b n1"), Contains("anti-colocation:"));
  }
}

TEST_CASE("plan checker: finds a broken order or colocation") {
  TestCib cib = moving_primitive();
  cib.add("b");
  cib.history["b"]["n1"] = {{"start"}};
  cib.constrain("rsc_order", "first='a' then='b'");
  cib.constrain("rsc_colocation", "rsc='b' with-rsc='a' score='INFINITY'");
  CHECK_THAT(without_waits_of(cib, "start b n2"), Contains("start of b on n2 before start of a"));
  CHECK_THAT(without_waits_of(cib, "stop a n1"), Contains("stop of a on n1 while b runs on n1"));
  CHECK_THAT(report_after(cib, [](scheduler::Plan& plan) { find_action(plan, "start b n2")->node = 2; }),
             Contains("colocation:"));
}

TEST_CASE("plan checker: finds a failure that is not recovered") {
  TestCib cib;
  cib.add("a");
  cib.history["a"]["n1"] = {{"start"}, failed("fail")};
  CHECK_THAT(report_after(cib, [](scheduler::Plan& plan) { plan.actions.clear(); }), Contains("recovery:"));
}

TEST_CASE("plan checker: accepts a failed monitor whose restart is under way") {
  TestCib cib = promoted_on_n1(
      "<operations><op id='m' name='monitor' interval='1s' role='Promoted' on-fail='demote'/></operations>");
  cib.history["db"]["n1"] = {{"monitor", 7, 8, 1000}, pending("start")};
  CHECK(report_after(cib, [](scheduler::Plan&) {}).empty());
}

TEST_CASE("plan checker: finds a runnable action that waits for a blocked one") {
  TestCib cib = moving_primitive();
  CHECK_THAT(report_after(cib, [](scheduler::Plan& plan) { find_action(plan, "stop a n1")->runnable = false; }),
             Contains("graph:"));
}

}  // namespace
}  // namespace relevo::plan_check::testing
