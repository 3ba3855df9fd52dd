// Tests for the IDs, the transition keys and the attributes of history entries.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/history/entry.hpp"
#include "resmgr/history/entry_id.hpp"
#include "tests/unit/resmgr/history/sample_history.hpp"

namespace relevo::op_history::test {

using std::chrono::milliseconds;

TEST_CASE("Entry IDs have the form that Pacemaker's tools expect") {
  CHECK(last_id("db:1") == "db:1_last_0");
  CHECK(last_failure_id("db") == "db_last_failure_0");
  CHECK(operation_key("db", "monitor", milliseconds(10000)) == "db_monitor_10000");
  CHECK(operation_name("start", milliseconds(0)) == "start_0");
  CHECK(is_last_failure_id("db_last_failure_0"));
  CHECK_FALSE(is_last_failure_id("db_last_failure_10000"));
  CHECK(contains_last_failure("db_last_failure_10000"));
  CHECK_FALSE(contains_last_failure("db_last_0"));
}

TEST_CASE("A missing field of a transition key is 0") {
  const TransitionKey key("3:12:7:uuid");
  CHECK(key.transition() == 12);
  CHECK(key.expected_rc() == 7);
  CHECK(key.dc_uuid() == "uuid");
  CHECK(TransitionKey("3:12").expected_rc() == 0);
  CHECK(TransitionKey("").transition() == 0);
  CHECK(unplanned_transition_key(4, 8, "uuid") == "4:-1:8:uuid");
}

TEST_CASE("An entry is written with a fixed attribute order and can be read again") {
  const SampleHistory history("");
  auto entry = history.resource().append("A_migrate_to_0");
  EntryValues values;
  values.resource = "A";
  values.task = "migrate_to";
  values.origin = "controller";
  values.feature_set = "3.16.2";
  values.transition_key = "3:12:0:uuid";
  values.exit_reason = "too slow";
  values.node = "n1";
  values.call_id = 9;
  values.rc = model::ocf_error;
  values.status = model::OpStatus::timeout;
  values.changed_at = WallTime{1000};
  values.exec_time = milliseconds(20);
  values.queue_time = milliseconds(5);
  values.migrate_source = "n1";
  values.migrate_target = "n2";
  values.digest = "abc";
  entry.write(values);

  CHECK(xml::print(entry.element()) ==
        R"(<lrm_rsc_op id="A_migrate_to_0" operation_key="A_migrate_to_0" operation="migrate_to" )"
        R"(crm-debug-origin="controller" crm_feature_set="3.16.2" transition-key="3:12:0:uuid" )"
        R"(transition-magic="2:1;3:12:0:uuid" exit-reason="too slow" on_node="n1" call-id="9" rc-code="1" )"
        R"(op-status="2" interval="0" last-rc-change="1000" exec-time="20" queue-time="5" migrate_source="n1" )"
        R"(migrate_target="n2" op-digest="abc"/>)"
        "\n");
  CHECK(entry.is_operation("migrate_to", milliseconds(0)));
  CHECK(entry.call_id() == 9);
  CHECK(entry.rc() == model::ocf_error);
  CHECK(entry.expected_rc() == model::ocf_ok);
  CHECK(entry.status() == model::OpStatus::timeout);
  CHECK(entry.interval() == milliseconds(0));
  CHECK(entry.changed_at() == WallTime{1000});
  CHECK(entry.exec_time() == milliseconds(20));
  CHECK(entry.queue_time() == milliseconds(5));
  CHECK(entry.exit_reason() == "too slow");
  CHECK(entry.transition_magic() == "2:1;3:12:0:uuid");
}

TEST_CASE("Rewriting an entry removes its restart digest and keeps the values that are not given") {
  const SampleHistory history(entry_xml("A_last_0", "start", 1, 0, 0, R"(op-digest="a" op-restart-digest="b")"));
  history.first().write(EntryValues{});
  const auto element = history.first().element();
  CHECK(xml::attribute_or(element, "op-digest") == "a");
  CHECK_FALSE(xml::attribute(element, "op-restart-digest"));
  CHECK_FALSE(xml::attribute(element, "on_node"));
}

TEST_CASE("An attribute that is not a number has no value") {
  const SampleHistory history(R"(<lrm_rsc_op id="A_last_0" call-id="x" rc-code="4294967296"/>)");
  const auto entry = history.first();
  CHECK_FALSE(entry.call_id());
  CHECK_FALSE(entry.status());
  CHECK_FALSE(entry.is_pending());
  CHECK_FALSE(entry.is_recurring());
  CHECK(entry.rc() != model::ocf_ok);  // Truncation to 32 bits would give 0.
}

TEST_CASE("A result is unexpected if its exit code differs from the one in the transition key") {
  const auto is_unexpected = [](std::string_view id, int rc, int status, std::string_view more) {
    return SampleHistory(entry_xml(id, "monitor", 1, rc, status, more)).first().is_unexpected_result();
  };
  CHECK_FALSE(is_unexpected("A_last_0", 7, 0, R"(transition-key="1:1:7:u")"));
  CHECK(is_unexpected("A_last_0", 0, 0, R"(transition-key="1:1:7:u")"));
  CHECK_FALSE(is_unexpected("A_last_0", 193, -1, R"(transition-key="1:1:7:u")"));
  CHECK_FALSE(is_unexpected("A_last_0", 0, 0, ""));
  CHECK(is_unexpected("A_last_failure_0", 0, 0, ""));
}

}  // namespace relevo::op_history::test
