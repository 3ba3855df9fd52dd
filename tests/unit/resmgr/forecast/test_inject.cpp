// Tests for the injection of node events, operation results and ticket events into a CIB, as crm_simulate does it.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::forecast;
using relevo::explain::test::dummy;
using relevo::explain::test::now;
using relevo::explain::test::small_cib;

namespace {
std::string_view state(cib::Document& document, std::string_view node, std::string_view name) {
  return xml::attribute_or(StatusWriter(document.root(), now).node_state(node, false), name);
}
}  // namespace

TEST_CASE("inject: a failed node remains an expected member, and a node that leaves is expected down", "[advice]") {
  auto document = small_cib(dummy("A"));
  REQUIRE(inject_node_event(document, "n1", NodeEvent::fail, now).has_value());
  REQUIRE(inject_node_event(document, "N2", NodeEvent::leave, now).has_value());
  CHECK(state(document, "n1", "in_ccm") == "false");
  CHECK(state(document, "n1", "expected") == "member");
  CHECK(state(document, "n2", "expected") == "down");
}

TEST_CASE("inject: an unknown node can be brought up but cannot be failed", "[advice]") {
  auto document = small_cib(dummy("A"));
  REQUIRE_FALSE(inject_node_event(document, "n9", NodeEvent::fail, now).has_value());
  CHECK(inject_node_event(document, "n9", NodeEvent::fail, now).error().kind == ErrorKind::not_found);
  REQUIRE(inject_node_event(document, "n9", NodeEvent::up, now).has_value());
  CHECK(state(document, "n9", "crmd") == "online");
  CHECK(configured_node(document.root(), "n9"));
  CHECK(cib::validate(document).has_value());
}

TEST_CASE("inject: operation specifications are parsed in the syntax of crm_simulate", "[advice]") {
  const auto plain = parse_operation_spec("my_db_monitor_20000@n1.example.com=7");
  REQUIRE(plain.has_value());
  CHECK(plain->resource == "my_db");
  CHECK(plain->operation == "monitor");
  CHECK(plain->interval == std::chrono::milliseconds(20000));
  CHECK(plain->node == "n1.example.com");
  CHECK(plain->rc == 7);
  const auto live = parse_operation_spec("vm_migrate_to_0@n1=1");
  REQUIRE(live.has_value());
  CHECK(live->resource == "vm");
  CHECK(live->operation == "migrate_to");
  for (const auto* wrong : {"", "A", "A_monitor", "A_monitor_0", "A_monitor_0@n1", "A_monitor_0=1", "A_monitor_x@n1=1",
                            "_monitor_0@n1=1", "A_monitor_0@n1=-1", "A_monitor_0@n1=256", "monitor_0@n1=1"})
    CHECK_FALSE(parse_operation_spec(wrong).has_value());
}

TEST_CASE("inject: an unexpected result increments the fail count, except for a probe", "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  REQUIRE(inject_result(document, *parse_operation_spec("A_monitor_10000@n1=7"), now).has_value());
  CHECK(record.transient("n1", "fail-count-A#monitor_10000") == "1");
  REQUIRE(inject_result(document, *parse_operation_spec("A_monitor_0@n2=0"), now).has_value());
  CHECK(record.transient("n2", "fail-count-A#monitor_0").empty());
  CHECK_FALSE(inject_result(document, *parse_operation_spec("B_monitor_0@n2=0"), now).has_value());
  CHECK_FALSE(inject_result(document, *parse_operation_spec("A_monitor_0@n7=0"), now).has_value());
}

TEST_CASE("inject: an unknown ticket can be granted and put in standby", "[advice]") {
  auto document = small_cib(dummy("A"));
  inject_ticket_event(document, "T", TicketEvent::grant);
  inject_ticket_event(document, "T", TicketEvent::standby);
  const auto ticket = xml::find(document.section("status"), "ticket_state", "T");
  CHECK(xml::attribute_or(ticket, "granted") == "true");
  CHECK(xml::attribute_or(ticket, "standby") == "true");
}
