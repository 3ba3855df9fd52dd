// Tests for the parsed form of history entries, their order and their outcomes.
#include <catch2/catch.hpp>

#include "resmgr/history/parsed_entry.hpp"
#include "tests/unit/resmgr/history/sample_history.hpp"

namespace relevo::op_history::test {

using model::OpStatus;

TEST_CASE("An entry is parsed whatever the order of its attributes, and a missing number is 0") {
  const SampleHistory sample(
      R"(<lrm_rsc_op interval="10" op-status="2" rc-code="1" transition-key="1:2:8:u" operation="monitor"/>)");
  const auto entry = parse_entry(sample.first().element());
  CHECK(entry.operation == "monitor");
  CHECK(entry.interval.count() == 10);
  CHECK(entry.status == OpStatus::timeout);
  CHECK(entry.result == model::ocf_error);
  CHECK(entry.expected == model::ocf_promoted);
  CHECK(entry.call_id == 0);
  CHECK(parse_resource(sample.resource().element()).id == "A");
}

TEST_CASE("A pending entry is the newest, unless the other one is from a later transition of the same DC") {
  const auto is_pending_last = [](std::string_view key) {
    const SampleHistory sample(entry_xml("pending", "start", -1, 193, -1, R"(transition-key="1:5:0:dc")") +
                               entry_xml("done", "stop", 3, 0, 0, fmt::format(R"(transition-key="{}")", key)));
    const auto pending = parse_entry(sample.resource().find("pending").element());
    const auto done = parse_entry(sample.resource().find("done").element());
    CHECK(happened_before(done, pending) != happened_before(pending, done));
    return happened_before(done, pending);
  };
  CHECK(is_pending_last("1:4:0:dc"));
  CHECK(is_pending_last("1:5:0:dc"));
  CHECK(is_pending_last("1:6:0:other"));
  CHECK_FALSE(is_pending_last("1:6:0:dc"));
  CHECK_FALSE(is_pending_last("1:-1:0:dc"));
}

TEST_CASE("Of two entries with the same call ID and time, the success is older") {
  ParsedEntry success, failure;
  failure.result = model::ocf_error;
  CHECK(happened_before(success, failure));
  CHECK_FALSE(happened_before(failure, success));
}

TEST_CASE("The execution status overrides an exit code that indicates success") {
  const auto outcome = [](OpStatus status) {
    ParsedEntry entry;
    entry.status = status;
    return outcome_of(entry, false);
  };
  CHECK(outcome(OpStatus::done).success);
  CHECK(outcome(OpStatus::pending).kind == Outcome::Kind::pending);
  CHECK(outcome(OpStatus::cancelled).kind == Outcome::Kind::nothing);
  CHECK_FALSE(outcome(OpStatus::timeout).success);
  CHECK(outcome(OpStatus::timeout).code == model::ocf_error);
  CHECK(outcome(OpStatus::no_secrets).code == model::ocf_not_installed);
  CHECK(outcome(OpStatus::error_fatal).code == model::ocf_not_configured);
  CHECK(could_not_execute(OpStatus::not_installed));
  CHECK_FALSE(could_not_execute(OpStatus::timeout));
  CHECK_FALSE(could_not_execute(OpStatus::not_connected));
}

TEST_CASE("A degraded result is a success only for a monitor") {
  ParsedEntry entry;
  entry.result = model::ocf_degraded;
  CHECK(outcome_of(entry, true).success);
  CHECK_FALSE(outcome_of(entry, false).success);
}

}  // namespace relevo::op_history::test
