// Incidents, failovers and journal fields, derived from written histories and from one that a release recorded.
#include <catch2/catch.hpp>
#include <fstream>
#include <map>
#include <sstream>

#include "common/base/rng.hpp"
#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/witness.hpp"
#include "resmgr/events/log/incidents.hpp"
#include "resmgr/events/log/journal_fields.hpp"

namespace relevo::events::incident_test {
namespace {

namespace code = msg::event;
using History = std::vector<Entry>;

/// The mark of the event is its time.
Entry at(std::int64_t ms, const UserMessage& item, std::int64_t duration_ms = 0, const char* origin = "") {
  auto entry = event_entry({1000 + ms / 1000}, {item});
  entry.ms = ms % 1000;
  entry.event_id = std::to_string(ms);
  entry.duration_ms = duration_ms;
  entry.origin = origin;
  return entry;
}
Entry set_at(std::int64_t ms, const char* object, const char* name) {
  auto entry = event_entry({1000 + ms / 1000}, {msg::change::set(object, name, "on")});
  entry.version = "0.2";
  return entry;
}
UserMessage started(const char* node, const char* id = "vip") { return code::resource_started(id, node); }
UserMessage stopped(const char* node, const char* id = "vip") { return code::resource_stopped(id, node); }
UserMessage failed(const char* task, const char* node, const char* id = "vip") {
  return code::operation_failed(task, id, node, code::result_code(7));
}
UserMessage fencing(const char* action = "reboot") { return code::fence_requested("n1", action, "dc", "n2", ""); }
UserMessage fenced() { return code::node_fenced("n1", "reboot", "", ""); }
UserMessage joined() { return code::synchronized(3, 3, "0.2", "n2"); }

std::string summary(const History& history) {
  std::string text;
  for (const auto& one : analyze_history(history, std::chrono::milliseconds(300)).failovers)
    text +=
        fmt::format("{} {}>{} {} [{}] {}+{}+{}+{};", one.resource, one.from, one.to, to_string(one.cause), one.incident,
                    one.phases.detection_ms, one.phases.fencing_ms, one.phases.stop_ms, one.phases.start_ms);
  return text;
}

}  // namespace

TEST_CASE("a node loss is one incident from the fault to the last start, however slow fencing is") {
  History history{at(0, started("n1")), at(5000, code::node_lost("n1")),
                  at(8000, fencing()),  set_at(9000, "web", "priority"),
                  at(98000, fenced()),  at(98050, started("n2"), 40)};
  CHECK(analyze_history(history).incidents.at(0).entries == std::vector<std::size_t>{1, 2, 4, 5});
  SECTION("with the whole history") {}
  SECTION("on a node that joined just before the fault") { history.erase(history.begin()); }
  SECTION("with the view of the isolated node merged in") {
    history.insert(history.begin() + GENERATE(1, 2),
                   {at(4900, code::quorum_lost(""), 0, "n1"), at(4901, code::node_lost("n2"), 0, "n1"),
                    at(4950, stopped("n1"), 9, "n1")});
  }
  CHECK(summary(history) == "vip n1>n2 node_lost [5000] 3300+90000+0+50;");
}

TEST_CASE("a failback belongs to no incident, and a second loss is a new one") {
  CHECK(summary({at(5000, code::node_lost("n1")), at(5320, started("n2"), 20), at(6000, joined()),
                 at(6020, stopped("n2"), 10), at(6040, started("n1"), 10), at(7000, code::node_lost("n1")),
                 at(7320, started("n3"), 20)}) ==
        "vip n1>n2 node_lost [5000] 600+0+0+20;vip n2>n1 node_joined [] 0+0+10+20;vip n1>n3 node_lost [7000] "
        "600+0+0+20;");
}

TEST_CASE("the half that wins the vote of the arbiter keeps its incident") {
  CHECK(summary({at(0, started("n1")), at(5000, code::quorum_lost(""), 0, "n2"),
                 at(5001, code::node_lost("n1"), 0, "n2"), at(5002, code::quorum_lost(""), 0, "n1"),
                 at(5003, code::node_lost("n2"), 0, "n1"), at(5500, code::quorum_gained("")),
                 at(5821, started("n2"), 20)}) == "vip n1>n2 node_lost [5000] 1100+0+0+20;");
}

TEST_CASE("an incident that begins with a claim of the witness names the lost node") {
  const auto analysis = analyze_history(
      {at(0, code::quorum_lost(msg::witness::undecided()), 0, "n2"), at(1, code::node_lost("n1"), 0, "n2")});
  REQUIRE(analysis.incidents.size() == 1);
  CHECK(analysis.incidents[0].cause == Cause::node_lost);
  CHECK(analysis.incidents[0].node == "n1");
}

TEST_CASE("a failover is reported even if the fenced node rejoins before the fence is recorded") {
  CHECK(summary({at(0, started("n1")), at(5000, fencing()),
                 at(5200, code::quorum_lost(msg::witness::undecided()), 0, "n2"),
                 at(5201, code::node_lost("n1"), 0, "n2"), at(5250, code::quorum_gained("")), at(5300, joined()),
                 at(5400, started("n2"), 40), at(5410, fenced())}) == "vip n1>n2 node_fenced [5000] 0+0+0+400;");
}

TEST_CASE("resource starts after a fence are assigned to its incident, not to an earlier node loss") {
  const auto failovers =
      analyze_history({at(0, started("n2")), at(1, started("n2", "web")), at(3000, code::node_lost("n2")),
                       at(4000, started("n1")), at(4010, started("n1", "web")), at(4500, joined()), at(5000, fencing()),
                       at(5200, code::quorum_lost(msg::witness::undecided()), 0, "n2"),
                       at(5201, code::node_lost("n1"), 0, "n2"), at(5250, code::quorum_gained("")), at(5300, joined()),
                       at(5400, started("n2")), at(5410, fenced()), at(5420, started("n2", "web"))})
          .failovers;
  REQUIRE(failovers.size() == 4);
  CHECK(failovers[2].incident == "5000");
  CHECK(failovers[3].incident == "5000");
}

TEST_CASE("a resource start is not reported as a failover if the fence was cancelled") {
  CHECK(summary({at(0, started("n1")), at(5000, fencing()),
                 at(5200, code::quorum_lost(msg::witness::undecided()), 0, "n2"),
                 at(5201, code::node_lost("n1"), 0, "n2"), at(5202, code::fence_cancelled_no_quorum("n1"), 0, "n2"),
                 at(5250, code::quorum_gained("")), at(5300, joined()), at(5400, started("n2"), 40)})
            .empty());
}

TEST_CASE("each fence has its own failover, however long the reboot takes and whatever preceded the request") {
  History history{at(0, started("n1"))};
  SECTION("nothing") {}
  SECTION("a cancelled fence") {
    history.insert(history.end(), {at(480000, fencing()), at(480100, code::fence_cancelled_no_quorum("n1"))});
  }
  SECTION("a finished fence") {
    history.insert(history.end(),
                   {at(5000, fencing()), at(5200, code::quorum_lost(msg::witness::undecided()), 0, "n2"),
                    at(5201, code::node_lost("n1"), 0, "n2"), at(5250, code::quorum_gained("")), at(5300, fenced()),
                    at(5400, started("n2")), at(9000, joined()), at(9100, stopped("n2")), at(9200, started("n1"))});
  }
  history.insert(history.end(),
                 {at(500000, fencing()), at(500200, code::quorum_lost(msg::witness::undecided()), 0, "n2"),
                  at(500201, code::node_lost("n1"), 0, "n2"), at(503990, code::quorum_gained("")), at(504000, joined()),
                  at(504100, started("n2")), at(504110, fenced())});
  const auto failovers = analyze_history(history, std::chrono::milliseconds(300)).failovers;
  REQUIRE(!failovers.empty());
  CHECK(failovers.back().to == "n2");
  CHECK(failovers.back().phases.total_ms() == 4100);
}

TEST_CASE("the starts after a node loss do not belong to a pending fence of another node") {
  const auto incidents = analyze_history({at(0, started("n3")), at(3000, code::node_lost("n3")), at(3500, fencing()),
                                          at(4000, started("n2"))})
                             .incidents;
  CHECK(incidents.at(0).entries == std::vector<std::size_t>{1, 3});
}

TEST_CASE("a failed start is the cause for the resources that follow it") {
  const History history{
      set_at(0, "web", "target-role"),  at(10, started("n1")),     at(100, failed("start", "n1", "web"), 50),
      at(110, stopped("n1", "web"), 5), at(120, stopped("n1"), 5), at(130, started("n2")),
      at(150, started("n2", "web"))};
  CHECK(summary(history) == "vip n1>n2 resource_failed [100] 0+0+5+10;web n1>n2 resource_failed [100] 50+0+10+40;");
}

TEST_CASE("a failed stop and its fencing extend the incident of the failed monitor") {
  CHECK(summary({at(0, started("n1")), at(1000, failed("monitor", "n1"), 10), at(61000, failed("stop", "n1"), 60000),
                 at(61000, fencing()), at(62000, code::node_lost("n1")), at(63000, fenced()),
                 at(63020, started("n2"))}) == "vip n1>n2 resource_failed [1000] 10+2000+60000+20;");
}

TEST_CASE("restarts, clones and unfencing do not count as failovers") {
  CHECK(summary({at(0, failed("monitor", "n1")), at(10, stopped("n1")), at(20, started("n1"))}).empty());
  CHECK(summary({at(0, started("n1")), at(1, started("n2")), at(10, stopped("n1")), at(11, stopped("n2")),
                 at(20, started("n1")), at(21, started("n2"))})
            .empty());
  CHECK(analyze_history({at(0, fencing("on"))}).incidents.empty());
}

TEST_CASE("a planned move has the change that names its node as the cause, and not an earlier fault") {
  CHECK(summary({at(0, started("n1")), at(100, code::node_lost("n1")), at(900, joined()), set_at(5000, "n1", "standby"),
                 set_at(5000, "web", "priority"), at(5500, stopped("n1"), 10), at(5520, started("n2"))}) ==
        "vip n1>n2 standby [] 0+0+10+20;");
}

TEST_CASE("a change during the stop is not its cause") {
  const History history{
      at(0, started("n1")),          set_at(5000, "web", "priority"), at(5100, code::plan_move("vip", "n1", "n2", "")),
      set_at(5000, "mail", "value"), at(5500, stopped("n1"), 400),    at(5520, started("n2"))};
  CHECK(analyze_history(history).failovers.at(0).cause_entry == 1U);
}

TEST_CASE("a change does not become the cause of a recovery that is still stopping a group") {
  CHECK(summary({at(0, started("n1")), at(10, started("n1", "slow")), at(5000, failed("monitor", "n1")),
                 set_at(6000, "mail", "priority"), at(8000, stopped("n1", "slow"), 2990), at(8010, stopped("n1"), 5),
                 at(8030, started("n2"), 10)}) == "vip n1>n2 resource_failed [5000] 0+0+3010+20;");
}

TEST_CASE("fencing after a completed recovery is a new incident") {
  CHECK(analyze_history(
            {at(0, failed("monitor", "n1")), at(10, stopped("n1")), at(20, started("n1")), at(900, fencing())})
            .incidents.size() == 2);
}

TEST_CASE("promotions and live migrations are failovers") {
  CHECK(analyze_history({at(10, code::resource_demoted("db", "n1")), at(30, code::resource_promoted("db", "n2"))})
            .failovers.at(0)
            .is_promotion);
  CHECK(summary({at(10, code::resource_migrated("vip", "n2"), 5), at(20, stopped("n1"))}) ==
        "vip n1>n2 unknown [] 0+0+0+0;");
}

TEST_CASE("the history of an earlier release yields its incidents") {
  std::stringstream text;
  text << std::ifstream(RELEVO_TEST_DATA "/00b17e40.txt").rdbuf();
  CHECK(summary(decode(text.str())) ==
        "address-172.31.0.101 nodo3.example.com>nodo1.example.com node_fenced [a37cd21749fa7a06] 0+192+0+36;");
}

TEST_CASE("any sequence of events gives valid indexes and no negative phase") {
  const std::vector items{started("n1"),
                          started("n2"),
                          stopped("n1"),
                          stopped("n2"),
                          failed("monitor", "n1"),
                          failed("start", "n2"),
                          failed("stop", "n1"),
                          fencing(),
                          fenced(),
                          joined(),
                          code::node_lost("n1"),
                          code::quorum_lost(""),
                          code::quorum_gained(""),
                          code::resource_migrated("vip", "n1")};
  Rng rng(1);
  History history(5000);
  for (auto& entry : history) {
    entry = at(static_cast<std::int64_t>(rng.below(90000)), items[rng.below(items.size())], 5,
               rng.below(5) == 0 ? "n1" : "");
    if (rng.below(50) == 0) entry.at.seconds = rng.below(2) == 0 ? INT64_MAX : INT64_MIN;
  }
  const auto result = analyze_history(history);
  CHECK(result.failovers.size() > 100);
  for (const auto& one : result.failovers) {
    REQUIRE(one.from != one.to);
    REQUIRE(is_fault(one.cause) == !one.incident.empty());
    REQUIRE(one.cause_entry.value_or(0) <= one.start_entry);
    REQUIRE(std::min({one.phases.detection_ms, one.phases.fencing_ms, one.phases.stop_ms, one.phases.start_ms}) >= 0);
  }
}

TEST_CASE("a failed operation has a fixed message ID and the fields that apply") {
  const auto fields = journal_fields(at(0, failed("monitor", "n1"), 12), "web", "a1");
  CHECK(std::map(fields.begin(), fields.end()) ==
        std::map<std::string, std::string>{{"MESSAGE_ID", "67f5b186ba434d674ff1755e2fc6fdc4"},
                                           {"RELEVO_EVENT", "operation_failed"},
                                           {"RELEVO_CLUSTER", "web"},
                                           {"RELEVO_NODE", "n1"},
                                           {"RELEVO_RESOURCE", "vip"},
                                           {"RELEVO_ACTION", "monitor"},
                                           {"RELEVO_RC", "7"},
                                           {"RELEVO_DURATION_MS", "12"},
                                           {"RELEVO_INCIDENT", "a1"}});
}

}  // namespace relevo::events::incident_test
