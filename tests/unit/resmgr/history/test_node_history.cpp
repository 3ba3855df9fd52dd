// Tests for the views of a node's history, and for the resource states that follow from it.
#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/history/resource_state.hpp"
#include "tests/unit/resmgr/history/sample_history.hpp"

namespace relevo::op_history::test {

TEST_CASE("A node without a status entry has an empty history that cannot be created") {
  NodeHistory history{pugi::xml_node()};
  CHECK(history.resources().begin() == history.resources().end());
  CHECK_FALSE(history.find("A").last());
  CHECK_FALSE(history.remove(history.find("A")));
  CHECK_FALSE(history.has_pending());
  CHECK_FALSE(history.create());
}

TEST_CASE("An erased history is created again with the ID of the node") {
  const SampleHistory sample("");
  auto history = sample.node();
  history.erase();
  CHECK_FALSE(history.find("A"));
  REQUIRE(history.create());
  history.append("B");
  history.append("A");
  REQUIRE(history.create());
  CHECK(xml::attribute_or(history.resource_list().parent(), "id") == "1");
  std::string ids;
  for (const auto resource : history.resources()) ids += resource.id();
  CHECK(ids == "BA");
}

TEST_CASE("Adjacent entries can be removed in one pass") {
  const SampleHistory sample(entry_xml("A_monitor_10", "monitor", 2, 0, 0, R"(interval="10")") +
                             entry_xml("A_monitor_20", "monitor", -1, 193, -1, R"(interval="20")") +
                             entry_xml("A_last_0", "start", 1, 0));
  CHECK(sample.node().has_pending());
  sample.resource().remove_if([](Entry entry) { return entry.is_recurring(); });
  CHECK(sample.first().id() == "A_last_0");
  CHECK_FALSE(sample.node().has_pending());
}

TEST_CASE("A pending probe leaves the state unknown") {
  CHECK_FALSE(has_known_state(SampleHistory("").resource()));
  CHECK_FALSE(has_known_state(SampleHistory(entry_xml("A_last_0", "monitor", -1, 193, -1)).resource()));
  CHECK(has_known_state(SampleHistory(entry_xml("A_last_0", "start", -1, 193, -1)).resource()));
  CHECK(has_known_state(SampleHistory(entry_xml("A_last_0", "monitor", 1, 7)).resource()));
}

TEST_CASE("The two tests for an active resource differ where the history is uncertain") {
  struct Row {
    const char* task;
    int rc, status;
    bool certain, promoted, newest;
  };
  const auto row = GENERATE(Row{"start", 0, 0, true, false, true}, Row{"start", 193, -1, true, false, true},
                            Row{"start", 1, 0, true, false, true}, Row{"start", 6, 0, false, false, true},
                            Row{"start", 5, 0, false, false, false}, Row{"stop", 0, 0, false, false, false},
                            Row{"stop", 1, 0, true, false, true}, Row{"monitor", 7, 0, false, false, false},
                            Row{"monitor", 8, 0, true, true, true}, Row{"monitor", 1, 0, false, false, true},
                            Row{"monitor", 193, -1, false, false, true}, Row{"promote", 193, -1, true, true, true},
                            Row{"demote", 1, 0, true, true, true}, Row{"demote", 0, 0, true, false, true});
  CAPTURE(row.task, row.rc, row.status);
  const SampleHistory sample(entry_xml("A_last_0", row.task, 1, row.rc, row.status));
  const auto instance = certainly_active(sample.resource());
  CHECK(instance.has_value() == row.certain);
  CHECK(instance.value_or(ActiveInstance{}).promoted == row.promoted);
  CHECK(newest_entry_shows_active(sample.resource()) == row.newest);
}

TEST_CASE("A monitor that found the resource stopped counts only if it ran after the start") {
  const auto start = entry_xml("A_last_0", "start", 5, 0);
  const SampleHistory earlier(start + entry_xml("A_last_failure_0", "monitor", 4, 7));
  const SampleHistory later(start + entry_xml("A_last_failure_0", "monitor", 6, 7));
  CHECK(certainly_active(earlier.resource()));
  CHECK(newest_entry_shows_active(earlier.resource()));
  CHECK_FALSE(certainly_active(later.resource()));
  CHECK_FALSE(newest_entry_shows_active(later.resource()));
}

TEST_CASE("A probe that cannot tell the state does not prove a stop") {
  for (const int rc : {1, 2, 3, 4, 5, 6, 7}) {
    INFO(rc);
    const SampleHistory probed(entry_xml("A_last_0", "monitor", 5, rc));
    CHECK(may_be_active(probed.resource()) == (rc != 2 && rc != 5 && rc != 7));
  }
}

TEST_CASE("No exit code of an operation that changes the state proves a stop") {
  const auto* task = GENERATE("start", "promote", "demote", "reload", "migrate_to");
  const int rc = GENERATE(5, 7);
  CAPTURE(task, rc);
  const SampleHistory failed(entry_xml("A_last_0", task, 5, rc));
  CHECK(may_be_active(failed.resource()));
  const SampleHistory without_agent(entry_xml("A_last_0", task, 5, 5, 7));
  CHECK(may_be_active(without_agent.resource()) == (std::string_view(task) != "start"));
}

TEST_CASE("A failed probe does not prove that an instance is unpromoted") {
  for (const int rc : {0, 1, 3, 4, 6}) {
    INFO(rc);
    const SampleHistory probed(entry_xml("A_last_0", "monitor", 5, rc));
    CHECK(may_be_promoted(probed.resource()) == (rc != 0));
  }
}

TEST_CASE("A resource may be active unless its history proves a stop") {
  const auto stopped = entry_xml("A_last_0", "stop", 5, 0);
  CHECK_FALSE(may_be_active(SampleHistory("").resource()));
  CHECK_FALSE(may_be_active(SampleHistory(stopped).resource()));
  CHECK(may_be_active(SampleHistory(entry_xml("A_last_0", "stop", 5, 1)).resource()));
  CHECK(may_be_active(SampleHistory(entry_xml("A_last_0", "start", -1, 193, -1)).resource()));
  CHECK(may_be_active(SampleHistory(stopped + entry_xml("A_migrate_from_0", "migrate_from", 6, 0)).resource()));
  CHECK_FALSE(may_be_active(SampleHistory(stopped + entry_xml("A_migrate_from_0", "migrate_from", 4, 0)).resource()));
}

TEST_CASE("A resource may be active after an interrupted migrate_from, although an earlier stop has succeeded") {
  const auto stopped = entry_xml("A_last_0", "stop", 5, 0);
  CHECK(may_be_active(SampleHistory(stopped + entry_xml("A_migrate_from_0", "migrate_from", -1, 193, -1)).resource()));
  CHECK(may_be_active(SampleHistory(stopped + entry_xml("A_migrate_from_0", "migrate_from", 6, 1)).resource()));
}

TEST_CASE("An instance may be promoted until a demote has succeeded") {
  const auto demoted = entry_xml("A_last_0", "demote", 5, 0);
  CHECK(may_be_promoted(SampleHistory(entry_xml("A_last_0", "promote", 5, 1)).resource()));
  CHECK(may_be_promoted(SampleHistory(entry_xml("A_last_0", "demote", 5, 1)).resource()));
  CHECK_FALSE(may_be_promoted(SampleHistory(demoted).resource()));
  CHECK(may_be_promoted(SampleHistory(demoted + entry_xml("A_last_failure_0", "monitor", 6, 8)).resource()));
  CHECK_FALSE(may_be_promoted(SampleHistory(demoted + entry_xml("A_last_failure_0", "monitor", 4, 8)).resource()));
}

}  // namespace relevo::op_history::test
