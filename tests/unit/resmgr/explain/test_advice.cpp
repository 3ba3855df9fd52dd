// Tests for the simulation of plans (predict() and simulate_plan()) and for the configuration checks of
// verify().
#include <algorithm>

#include <catch2/catch.hpp>

#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/simulate_plan.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::explain;
using namespace relevo::forecast;
using relevo::explain::test::at_rest;
using relevo::explain::test::dummy;
using relevo::explain::test::here;
using relevo::explain::test::now;
using relevo::explain::test::small_cib;

namespace {

std::string state(const cib::Document& document, const std::string& resource) {
  for (const auto& one : positions(document, here))
    if (one.resource == resource) return one.state;
  return "unknown";
}

const Finding* find(const std::vector<Finding>& all, FindingCode code) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.code == code; });
  return found == all.end() ? nullptr : &*found;
}

}  // namespace

TEST_CASE("simulate: a new cluster starts all resources and then needs no further transition", "[advice]") {
  const auto after = at_rest(small_cib(dummy("a") + dummy("b")));
  CHECK(state(after, "a") == "Started n1");
  CHECK(state(after, "b") == "Started n2");
  const auto again = predict(after, forecast::Conditions::of_file(here));
  REQUIRE(again.has_value());
  CHECK(again->transitions.empty());
}

TEST_CASE("a simulation recovers a resource from a failed node, but not from one that left without stopping it",
          "[advice]") {
  auto failed = at_rest(small_cib(dummy("a")));
  auto left = failed.clone();
  REQUIRE(inject_node_event(failed, "n1", NodeEvent::fail, now).has_value());
  CHECK(state(at_rest(failed), "a") == "Started n2");
  REQUIRE(inject_node_event(left, "n1", NodeEvent::leave, now).has_value());
  CHECK(state(at_rest(left), "a") == "Stopped");
}

TEST_CASE("simulate: no action runs after an operation with an injected failure", "[advice]") {
  auto document = small_cib(dummy("a") + dummy("b"));
  const auto plan = scheduler::plan(document, now);
  REQUIRE(plan.has_value());
  forecast::SimulationOptions options;
  options.injected_results.push_back({"a", "start", std::chrono::milliseconds(0), "n1", 1});
  const auto enacted = forecast::simulate_plan(document, *plan, now, options);
  REQUIRE(enacted.injected_rc.has_value());
  CHECK(*enacted.injected_rc == 1);
  const auto& last = plan->actions[enacted.executed.back()];
  CHECK(last.task == scheduler::Task::start);
  CHECK(plan->resources[last.resource].name == "a");
}

TEST_CASE("verify: a valid configuration without a status section has no findings", "[advice]") {
  const auto document = small_cib(dummy("a") + R"(<primitive id="f" class="stonith" type="fence_ipmilan"/>)", "", " ",
                                  R"(<nvpair id="o2" name="no-quorum-policy" value="stop"/>)");
  auto text = document.text();
  text.replace(text.find(R"(value="false")"), 13, R"(value="true")");
  REQUIRE(text.find("<status") != std::string::npos);
  CHECK(exit_code(verify(text, here)) == 78);  // an empty status section leaves the state of the nodes unknown
  text.replace(text.find("<status"), text.find("</cib>") - text.find("<status"), "");
  const auto findings = verify(text, here);
  for (const auto& one : findings) UNSCOPED_INFO(one.message.text());
  CHECK(findings.empty());
  CHECK(exit_code(findings) == 0);
}

TEST_CASE("verify: a constraint on an unknown resource is an error that identifies the constraint", "[advice]") {
  auto text = small_cib(dummy("a") + dummy("b"), R"(<rsc_order id="o" first="a" then="b"/>)").text();
  text.replace(text.find(R"(then="b")"), 8, R"(then="x")");
  const auto findings = verify(text, here);
  const auto* found = find(findings, FindingCode::unknown_resource);
  REQUIRE(found != nullptr);
  CHECK(found->level == Level::error);
  CHECK(found->subject == "o");
  CHECK(exit_code(findings) == 78);
}

TEST_CASE("verify: an ordering cycle through a group is reported with its path", "[advice]") {
  const auto document = small_cib(R"(<group id="g">)" + dummy("a") + dummy("b") + "</group>" + dummy("c"),
                                  R"(<rsc_order id="o1" first="b" then="c"/><rsc_order id="o2" first="c" then="a"/>)");
  const auto findings = verify(document.text(), here);
  const auto* found = find(findings, FindingCode::order_loop);
  REQUIRE(found != nullptr);
  CHECK(found->message.text().find(
            "rsc_order \"o1\", \"o2\": the order constraints form a cycle: start of b -> start of c (\"o1\")") !=
        std::string::npos);
  const auto fine = small_cib(dummy("a") + dummy("b"), R"(<rsc_order id="o1" first="a" then="b"/>)");
  CHECK(find(verify(fine.text(), here), FindingCode::order_loop) == nullptr);
}

TEST_CASE("verify: contradictory colocation constraints cause a warning, and the exit code stays 0", "[advice]") {
  const auto document =
      small_cib(dummy("a") + dummy("b"), R"(<rsc_colocation id="c1" rsc="a" with-rsc="b" score="INFINITY"/>
      <rsc_colocation id="c2" rsc="b" with-rsc="a" score="-INFINITY"/>)");
  const auto findings = verify(document.text(), here);
  const auto* found = find(findings, FindingCode::contradiction);
  REQUIRE(found != nullptr);
  CHECK(found->level == Level::warning);
  CHECK(exit_code(findings) == 0);
}

TEST_CASE("verify: a resource that no node can run is reported with the constraints that ban it", "[advice]") {
  const auto document = small_cib(dummy("b"), R"(<rsc_location id="l1" rsc="b" node="n1" score="-INFINITY"/>
      <rsc_location id="l2" rsc="b" node="n2" score="-INFINITY"/>)");
  const auto findings = verify(document.text(), here);
  const auto* homeless = find(findings, FindingCode::unplaceable);
  REQUIRE(homeless != nullptr);
  CHECK(homeless->subject == "b");
  CHECK(homeless->message.text().find("n1: location constraint l1") != std::string::npos);
}

TEST_CASE("verify: an error in one constraint does not hide other findings", "[advice]") {
  auto text = small_cib(dummy("a") + dummy("b") + dummy("x"), R"(<rsc_order id="o" first="a" then="x"/>
      <rsc_location id="l1" rsc="b" node="n1" score="-INFINITY"/><rsc_location id="l2" rsc="b" node="n2" score="-INFINITY"/>)")
                  .text();
  text.replace(text.find(R"(then="x")"), 8, R"(then="y")");
  const auto findings = verify(text, here);
  CHECK(find(findings, FindingCode::unknown_resource) == &findings.front());
  CHECK(find(findings, FindingCode::unplaceable) != nullptr);
}

TEST_CASE("verify: a failed node that requires fencing causes exit code 78, with or without quorum", "[advice]") {
  const auto device = R"(<primitive id="f" class="stonith" type="fence_ipmilan"/>)";
  auto document = small_cib(dummy("a") + device, "", "", R"(<nvpair id="o2" name="no-quorum-policy" value="stop"/>)");
  REQUIRE(apply_event(document, {EventKind::property, "stonith-enabled=true"}, here).has_value());
  CHECK(exit_code(verify(document.text(), here)) == 0);
  REQUIRE(apply_event(document, {EventKind::kill, "n2"}, here).has_value());
  const auto findings = verify(document.text(), here);
  const auto* found = find(findings, FindingCode::planning);
  REQUIRE(found != nullptr);
  CHECK(found->subject == "n2");
  CHECK(found->message.text().find("node n2 will be fenced") == 0);
  CHECK(exit_code(findings) == 78);
  inject_quorum(document, false);
  CHECK(exit_code(verify(document.text(), here)) == 78);
}

TEST_CASE("verify: a deprecated option of an order constraint is reported and causes exit code 78", "[advice]") {
  const auto document = small_cib(R"(<clone id="c">)" + dummy("a") + "</clone>" + dummy("b"),
                                  R"(<rsc_order id="o" first="c" then="b" require-all="false"/>)");
  const auto findings = verify(document.text(), here);
  const auto* found = find(findings, FindingCode::planning);
  REQUIRE(found != nullptr);
  CHECK(found->subject == "o");
  CHECK(exit_code(findings) == 78);
}
