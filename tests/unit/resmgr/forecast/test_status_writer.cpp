// Tests for StatusWriter, which writes simulated operation results to the status section of the CIB.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

using namespace relevo;
using namespace relevo::forecast;
using relevo::explain::test::dummy;
using relevo::explain::test::now;
using relevo::explain::test::small_cib;

namespace {

OperationResult result(const char* operation, int rc = 0, int interval = 0, int expected = 0) {
  OperationResult made{"A", "ocf", "pacemaker", "Dummy", operation, std::chrono::milliseconds(interval), rc};
  made.expected = expected;
  return made;
}

pugi::xml_node entry(const cib::Document& document, const char* id) {
  return xml::find(document.section("status"), "lrm_rsc_op", id);
}

}  // namespace

TEST_CASE("status writer: a start replaces the preceding probe and has a higher call-id", "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  record.write("n1", result("monitor", 7, 0, 7));
  record.write("n1", result("start"));
  const auto last = entry(document, "A_last_0");
  CHECK(xml::attribute_or(last, "operation") == "start");
  CHECK(xml::attribute_or(last, "call-id") == "2");
  CHECK(xml::attribute_or(last, "last-rc-change") == "1000");
  CHECK(cib::validate(document).has_value());
}

TEST_CASE("status writer: a failed monitor is recorded separately and does not replace successful results",
          "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  record.write("n1", result("start"));
  record.write("n1", result("monitor", 0, 10000));
  record.write("n1", result("monitor", 7, 10000));
  CHECK(xml::attribute_or(entry(document, "A_monitor_10000"), "rc-code") == "0");
  CHECK(xml::attribute_or(entry(document, "A_last_failure_0"), "rc-code") == "7");
  CHECK(xml::attribute_or(entry(document, "A_last_0"), "operation") == "start");
}

TEST_CASE("status writer: a stop removes the recurring monitors of the resource", "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  record.write("n1", result("start"));
  record.write("n1", result("monitor", 0, 10000));
  record.write("n1", result("stop"));
  CHECK_FALSE(entry(document, "A_monitor_10000"));
  CHECK(xml::attribute_or(entry(document, "A_last_0"), "operation") == "stop");
}

TEST_CASE("status writer: cancelling a pending monitor removes its entry", "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  record.write("n1", result("monitor", 0, 10000));
  xml::set_attribute(entry(document, "A_monitor_10000"), "op-status", "-1");
  xml::set_attribute(entry(document, "A_monitor_10000"), "rc-code", "193");
  record.cancel("n1", "A", "monitor", std::chrono::seconds(10));
  CHECK_FALSE(entry(document, "A_monitor_10000"));
}

TEST_CASE("status writer: an existing history entry with a clone instance number is reused and can be deleted",
          "[advice]") {
  auto document = small_cib(
      dummy("A"), "",
      explain::test::node_state(
          1,
          R"(<lrm id="1"><lrm_resources><lrm_resource id="A:1" class="ocf" provider="pacemaker" type="Dummy"/></lrm_resources></lrm>)"));
  StatusWriter record(document.root(), now);
  record.write("n1", result("start"));
  const auto all = document.section("status").child("node_state").child("lrm").child("lrm_resources");
  CHECK(std::distance(all.begin(), all.end()) == 1);
  record.delete_history("n1", "A");
  CHECK_FALSE(all.first_child());
}

TEST_CASE("status writer: failures are counted and cleared per resource", "[advice]") {
  auto document = small_cib(dummy("A") + dummy("AB"));
  StatusWriter record(document.root(), now);
  record.count_failure("n1", "A", "monitor_10000");
  record.count_failure("n1", "A", "monitor_10000");
  record.count_failure("n1", "AB", "start_0");
  CHECK(record.transient("n1", "fail-count-A#monitor_10000") == "2");
  CHECK(record.transient("n1", "last-failure-A#monitor_10000") == "1000");
  record.clear_failures("n1", "A");
  CHECK(record.transient("n1", "fail-count-A#monitor_10000").empty());
  CHECK(record.transient("n1", "last-failure-A#monitor_10000").empty());
  CHECK(record.transient("n1", "fail-count-AB#start_0") == "1");
  CHECK(cib::validate(document).has_value());
}

TEST_CASE("status writer: a node that is set down is offline and has no operation history", "[advice]") {
  auto document = small_cib(dummy("A"));
  StatusWriter record(document.root(), now);
  record.write("n2", result("start"));
  record.set_down("n2");
  const auto state = record.node_state("n2", false);
  CHECK_FALSE(state.first_child());
  CHECK(xml::attribute_or(state, "crmd") == "offline");
  CHECK(xml::attribute_or(state, "expected") == "down");
}
