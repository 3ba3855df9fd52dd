// Tests for the simulated events of `relevo simulate`: their effect on placement, their descriptions and their errors.
#include <catch2/catch.hpp>

#include "resmgr/advice/record.hpp"
#include "resmgr/advice/suppose.hpp"
#include "resmgr/advice/supposition.hpp"
#include "tests/unit/advice/small_cib.hpp"

using namespace relevo;
using namespace relevo::advice;
using relevo::advice::test::at_rest;
using relevo::advice::test::dummy;
using relevo::advice::test::here;
using relevo::advice::test::now;
using relevo::advice::test::small_cib;

namespace {

/// Applies the events, simulates the cluster until it is stable, and returns the state of the resource.
std::string after(const cib::Document& start, std::initializer_list<Supposition> all,
                  const std::string& resource = "a") {
  auto document = start.clone();
  for (const auto& one : all) {
    const auto done = suppose(document, one, here);
    INFO(one.subject);
    REQUIRE(done.has_value());
  }
  for (const auto& one : positions(at_rest(document), here))
    if (one.resource == resource) return one.state;
  return "unknown";
}

std::string told(const cib::Document& start, const Supposition& one) {
  auto document = start.clone();
  const auto done = suppose(document, one, here);
  return done ? *done : "Error: " + done.error().message;
}

}  // namespace

TEST_CASE("supposition: nodes", "[advice]") {
  const auto document = at_rest(small_cib(dummy("a")));
  CHECK(after(document, {}) == "Started n1");
  CHECK(after(document, {{Supposed::standby, "n1"}}) == "Started n2");
  CHECK(after(document, {{Supposed::standby, "n1"}, {Supposed::unstandby, "N1"}}) == "Started n1");
  CHECK(after(document, {{Supposed::stop, "n1"}}) == "Started n2");
  CHECK(after(document, {{Supposed::kill, "n1"}}) == "Started n2");
  CHECK(after(document, {{Supposed::kill, "n1"}, {Supposed::start, "n1"}, {Supposed::standby, "n2"}}) == "Started n1");
  CHECK(after(document, {{Supposed::maintenance, "n1"}, {Supposed::standby, "n1"}}) == "Started n1");
}

TEST_CASE("supposition: resources, constraints and options", "[advice]") {
  const auto document = at_rest(small_cib(dummy("a"), R"(<rsc_location id="l" rsc="a" node="n1" score="100"/>)"));
  CHECK(after(document, {{Supposed::disable, "a"}}) == "Stopped");
  CHECK(after(document, {{Supposed::disable, "a"}, {Supposed::enable, "a"}}) == "Started n1");
  CHECK(after(document, {{Supposed::unmanage, "a"}, {Supposed::disable, "a"}}) == "Started n1");
  CHECK(after(document, {{Supposed::location, "a=n2"}}) == "Started n2");
  CHECK(after(document, {{Supposed::location, "a=n2:50"}}) == "Started n1");
  CHECK(after(document, {{Supposed::location, "a=n1:-1"}}) == "Started n2");  // replaces the constraint `l`
  CHECK(after(document, {{Supposed::remove, "l"}, {Supposed::location, "a=n2:1"}}) == "Started n2");
  CHECK(after(document, {{Supposed::meta, "a:target-role=Stopped"}}) == "Stopped");
  CHECK(after(document, {{Supposed::property, "stop-all-resources=true"}}) == "Stopped");
}

TEST_CASE("supposition: failures and tickets", "[advice]") {
  const auto ticket = R"(<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="stop"/>)";
  const auto document = at_rest(small_cib(dummy("a"), ticket));
  CHECK(after(document, {}) == "Stopped");
  const auto granted = [&] {
    auto made = document.clone();
    REQUIRE(suppose(made, {Supposed::grant, "T"}, here).has_value());
    return at_rest(made);
  }();
  CHECK(after(granted, {}) == "Started n1");
  CHECK(after(granted, {{Supposed::revoke, "T"}}) == "Stopped");
  CHECK(after(granted, {{Supposed::fail, "a"}, {Supposed::meta, "a:migration-threshold=1"}}) == "Started n2");
  CHECK(after(granted,
              {{Supposed::fail, "a@n1"}, {Supposed::cleanup, "a"}, {Supposed::meta, "a:migration-threshold=1"}}) ==
        "Started n1");
}

TEST_CASE("supposition: each is told as a sentence, and what is wrong names what fits", "[advice]") {
  const auto document = at_rest(small_cib(dummy("web")));
  CHECK(told(document, {Supposed::standby, "n1"}) == "node n1 is put in standby");
  CHECK(told(document, {Supposed::fail, "web"}) == "the monitor of web fails on n1");
  CHECK(told(document, {Supposed::location, "web=n2:500"}) == "a location constraint gives web a score of 500 on n2");
  CHECK(told(document, {Supposed::standby, "n4"}) == "Error: there is no node 'n4'; did you mean 'n1'?");
  CHECK(told(document, {Supposed::disable, "webb"}) == "Error: there is no resource 'webb'; did you mean 'web'?");
  CHECK(told(document, {Supposed::fail, "web@n2"}) == "Error: web is not active on n2: it cannot fail");
  CHECK(told(document, {Supposed::remove, "c"}) == "Error: there is no constraint 'c'");
  CHECK(told(document, {Supposed::grant, "T"}) == "Error: there is no ticket 'T'");
  CHECK(told(document, {Supposed::location, "web=n2:much"}) ==
        "Error: 'much' is no score: a number, INFINITY or -INFINITY");
  CHECK(told(document, {Supposed::location, "web"}) ==
        "Error: 'web' is no location: write RESOURCE=NODE or RESOURCE=NODE:SCORE");
  CHECK(told(document, {Supposed::meta, "web=1"}) == "Error: 'web=1' is no meta attribute: write RESOURCE:NAME=VALUE");
  CHECK(told(document, {Supposed::property, "a"}) == "Error: 'a' is no cluster property: write NAME=VALUE");
}
