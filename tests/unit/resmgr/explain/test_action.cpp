// Tests for explain_action(), which reports why an action is planned and which actions it depends on.
#include <catch2/catch.hpp>

#include "resmgr/explain/action.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::explain;
using namespace relevo::forecast;
using relevo::explain::test::at_rest;
using relevo::explain::test::dummy;
using relevo::explain::test::here;
using relevo::explain::test::small_cib;

namespace {

constexpr auto db_then_web = R"(<rsc_order id="db-then-web" first="db" then="web"/>)";

Result<std::vector<ActionExplanation>> ask(const cib::Document& document, std::string_view key) {
  const auto situation = run_scheduler(document, forecast::Conditions::of_file(here));
  REQUIRE(situation.has_value());
  return explain_action(*situation, key);
}

const Dependency* find(const std::vector<Dependency>& links, std::string_view key) {
  for (const auto& one : links)
    if (one.key == key) return &one;
  return nullptr;
}

}  // namespace

TEST_CASE("action: a start lists the actions that it waits for and their order constraints", "[advice]") {
  const auto document = small_cib(dummy("db") + dummy("web"), db_then_web + std::string(explain::test::web_with_db));
  const auto told = ask(document, "web_start@n1");
  REQUIRE(told.has_value());
  REQUIRE(told->size() == 1);
  const auto& start = told->front();
  CHECK(start.key == "web_start_0");
  CHECK(start.state.text() == "in the plan");
  REQUIRE(start.reasons.size() == 1);
  CHECK(start.reasons[0].message.text() == "web should be Started on n1, but is not active");
  const auto* db = find(start.waits_for, "db_start_0");
  REQUIRE(db != nullptr);
  CHECK(db->constraint == "db-then-web");
  const auto* probe = find(start.waits_for, "web_monitor_0");
  REQUIRE(probe != nullptr);
  CHECK(probe->constraint.empty());
  CHECK(text_of(start).find("  waits for: db_start_0 on n1 (order constraint db-then-web)\n") != std::string::npos);
}

TEST_CASE("action: stops wait in reverse order and refer to the same order constraint", "[advice]") {
  auto document = at_rest(small_cib(dummy("db") + dummy("web"), db_then_web + std::string(explain::test::web_with_db)));
  REQUIRE(apply_event(document, {EventKind::standby, "n1"}, here).has_value());
  const auto told = ask(document, "db_stop_0");
  REQUIRE(told.has_value());
  const auto* web = find(told->front().waits_for, "web_stop_0");
  REQUIRE(web != nullptr);
  CHECK(web->constraint == "db-then-web");
}

TEST_CASE("action: an action that is not needed is reported with the reason", "[advice]") {
  const auto document = at_rest(small_cib(dummy("web")));
  const auto told = ask(document, "web_start");
  REQUIRE(told.has_value());
  CHECK(told->front().state.text() == "not needed");
  CHECK(told->front().reasons[0].message.text() == "web is already Started on n1");
}

TEST_CASE("action: a blocked action is reported with the resource that blocks it", "[advice]") {
  auto document = small_cib(dummy("db") + dummy("web"), db_then_web);
  REQUIRE(apply_event(document, {EventKind::disable, "db"}, here).has_value());
  const auto told = ask(document, "web_start");
  REQUIRE(told.has_value());
  CHECK(told->front().state.text() == "required, but not carried out");
  CHECK(told->front().reasons.back().cause == "blocked");
  CHECK(told->front().reasons.back().message.text().find("db") != std::string::npos);
}

TEST_CASE("action: a group key selects its members, and an unknown key or a wrong node is an error", "[advice]") {
  const auto document = small_cib(R"(<group id="g">)" + dummy("a") + dummy("b") + "</group>");
  const auto both = ask(document, "g_start_0");
  REQUIRE(both.has_value());
  CHECK(both->size() == 2);
  const auto wrong = ask(document, "a_strt_0");
  REQUIRE_FALSE(wrong.has_value());
  CHECK(wrong.error().message == "the scheduler has not planned the action 'a_strt_0'; did you mean 'a_start_0'?");
  const auto elsewhere = ask(document, "a_start@n2");
  REQUIRE_FALSE(elsewhere.has_value());
  CHECK(elsewhere.error().message == "action 'a_start' is not scheduled on n2. It applies to a different node");
}
