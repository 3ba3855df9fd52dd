// Tests for the event history in the web UI: hidden secrets, paging, undo, resource moves and downtime estimates.
#include <catch2/catch.hpp>

#include "cli/hostd/api/downtime.hpp"
#include "cli/hostd/api/events.hpp"
#include "cli/hostd/api/moves.hpp"
#include "cli/hostd/api/placement.hpp"
#include "cli/session/secrets.hpp"
#include "common/config/detection_time.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "resmgr/model/watchdog_wait.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::api;

namespace {

events::Entry event(std::int64_t at, const std::string& sentence) {
  return events::event_entry({at}, {events::read_legacy_event(sentence)});
}

std::string without_secrets(std::string_view sentence) {
  return events::without_secrets(events::read_legacy_change(sentence)).text();
}

/// Returns an event with millisecond timestamps, which the first release did not record.
events::Entry timed(std::int64_t at_ms, const std::string& sentence, std::int64_t took_ms = 0) {
  auto entry = event(at_ms / 1000, sentence);
  entry.ms = at_ms % 1000;
  entry.duration_ms = took_ms;
  return entry;
}

events::Entry change(std::int64_t at, const std::string& version, const std::string& sentence) {
  auto entry = events::event_entry({at}, {events::read_legacy_change(sentence)});
  entry.version = version;
  entry.user = "ana";
  entry.client = "web page";
  entry.fingerprint_before = "before " + version;
  entry.fingerprint_after = "after " + version;
  entry.undo = {"<diff/>"};
  return entry;
}

}  // namespace

TEST_CASE("events: the values of a changed password are hidden", "[hostd_page]") {
  CHECK(without_secrets("fence1: passwd is hunter2, was hunter1") == "fence1: passwd set to a new value (hidden)");
  CHECK(without_secrets("fence1: password is a is b") == "fence1: password set to a new value (hidden)");
  CHECK(without_secrets("fence1: passwd is not set any more, was hunter1") == "fence1: passwd removed");
  CHECK(without_secrets("VIP: ip is 10.0.0.1, was 10.0.0.2") == "VIP: ip set to 10.0.0.1 (was 10.0.0.2)");
  CHECK(without_secrets("VIP started on n1") == "VIP started on n1");
}

TEST_CASE("events: parameters that the agent marks as private are hidden, even for a deleted resource",
          "[hostd_page]") {
  int asked = 0;
  const auto ask = cli::session::with_metadata_cache([&](const edit::Agent& agent) {
    ++asked;
    return edit::parse_metadata("<resource-agent><parameters><parameter name='seed' private='" +
                                std::string(agent.type == "Dummy" ? "0" : "1") + "'/></parameters></resource-agent>");
  });
  const auto document = test::cluster();
  const std::vector<events::Entry> past{change(1, "0.4", "VIP: seed is 1"), change(2, "0.5", "old: seed is 1"),
                                        change(3, "0.6", "web: seed is 1"), change(4, "0.7", "l: seed is 1"),
                                        change(5, "0.8", "deleted old (stonith:fence_ipmilan)")};
  const auto events = events_of(past, {}, {}, cli::session::secrets_in(ask, &document, past))["events"];
  REQUIRE(events.size() == 5);
  CHECK(events[4]["what"][0] == "VIP: seed set to a new value (hidden)");
  CHECK(events[3]["what"][0] == "old: seed set to a new value (hidden)");
  CHECK(events[2]["what"][0] == "web: seed set to 1");  // not private for this agent
  CHECK(events[1]["what"][0] == "l: seed set to 1");    // not a resource
  (void)events_of(past, {}, {}, cli::session::secrets_in(ask, &document, past));
  CHECK(asked == 3);
}

TEST_CASE("events: the newest event is listed first, and events of the same second stay on one page", "[hostd_page]") {
  const std::vector<events::Entry> past{event(1, "a"), event(2, "b"), event(2, "c"), change(3, "0.4", "VIP: ip is 1"),
                                        change(4, "0.5", "VIP: ip is 2")};
  const auto first = events_of(past, {0, 3})["events"];
  REQUIRE(first.size() == 4);
  CHECK(first[0]["what"][0] == "VIP: ip set to 2");
  CHECK(first[0]["can_undo"] == true);
  CHECK(first[1]["can_undo"] == false);
  CHECK(first[3]["what"][0] == "b");
  const auto next = events_of(past, {2, 3})["events"];
  REQUIRE(next.size() == 1);
  CHECK(next[0]["what"][0] == "a");
}

TEST_CASE("events: undo is offered for a deletion, but not for the stop that preceded it", "[hostd_page]") {
  auto stop = change(1, "0.4", "db: target-role is Stopped"),
       removal = change(2, "0.5", "deleted db (ocf:heartbeat:Dummy)");
  removal.fingerprint_before = stop.fingerprint_after;
  auto there = change(3, "0.6", "n1: standby is on"),
       back = change(4, "0.7", "n1: standby is not set any more, was on");
  there.fingerprint_before = back.fingerprint_after = removal.fingerprint_after;
  back.fingerprint_before = there.fingerprint_after;
  back.reverts = there.version;
  const auto events = events_of({stop, removal, there, back}, {})["events"];
  REQUIRE(events.size() == 4);
  CHECK(events[2]["what"][0] == "deleted db (ocf:heartbeat:Dummy)");
  for (std::size_t i = 0; i < 4; ++i) CHECK(events[i]["can_undo"] == (i == 2));
}

TEST_CASE("events: a stop and a start on another node are shown as one move, with its cause and user", "[hostd_page]") {
  std::vector<events::Entry> past{event(10, "VIP started on n1"),           change(100, "0.4", "n1: standby is on"),
                                  timed(101'900, "VIP stopped on n1", 120), timed(102'200, "VIP started on n2", 250),
                                  event(200, "VIP stopped on n2"),          event(201, "VIP started on n2")};
  past[3].placement_reason = model::only_eligible.id;
  const auto moves = moves_in(past, {});
  REQUIRE(moves.size() == 1);
  CHECK(moves[0].from + " " + moves[0].to + " " + moves[0].cause_message.text() == "n1 n2 n1: standby set to on");
  const auto events = events_of(past, {}, 300ms)["events"];
  REQUIRE(events.size() == 5);
  const auto& moved = events[2];
  CHECK(moved["at"] == 102);
  CHECK(moved["user"] == "ana");
  CHECK(moved["what"] == nlohmann::json::array({"VIP moved from n1 to n2", "about 0.4 s of downtime",
                                                "cause: n1: standby set to on", "n2 was the only eligible node"}));
  CHECK(moved["move"]["why_there"] == "n2 was the only eligible node");
  CHECK(moved["move"]["out_ms"] == 420);
  CHECK(changed_at(past, "n1") == 100);
  CHECK(changed_at(past, "n2") == 0);
}

TEST_CASE("events: without millisecond timestamps, downtime is reported only for slow moves", "[hostd_page]") {
  const std::vector<events::Entry> past{
      event(10, "VIP started on n1"),    event(100, "VIP stopped on n1"),   event(107, "VIP started on n2"),
      event(200, "node n2 is lost"),     event(203, "VIP started on n1"),   event(300, "VIP stopped on n1"),
      event(90000, "VIP started on n2"), event(90100, "VIP stopped on n2"), event(90101, "VIP started on n1")};
  const auto events = events_of(past, {}, 300ms)["events"];
  std::vector<int> outages;
  for (const auto& one : events)
    if (one["move"].is_object()) outages.push_back(one["move"]["out_ms"]);
  // The start that follows its stop by a day is not a move.
  CHECK(outages == std::vector<int>{0, 3000, 7000});
}

TEST_CASE("events: downtime is measured from the failure of the node or of the resource", "[hostd_page]") {
  const auto moves =
      moves_in({timed(10'000, "VIP started on n1"), timed(100'950, "node n1 is lost"),
                timed(101'270, "VIP started on n2", 15), timed(200'000, "monitor of VIP on n2 failed: rc 7", 10),
                timed(200'100, "VIP stopped on n2", 20), timed(200'150, "VIP started on n3", 15)},
               300ms);
  REQUIRE(moves.size() == 2);
  CHECK(moves[0].downtime_ms == 620);
  CHECK(moves[1].downtime_ms == 160);
}

TEST_CASE("events: the downtime of a failover includes the detection and the watchdog wait", "[hostd_page]") {
  const auto settings = std::make_shared<config::ClusterConfig>();
  settings->nodes = {{NodeId(1), "nodo1.example.com", {}}, {NodeId(2), "nodo2.example.com", {}}};
  settings->quorum.two_node = true;
  const auto conditions = forecast::Conditions::of_cluster(test::today, {}, settings, {}, {});
  auto document = test::cluster();
  const auto downtime = [&] {
    return failover_downtimes(document, conditions, {timed(1'900'000'000'000, "VIP started on n1", 400)},
                              forecast::failovers(document, conditions))["VIP"];
  };
  const auto detection = to_ms(config::detection_time(settings->totem)) + 300;
  CHECK(downtime() == detection + 400);
  for (const auto* property : {"stonith-enabled=true", "have-watchdog=true"})
    REQUIRE(forecast::apply_event(document, {forecast::EventKind::property, property}, test::today));
  forecast::StatusWriter writer(document.root(), test::today.at);
  for (const auto& node : settings->nodes) {
    writer.set_transient(node.name, cib::watchdog_attribute::state, cib::watchdog_state::armed);
    writer.set_transient(node.name, cib::watchdog_attribute::disks, "1/1");
  }
  CHECK(downtime() == 0);
  writer.set_transient("nodo1.example.com", model::watchdog_wait_attribute, "5800ms");
  CHECK(downtime() == detection + to_ms(settings->totem.failure_grace.after_detection) + 5800 + 400);
}

TEST_CASE("events: each placement reason is sent with a message code that the web UI can translate", "[hostd_page]") {
  for (const auto& choice : model::placement_reasons) {
    Move move;
    move.placement_reason = model::placement_reason_message(choice.id, "n2");
    MessageIndex index;
    const auto body = index.with_said(move_json(move, index));
    CHECK(body.at("said").back().at("id") == std::string(choice.message.name));
    CHECK(body.at("said").at(0).at("text") == body.at("why_there"));
  }
  CHECK(model::placement_reason_message("of a later release", "n2").empty());
}

TEST_CASE("events: no value in `said` contains a secret", "[hostd_page]") {
  const std::vector<events::Entry> history{
      event(1, "VIP started on n1"),
      change(100, "0.4", "VIP: passwd is hunter2, was hunter1"),
      event(101, "VIP stopped on n1"),
      event(102, "VIP started on n2"),
      event(200, "monitor of VIP on n2 failed: rc 1, cannot log in with password=hunter3"),
      event(201, "VIP stopped on n2"),
      event(202, "VIP started on n1")};
  const auto body = events_of(history, {});
  for (const auto& one : body.at("events")) CHECK_FALSE(one.at("said").empty());
  CHECK(body.dump().find("hunter") == std::string::npos);
}

TEST_CASE("events: a move can be caused by a lost node but not by an old change, and clone starts are not moves",
          "[hostd_page]") {
  const std::vector<events::Entry> past{event(10, "VIP started on n1"),  change(11, "0.4", "web: ip is 1"),
                                        event(100, "node n1 is lost"),   event(101, "VIP started on n2"),
                                        event(900, "VIP stopped on n2"), event(901, "VIP started on n1"),
                                        event(902, "C started on n1"),   event(902, "C started on n2")};
  const auto moves = moves_in(past, {});
  REQUIRE(moves.size() == 2);
  CHECK(moves[0].cause_message.text() == "node n1 is lost");
  CHECK_FALSE(moves[0].stop);
  CHECK(moves[1].cause_message.empty());
}

TEST_CASE("events: a move that follows the failure of another resource has that failure as its cause", "[hostd_page]") {
  // The agent's message has the form "NAME is VALUE", and must not be hidden as if it were a parameter.
  const std::string failure = "start of web on n1 failed: nginx.conf is not valid";
  const auto moves =
      moves_in({event(1, "vip started on n1"), change(100, "0.2.0", "vip2: priority is 3"), event(110, failure),
                event(111, "vip stopped on n1"), event(111, "vip started on n2"), event(112, "web started on n2")},
               std::chrono::milliseconds(0));
  CHECK(moves.at(0).cause_message.text() == failure);
}

TEST_CASE("placement: a period ends with a stop, a role change or the loss of the node", "[hostd_page]") {
  auto minority_view = event(50, "node n2 is lost");
  minority_view.origin = "n3";
  const auto body =
      placement_of({event(10, "db started on n1"), event(20, "db promoted on n1"), event(30, "VIP stopped on n1"),
                    timed(30'500, "VIP started on n2"), event(40, "node n1 is lost"), minority_view},
                   {});
  CHECK(body["since"] == 10);
  CHECK(body["periods"] == nlohmann::json::parse(R"([
    {"resource": "db", "node": "n1", "from": 10, "to": 20, "promoted": false},
    {"resource": "db", "node": "n1", "from": 20, "to": 40, "promoted": true},
    {"resource": "VIP", "node": "n1", "from": 10, "to": 30, "promoted": false},
    {"resource": "VIP", "node": "n2", "from": 30.5, "to": null, "promoted": false}])"));
}

TEST_CASE("placement: a period continues if the lost node returns with the resource still active", "[hostd_page]") {
  std::vector<events::Entry> past{event(10, "VIP started on n1"), event(20, "node n1 is lost"),
                                  event(21, "node n1 joined"), event(90, "VIP stopped on n1")};
  CHECK(placement_of(past, {})["periods"].at(0)["to"] == 90);
  past.back() = event(90, "VIP started on n1");
  CHECK(placement_of(past, {})["periods"].at(0)["to"] == 20);
}

TEST_CASE("placement: a resource that failed to start has no period", "[hostd_page]") {
  CHECK(placement_of({event(1, "start of web on n1 failed: rc 1"), event(2, "web stopped on n1")}, {})["periods"]
            .empty());
  CHECK(placement_of({}, {})["periods"].empty());
}

TEST_CASE("placement: a failover has its cause, and its phases add up to the downtime", "[hostd_page]") {
  const auto move =
      placement_of({timed(10'000, "VIP started on n1"), timed(20'000, "monitor of VIP on n1 failed: rc 7", 10),
                    timed(20'100, "VIP stopped on n1", 100), timed(20'400, "VIP started on n2", 300)},
                   {})["moves"]
          .at(0);
  CHECK(move["cause"] == "resource_failed");
  CHECK(move["is_fault"] == true);
  CHECK(move["out_ms"] == 410);
  CHECK(move["phases"] == nlohmann::json{{"detection_ms", 10}, {"fencing_ms", 0}, {"stop_ms", 100}, {"start_ms", 300}});
}
