// Tests for the simulated events of `relevo simulate`: their effect on placement, their descriptions and their errors.
#include <catch2/catch.hpp>

#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::forecast;
using relevo::explain::test::at_rest;
using relevo::explain::test::dummy;
using relevo::explain::test::here;
using relevo::explain::test::now;
using relevo::explain::test::small_cib;

namespace {

/// Applies the events, simulates the cluster until it is stable, and returns the state of the resource.
std::string after(const cib::Document& start, std::initializer_list<SimulatedEvent> all,
                  const std::string& resource = "a") {
  auto document = start.clone();
  for (const auto& one : all) {
    const auto done = apply_event(document, one, here);
    INFO(one.subject);
    REQUIRE(done.has_value());
  }
  for (const auto& one : positions(at_rest(document), here))
    if (one.resource == resource) return one.state;
  return "unknown";
}

std::string told(const cib::Document& start, const SimulatedEvent& one) {
  auto document = start.clone();
  const auto done = apply_event(document, one, here);
  return done ? done->text() : "Error: " + done.error().message;
}

}  // namespace

TEST_CASE("supposition: nodes", "[advice]") {
  const auto document = at_rest(small_cib(dummy("a")));
  CHECK(after(document, {}) == "Started n1");
  CHECK(after(document, {{EventKind::standby, "n1"}}) == "Started n2");
  CHECK(after(document, {{EventKind::standby, "n1"}, {EventKind::unstandby, "N1"}}) == "Started n1");
  CHECK(after(document, {{EventKind::stop, "n1"}}) == "Started n2");
  CHECK(after(document, {{EventKind::kill, "n1"}}) == "Started n2");
  CHECK(after(document, {{EventKind::kill, "n1"}, {EventKind::start, "n1"}, {EventKind::standby, "n2"}}) ==
        "Started n1");
  CHECK(after(document, {{EventKind::maintenance, "n1"}, {EventKind::standby, "n1"}}) == "Started n1");
}

TEST_CASE("supposition: resources, constraints and options", "[advice]") {
  const auto document = at_rest(small_cib(dummy("a"), R"(<rsc_location id="l" rsc="a" node="n1" score="100"/>)"));
  CHECK(after(document, {{EventKind::disable, "a"}}) == "Stopped");
  CHECK(after(document, {{EventKind::disable, "a"}, {EventKind::enable, "a"}}) == "Started n1");
  CHECK(after(document, {{EventKind::unmanage, "a"}, {EventKind::disable, "a"}}) == "Started n1");
  CHECK(after(document, {{EventKind::location, "a=n2"}}) == "Started n2");
  CHECK(after(document, {{EventKind::location, "a=n2:50"}}) == "Started n1");
  CHECK(after(document, {{EventKind::location, "a=n1:-1"}}) == "Started n2");  // replaces the constraint `l`
  CHECK(after(document, {{EventKind::remove, "l"}, {EventKind::location, "a=n2:1"}}) == "Started n2");
  CHECK(after(document, {{EventKind::meta, "a:target-role=Stopped"}}) == "Stopped");
  CHECK(after(document, {{EventKind::property, "stop-all-resources=true"}}) == "Stopped");
}

TEST_CASE("supposition: failures and tickets", "[advice]") {
  const auto ticket = R"(<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="stop"/>)";
  const auto document = at_rest(small_cib(dummy("a"), ticket));
  CHECK(after(document, {}) == "Stopped");
  const auto granted = [&] {
    auto made = document.clone();
    REQUIRE(apply_event(made, {EventKind::grant, "T"}, here).has_value());
    return at_rest(made);
  }();
  CHECK(after(granted, {}) == "Started n1");
  CHECK(after(granted, {{EventKind::revoke, "T"}}) == "Stopped");
  CHECK(after(granted, {{EventKind::fail, "a"}, {EventKind::meta, "a:migration-threshold=1"}}) == "Started n2");
  CHECK(after(granted,
              {{EventKind::fail, "a@n1"}, {EventKind::cleanup, "a"}, {EventKind::meta, "a:migration-threshold=1"}}) ==
        "Started n1");
}

TEST_CASE("simulated event: each has a description, and an error names the expected form", "[advice]") {
  const auto document = at_rest(small_cib(dummy("web")));
  CHECK(told(document, {EventKind::standby, "n1"}) == "node n1 is put in standby");
  CHECK(told(document, {EventKind::fail, "web"}) == "the monitor operation for web fails on n1");
  CHECK(told(document, {EventKind::location, "web=n2:500"}) == "a location constraint gives web a score of 500 on n2");
  CHECK(told(document, {EventKind::standby, "n4"}) == "Error: node 'n4' does not exist; did you mean 'n1'?");
  CHECK(told(document, {EventKind::disable, "webb"}) == "Error: resource 'webb' does not exist; did you mean 'web'?");
  CHECK(told(document, {EventKind::fail, "web@n2"}) ==
        "Error: cannot simulate a failure of web: the resource is not active on n2");
  CHECK(told(document, {EventKind::remove, "c"}) == "Error: constraint 'c' does not exist");
  CHECK(told(document, {EventKind::grant, "T"}) == "Error: ticket 'T' does not exist");
  CHECK(told(document, {EventKind::location, "web=n2:much"}) ==
        "Error: 'much' is not a valid score. Use a number, INFINITY or -INFINITY");
  CHECK(told(document, {EventKind::location, "web"}) ==
        "Error: 'web' is not a valid location constraint. Use RESOURCE=NODE or RESOURCE=NODE:SCORE");
  CHECK(told(document, {EventKind::meta, "web=1"}) ==
        "Error: 'web=1' is not a valid meta attribute setting. Use RESOURCE:NAME=VALUE");
  CHECK(told(document, {EventKind::property, "a"}) == "Error: 'a' is not a valid property setting. Use NAME=VALUE");
}
