// Tests for the explanation of a resource's placement, and for the remedies that would move it to another node.
#include <algorithm>

#include <catch2/catch.hpp>

#include "resmgr/explain/explain.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/takeover/record.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::explain;
using namespace relevo::forecast;
using relevo::explain::test::at_rest;
using relevo::explain::test::dummy;
using relevo::explain::test::here;
using relevo::explain::test::now;
using relevo::explain::test::small_cib;
using relevo::explain::test::web_with_db;

namespace {

std::vector<Explanation> ask(const cib::Document& document, std::string_view resource) {
  const auto situation = run_scheduler(document, forecast::Conditions::of_file(here));
  REQUIRE(situation.has_value());
  auto told = explain::explain(*situation, resource);
  REQUIRE(told.has_value());
  return std::move(*told);
}

Remedy remedy(const cib::Document& document, std::string_view resource, std::string_view node) {
  auto found = find_remedy(document, forecast::Conditions::of_file(here), resource, node);
  REQUIRE(found.has_value());
  return std::move(*found);
}

std::vector<std::string> commands(const Remedy& remedy) {
  std::vector<std::string> all;
  for (const auto& step : remedy.steps) all.push_back(step.message.text());
  return all;
}

using Texts = std::vector<std::string>;

}  // namespace

TEST_CASE("explain: each node is listed with its score and the constraints that contribute to it", "[advice]") {
  const auto told = ask(at_rest(small_cib(dummy("db") + dummy("web"), web_with_db)), "web");
  REQUIRE(told.size() == 1);
  const auto& web = told.front();
  CHECK(web.verdict.text() == "it stays on n1");
  CHECK(web.decision_details.text() == "n1: colocation web-with-db with db, which is on n1");
  REQUIRE(web.nodes.size() == 2);
  CHECK(web.nodes[0].chosen);
  CHECK(web.nodes[1].score.is_minus_infinity());
  REQUIRE_FALSE(web.nodes[1].reasons.empty());
  CHECK(web.nodes[1].reasons[0].constraint == "web-with-db");
  CHECK(web.nodes[1].reasons[0].message.text() == "colocation web-with-db with db, which is on n1");
  CHECK(text_of(web) ==
        "web: it stays on n1\n"
        "  decided by: n1: colocation web-with-db with db, which is on n1\n"
        "  n1: 0 <- current node\n"
        "            0  no scores apply\n"
        "  n2: -INFINITY\n"
        "    -INFINITY  colocation web-with-db with db, which is on n1\n");
}

TEST_CASE("explain: the highest score is reported together with the second highest", "[advice]") {
  const auto told = ask(at_rest(small_cib(dummy("a"), R"(<rsc_location id="l" rsc="a" node="n2" score="50"/>)")), "a");
  CHECK(told.front().decision_details.text() == "n2: the highest score (50; next: n1 with 0)");
}

TEST_CASE("explain: the error for a mistyped resource name suggests a similar name", "[advice]") {
  const auto document = small_cib(dummy("web"));
  const auto situation = run_scheduler(document, forecast::Conditions::of_file(here));
  REQUIRE(situation.has_value());
  const auto told = explain::explain(*situation, "webb");
  REQUIRE_FALSE(told.has_value());
  CHECK(told.error().message == "resource 'webb' does not exist; did you mean 'web'?");
}

TEST_CASE("explain: the implicit colocation of a group member refers to no constraint", "[advice]") {
  const auto told = ask(at_rest(small_cib(R"(<group id="g">)" + dummy("a") + dummy("b") + "</group>")), "g");
  REQUIRE(told.size() == 2);
  const auto& elsewhere = told[1].nodes[1];
  REQUIRE_FALSE(elsewhere.reasons.empty());
  CHECK(elsewhere.reasons[0].constraint.empty());
  CHECK(elsewhere.reasons[0].message.text() == "implicit group colocation with a, which is on n1");
}

TEST_CASE("explain: the implicit constraints of a bundle are not attributed to unrelated constraints", "[advice]") {
  const auto bundle =
      std::string(R"(<bundle id="b"><docker image="i" replicas="2"/><network ip-range-start="10.0.0.1"/>)") +
      dummy("inside") + "</bundle>";
  const auto together = R"(<rsc_colocation id="x-with-y" rsc="x" with-rsc="y" score="INFINITY"/>)";
  for (const auto* constraints : {"", together}) {
    const auto told = ask(small_cib(bundle + dummy("x") + dummy("y"), constraints), "b");
    CHECK(told.size() > 2);
    for (const auto& one : told)
      for (const auto& node : one.nodes)
        for (const auto& reason : node.reasons) CHECK(reason.constraint.empty());
  }
}

TEST_CASE("explain: a failure is reported with the agent's exit code and exit reason", "[advice]") {
  auto document =
      at_rest(small_cib(dummy("a", R"(<operations><op id="m" name="monitor" interval="10s"/></operations>)")));
  REQUIRE(inject_result(document, *parse_operation_spec("a_monitor_10000@n1=7"), now).has_value());
  const auto told = ask(document, "a");
  CHECK(told.front().verdict.text() == "it is recovered on n1");
  CHECK(texts_of(told.front().failures) == Texts{"monitor on n1 returned: not running (7): Simulated action result"});
}

TEST_CASE("explain: the latest failure comes first, and its remedy leaves no constraint", "[advice]") {
  auto document = at_rest(small_cib(dummy("a"), R"(<rsc_location id="l" rsc="a" node="n2" score="50"/>)"));
  for (const auto& [node, time] : {std::pair("n1", 900), std::pair("n2", 950)}) {
    StatusWriter writer(document.root(), WallTime{time});
    writer.write(node, {"a", "ocf", "pacemaker", "Dummy", "start", {}, 1});
    writer.count_failure(node, "a", "start_0", model::Score::infinity);
  }
  document = at_rest(document);
  CHECK(texts_of(ask(document, "a").front().failures) ==
        Texts{"start on n2 returned: error (1)", "start on n1 returned: error (1)"});
  CHECK(commands(remedy(document, "a", "n1")) == Texts{"relevo resource cleanup a node=n1"});

  const auto key = takeover::record_key(scheduler::read_cluster_state(document, now), scheduler::ResourceIndex(0),
                                        scheduler::NodeIndex(1));
  StatusWriter(document.root(), now)
      .set_transient("n2", takeover::record_attribute,
                     takeover::encode_record({{key, {takeover::Problem::validation}}}));
  const auto with_defect = remedy(document, "a", "n2");
  CHECK(commands(with_defect) == Texts{"relevo resource cleanup a"});
  CHECK(with_defect.obstacles.at(0).text().starts_with("a would fail to start on n2"));
}

TEST_CASE("explain: a node in standby is reported as unusable with the reason", "[advice]") {
  auto document = at_rest(small_cib(dummy("a")));
  REQUIRE(apply_event(document, {EventKind::standby, "n2"}, here).has_value());
  const auto told = ask(document, "a");
  CHECK(told.front().nodes[1].unusable.text() == "is in standby");
}

TEST_CASE("remedy: one location preference is enough if the colocation primary can also move", "[advice]") {
  const auto found = remedy(at_rest(small_cib(dummy("db") + dummy("web"), web_with_db)), "web", "n2");
  REQUIRE(found.works);
  CHECK(commands(found) == Texts{"relevo constraint location web prefers n2=INFINITY"});
  REQUIRE(found.side_effects.size() == 1);
  CHECK(found.side_effects[0].resource == "db");
  CHECK(found.side_effects[0].after == "Started n2");
}

TEST_CASE("remedy: the smallest sufficient score is proposed", "[advice]") {
  const auto document = at_rest(small_cib(dummy("a"), R"(<rsc_location id="l" rsc="a" node="n1" score="50"/>)"));
  CHECK(commands(remedy(document, "a", "n2")) == Texts{"relevo constraint location a prefers n2=51"});
}

TEST_CASE("remedy: a preference replaces a ban on the same node, and the replaced ban is listed", "[advice]") {
  const auto document =
      at_rest(small_cib(dummy("a"), R"(<rsc_location id="ban" rsc="a" node="n2" score="-INFINITY"/>)"));
  const auto found = remedy(document, "a", "n2");
  CHECK(commands(found) == Texts{"relevo constraint location a prefers n2=INFINITY"});
  CHECK(found.replaces == Texts{"ban"});
}

TEST_CASE("remedy: a mandatory location constraint for another node is deleted", "[advice]") {
  const auto document =
      at_rest(small_cib(dummy("a"), R"(<rsc_location id="bound" rsc="a" node="n1" score="INFINITY"/>)"));
  const auto found = remedy(document, "a", "n2");
  REQUIRE(found.works);
  CHECK(commands(found).back() == "relevo constraint delete bound");
}

TEST_CASE("remedy: a ban on the colocation primary and the standby state of the node are also removed", "[advice]") {
  const auto ban = std::string(R"(<rsc_location id="ban" rsc="db" node="n2" score="-INFINITY"/>)");
  auto document = at_rest(small_cib(dummy("db") + dummy("web"), web_with_db + ban));
  REQUIRE(apply_event(document, {EventKind::standby, "n2"}, here).has_value());
  CHECK(commands(remedy(document, "web", "n2")) == Texts{"relevo constraint location web prefers n2=INFINITY",
                                                         "relevo constraint delete ban", "relevo node unstandby n2"});
}

TEST_CASE("remedy: a disabled resource is enabled, and an offline node must be started", "[advice]") {
  auto document = small_cib(dummy("a"));
  REQUIRE(apply_event(document, {EventKind::disable, "a"}, here).has_value());
  REQUIRE(apply_event(document, {EventKind::kill, "n1"}, here).has_value());
  CHECK(commands(remedy(document, "a", "n1")) ==
        Texts{"relevo resource enable a", "n1 must be online (run 'relevo cluster start' on that node)"});
}

TEST_CASE("remedy: no remedy exists if the node already runs another instance of the clone", "[advice]") {
  const auto found = remedy(at_rest(small_cib(R"(<clone id="c">)" + dummy("a") + "</clone>")), "a", "n2");
  CHECK_FALSE(found.works);
  CHECK(texts_of(found.obstacles) == Texts{"another instance of the clone is already assigned to this node"});
}
