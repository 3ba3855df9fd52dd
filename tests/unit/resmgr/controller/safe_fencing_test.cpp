// Whole clusters of controllers under outages: who is fenced, when, and what a node that returns may do.
#include <catch2/catch.hpp>

#include "resmgr/controller/sync/disks.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/monitored_service.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

constexpr const char* s1_after_s3 = R"(<rsc_order id="o" first="S3" then="S1"/>)";

/// Cuts n3 off until the device has been called.
void dispatch_fence_of_n3(TestCluster& cluster) {
  cluster.connect({{1, 2}, {3}});
  cluster.pass(4s);
  REQUIRE(cluster.fence_calls.size() == 1);
}

void fail_fences_for(TestCluster& cluster, Duration time) {
  for (const auto end = cluster.now + time; cluster.now < end; cluster.pass(100ms))
    if (!cluster.fence_calls.empty()) cluster.answer_fence(false);
}

void crash_s2_and_shut_down(TestCluster& cluster, executor::OperationResult crash) {
  cluster.connect({{1, 2, 3, 4}, {5}});
  fail_fences_for(cluster, 5s);
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, std::move(crash));
  cluster.input(2, ShutdownRequested{});
}

void enter_safe_mode(TestCluster& cluster, std::uint32_t node) {
  Started started;
  started.crash_loop = CrashLoop{on_disk(cluster.nodes[node].core.version()), verbatim("three crashes")};
  cluster.restart_process(node, std::move(started));
  cluster.pass(5s);
}

bool is_acknowledged(const TestCluster::Node& node) {
  return !node.replies.empty() && std::holds_alternative<cib::Version>(node.replies.back().answer);
}

bool has_text(const TestCluster::Node& node, const std::string& text) {
  return node.core.snapshot().cib.find(text) != std::string::npos;
}

ApplyRequest node_attribute(const std::string& name) {
  cib::Change change;
  change.operations.push_back(
      {cib::Verb::modify, "nodes",
       fmt::format(R"(<node id="1"><instance_attributes id="a"><nvpair id="a-{0}" name="{0}" value="1"/>
                      </instance_attributes></node>)",
                   name),
       true, false, false});
  return {std::move(change)};
}

}  // namespace

TEST_CASE("an outage shorter than the grace period fences no node and stops no resource") {
  TestCluster cluster(3, {}, {}, s1_after_s3);
  REQUIRE(cluster.holders("S3") == "n3");
  SECTION("one node is cut off") { cluster.connect({{1, 2}, {3}}); }
  SECTION("the DC is cut off") { cluster.connect({{1}, {2, 3}}); }
  SECTION("the switch is down") { cluster.connect({{1}, {2}, {3}}); }
  cluster.pass(2900ms);
  cluster.connect({{1, 2, 3}});
  cluster.pass(10s);
  CHECK(cluster.count("reboot") == 0);
  CHECK(cluster.count("stop") == 0);
  CHECK(cluster.count("start") == 0);
  CHECK(cluster.nodes[1].core.snapshot().idle);
}

TEST_CASE("a pause counts towards the grace period from its beginning") {
  TestCluster cluster(3);
  cluster.status_works = false;
  cluster.pause(3, 900ms);  // an idle process sleeps for that long
  cluster.connect({{1, 2}});
  cluster.pause(3, 2s);
  cluster.connect({{1, 2}, {3}});
  cluster.pass(800ms);
  CHECK(cluster.holders("S3") == "n3");
  cluster.pass(400ms);
  CHECK(cluster.holders("S3").empty());
}

TEST_CASE("a paused node does not count its pause as the silence of its peer") {
  TestCluster cluster(2);
  cluster.status_works = false;
  cluster.connect({{1}, {2}});
  cluster.pause(1, 4s);
  cluster.pass(1s);
  CHECK(cluster.count("reboot n2") == 0);
  cluster.pass(3s);
  CHECK(cluster.count("reboot n2") == 1);
}

TEST_CASE("a node that stays silent stops its resources, and is then fenced once") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  CHECK(cluster.holders("S3").empty());
  cluster.power_off(3);
  cluster.answer_fence(true);
  cluster.pass(30s);
  CHECK(cluster.count("reboot n3") == 1);
  CHECK_FALSE(cluster.holders("S3").empty());
}

TEST_CASE("a node keeps its resources for the grace period when its membership daemon is gone") {
  TestCluster cluster(3);
  CHECK(cluster.nodes[3].lease_extension == 3s);
  cluster.connect({{1, 2}});
  cluster.input(3, MembershipLost{verbatim("it does not answer")});
  cluster.pass(2900ms);
  CHECK(cluster.holders("S3") == "n3");
  cluster.pass(200ms);
  CHECK(cluster.holders("S3").empty());
}

TEST_CASE("a partition that regains quorum waits a whole grace period for the missing node") {
  TestCluster cluster(3);
  cluster.connect({{1}, {2}, {3}});
  cluster.pass(10s);
  cluster.connect({{1, 2}, {3}});
  cluster.pass(2900ms);
  CHECK(cluster.count("reboot") == 0);
  cluster.pass(1s);
  CHECK(cluster.count("reboot n3") == 1);
}

TEST_CASE("a fence that another node takes over waits for the grace period after quorum is regained") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  cluster.power_off(1);
  cluster.connect({{2}, {3}});
  cluster.boot(1);
  cluster.connect({{1, 2}, {3}});
  cluster.pass(2900ms);
  CHECK(cluster.count("reboot") == 1);
  cluster.pass(1s);
  CHECK(cluster.count("reboot") == 2);
}

TEST_CASE("without fencing, the grace period applies only if a token is set") {
  TestCluster cluster(3, {{"stonith-enabled", "false"}});
  const bool has_token = GENERATE(false, true);
  for (const std::uint32_t id : {1U, 2U, 3U}) cluster.input(id, FailureGrace{3s, 3s, has_token});
  cluster.connect({{1, 2}, {3}});
  cluster.pass(500ms);
  CHECK((cluster.holders("S3") == "n3") == has_token);
  for (int step = 0; step < 40; ++step) {
    cluster.pass(100ms);
    REQUIRE(cluster.holders("S3").size() <= 2);
  }
  CHECK((cluster.holders("S3") == "n1" || cluster.holders("S3") == "n2"));
}

TEST_CASE("a resource manager has the whole of a long grace period to return") {
  TestCluster cluster(3);
  for (const std::uint32_t id : {1U, 2U, 3U}) cluster.input(id, FailureGrace{30s, 3s, true});
  cluster.disconnect(3);
  cluster.pass(32s);
  CHECK(cluster.count("reboot") == 0);
  cluster.pass(2s);
  CHECK(cluster.count("reboot") == 1);
}

TEST_CASE("a node that the device reports off is recovered at once") {
  const std::string action = GENERATE("reboot", "off");
  TestCluster cluster(3, {{"stonith-action", action}}, {{"pcmk_delay_base", "20s"}});
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  CHECK_FALSE(cluster.holders("S3").empty());
  cluster.pass(60s);
  CHECK(cluster.fence_calls.empty());
  CHECK(cluster.count("on n3") == (action == "reboot" ? 1 : 0));
  const auto history = cluster.nodes[2].core.snapshot().fences;
  REQUIRE(history.size() == 1);
  CHECK(history[0].state == model::FenceState::success);
  CHECK(history[0].action == action);
}

TEST_CASE("a device that cannot tell the power state proves nothing") {
  TestCluster cluster(3);
  cluster.status_works = false;
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  cluster.pass(4s);
  CHECK(cluster.holders("S3").empty());
  CHECK(cluster.count("reboot n3") == 1);
}

TEST_CASE("a fence that waits for its delay is cancelled") {
  TestCluster cluster(3, {}, {{"pcmk_delay_base", "10s"}});
  cluster.connect({{1, 2}, {3}});
  cluster.pass(5s);
  REQUIRE(cluster.nodes[1].core.snapshot().fences.size() == 1);
  SECTION("when its target returns") { cluster.connect({{1, 2, 3}}); }
  SECTION("when quorum is lost") { cluster.connect({{1}, {2}, {3}}); }
  SECTION("when fencing is switched off") { cluster.ask(1, property("stonith-enabled", "false")); }
  cluster.pass(60s);
  CHECK(cluster.count("reboot") == 0);
  CHECK(cluster.nodes[1].core.snapshot().fences.empty());
  CHECK(cluster.nodes[1].core.snapshot().idle);
}

TEST_CASE("a node that returns after the device was called gets nothing, and is fenced only once") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  cluster.connect({{1, 2, 3}});
  cluster.pass(5s);
  CHECK(cluster.holders("S3").empty());
  cluster.power_off(3);
  SECTION("the device answers before the loss is noticed") {
    cluster.answer_fence(true);
    cluster.connect({{1, 2}});
  }
  SECTION("the loss is noticed first") {
    cluster.connect({{1, 2}});
    cluster.pass(5s);
    cluster.answer_fence(true);
  }
  cluster.pass(30s);
  CHECK(cluster.count("reboot") == 1);
  CHECK(cluster.count("start S3 on n3") == 0);
  CHECK_FALSE(cluster.holders("S3").empty());
}

TEST_CASE("a node that has rebooted before the device answers is recovered at once, and used after the answer") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  cluster.boot(3);
  cluster.connect({{1, 2, 3}});
  CHECK((cluster.holders("S3") == "n1" || cluster.holders("S3") == "n2"));
  CHECK(cluster.nodes[3].running.empty());
  cluster.answer_fence(true);
  cluster.pass(30s);
  CHECK(cluster.holders("S3") == "n3");
  CHECK(cluster.count("reboot") == 1);
}

TEST_CASE("a failed call is not repeated on a node that has returned") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  cluster.connect({{1, 2, 3}});
  cluster.answer_fence(false);
  cluster.pass(30s);
  CHECK(cluster.count("reboot") == 1);
  CHECK(cluster.holders("S3") == "n3");
}

TEST_CASE("an agent whose fence has ended without it is killed when its target is a member again") {
  TestCluster cluster(3);
  dispatch_fence_of_n3(cluster);
  const auto caller = cluster.fence_calls.front().runner;
  const auto other = 3 - caller;
  cluster.connect({{caller}, {other, 3}});
  cluster.pass(1s);
  CHECK(cluster.count("kill the fence agent") == 0);
  cluster.connect({{1, 2, 3}});
  CHECK(cluster.count("kill the fence agent") == 1);
}

TEST_CASE("two halves give their fences the same number, and the agent of the discarded fence is killed") {
  TestCluster cluster(2);
  cluster.status_works = false;
  cluster.connect({{1}, {2}});
  cluster.pass(15s);
  REQUIRE(cluster.fence_calls.size() == 2);
  cluster.connect({{1, 2}});
  CHECK(cluster.count("kill the fence agent") == 1);
}

TEST_CASE("a node does not shut down before the fence device that it has called answers") {
  TestCluster cluster(5);
  cluster.connect({{1, 2, 3, 4}, {5}});
  cluster.pass(4s);
  REQUIRE(cluster.fence_calls.size() == 1);
  const auto leaver = cluster.fence_calls.front().runner;
  cluster.input(leaver, ShutdownRequested{});
  cluster.pass(10s);
  CHECK_FALSE(cluster.nodes[leaver].exited);
  cluster.answer_fence(true);
  cluster.pass(10s);
  CHECK(cluster.nodes[leaver].exited);
  CHECK(cluster.count("reboot") == 1);
}

TEST_CASE("a stopping node stops its resources in the short pause between two slow fence attempts") {
  TestCluster cluster(3, {{"shutdown-escalation", "60s"}}, {}, R"(<rsc_order id="o" first="S2" then="S3"/>)");
  dispatch_fence_of_n3(cluster);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(40s);
  REQUIRE(cluster.nodes[2].running.contains("S2"));
  fail_fences_for(cluster, 4s);
  cluster.pass(10s);
  CHECK_FALSE(cluster.nodes[2].running.contains("S2"));
}

TEST_CASE("a node with a failed service is not fenced after a shutdown during a failing fence") {
  TestCluster cluster(5, {{"shutdown-escalation", "120s"}}, {}, R"(<rsc_order id="o" first="S2" then="S5"/>)");
  const std::string failure_timeout = GENERATE("0s", "20s");
  const bool is_in_safe_mode = GENERATE(false, true);
  CAPTURE(failure_timeout, is_in_safe_mode);
  const auto crash = monitor_s2(cluster, "failure-timeout", failure_timeout);
  if (is_in_safe_mode) enter_safe_mode(cluster, 2);
  crash_s2_and_shut_down(cluster, crash);
  fail_fences_for(cluster, 50s);
  REQUIRE(cluster.count("stop S2 on n2") == 0);
  fail_fences_for(cluster, 50s);
  CHECK(cluster.count("stop S2 on n2") == 1);
  CHECK(cluster.nodes[2].exited);

  fail_fences_for(cluster, 30s);
  cluster.connect({{1, 3, 4, 5}});
  fail_fences_for(cluster, 60s);
  CHECK(cluster.count("reboot n2") == 0);
  CHECK(cluster.holders("S2").size() == 2);
}

TEST_CASE("a shutdown during a failing fence neither stops a failed service that is unmanaged, nor waits for it") {
  TestCluster cluster(5, {{"shutdown-escalation", "120s"}});
  const bool is_in_safe_mode = GENERATE(false, true);
  CAPTURE(is_in_safe_mode);
  const auto crash = monitor_s2(cluster, "is-managed", "false");
  if (is_in_safe_mode) enter_safe_mode(cluster, 2);
  crash_s2_and_shut_down(cluster, crash);
  fail_fences_for(cluster, 100s);
  CHECK(cluster.count("stop S2 on n2") == 0);
  CHECK(cluster.nodes[2].exited);
}

TEST_CASE("a shutdown under a DC in safe mode causes no fence, and releases a failed service unless it is blocked") {
  const bool has_fencing = GENERATE(true, false);
  const std::string on_fail = GENERATE("restart", "block");
  CAPTURE(has_fencing, on_fail);
  TestCluster cluster(3, {{"stonith-enabled", has_fencing ? "true" : "false"}});
  const auto crash = monitor_s2(cluster, "failure-timeout", "0s", on_fail);
  for (const auto node : {1U, 2U, 3U}) enter_safe_mode(cluster, node);
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(10s);
  REQUIRE(cluster.nodes[2].exited);
  cluster.connect({{1, 3}});
  cluster.ask(1, property("batch-limit", "7"));  // ends safe mode
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == 0);
  CHECK(cluster.holders("S2").empty() == (on_fail == "block" && !has_fencing));
}

TEST_CASE("a shutdown in safe mode does not stop an unmanaged service that had been stopped before") {
  TestCluster cluster(3);
  auto failure = monitor_s2(cluster, "is-managed", "false");
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, failure);
  enter_safe_mode(cluster, 2);
  REQUIRE_FALSE(cluster.nodes[2].unmanaged.contains("S2"));
  failure.call_id += 1000;
  failure.operation.expected_rc = model::ocf_not_running;
  failure.rc = model::ocf_error;
  cluster.input(2, failure);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(10s);
  CHECK(cluster.nodes[2].exited);
  CHECK(cluster.count("stop S2 on n2") == 0);
}

TEST_CASE("a node with a failed service is not fenced after a shutdown without quorum") {
  TestCluster cluster(5);
  const auto crash = monitor_s2(cluster, "failure-timeout", "0s", "block");
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  std::vector<std::uint32_t> online{1, 2, 3, 4, 5};
  for (const auto node : {5U, 4U, 3U, 2U}) {
    cluster.input(node, ShutdownRequested{});
    cluster.pass(10s);
    REQUIRE(cluster.nodes[node].exited);
    online.pop_back();
    cluster.power_off(node);
    cluster.connect({online});
    cluster.pass(10s);
  }
  cluster.boot(3);
  cluster.boot(4);
  cluster.connect({{1, 3, 4}});
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == 0);
  CHECK(cluster.holders("S2").size() == 2);
}

TEST_CASE("a shutdown stops a service that has failed with on-fail=block only to avoid a fence") {
  const bool has_fencing = GENERATE(true, false);
  CAPTURE(has_fencing);
  TestCluster cluster(3, {{"stonith-enabled", has_fencing ? "true" : "false"}});
  const auto crash = monitor_s2(cluster, "failure-timeout", "0s", "block");
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(10s);
  CHECK(cluster.nodes[2].exited);
  CHECK(cluster.count("stop S2 on n2") == (has_fencing ? 1 : 0));
  cluster.connect({{1, 3}});
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == 0);
  CHECK(cluster.holders("S2").empty() == !has_fencing);
}

TEST_CASE("a shutdown stops a failed service that has left the node and returned by live migration") {
  TestCluster cluster(3);
  auto crash = monitor_s2(cluster, "allow-migrate", "true", "block");
  cluster.adjust_result = [&crash](std::uint32_t node, const executor::OperationResult& result) {
    if (node == 2 && result.operation.interval == 10s) crash.call_id = result.call_id;
  };
  for (const char* standby : {"on", "off"}) {
    cluster.ask(1, AttributeRequest{"n2", "standby", standby});
    cluster.pass(5s);
  }
  REQUIRE(cluster.count("migrate_from S2 on n2") == 1);
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(10s);
  REQUIRE(cluster.nodes[2].exited);
  CHECK(cluster.count("stop S2 on n2") == 2);
  cluster.connect({{1, 3}});
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == 0);
}

TEST_CASE("a stopping node stops its resources while a fence is suspended for lack of quorum") {
  TestCluster cluster(3, {{"shutdown-escalation", "120s"}, {"no-quorum-policy", "freeze"}}, {},
                      R"(<rsc_order id="o" first="S1" then="S3"/>)");
  dispatch_fence_of_n3(cluster);
  cluster.power_off(2);
  cluster.connect({{1}, {3}});
  cluster.input(1, ShutdownRequested{});
  cluster.pass(100s);
  CHECK_FALSE(cluster.nodes[1].running.contains("S1"));
}

TEST_CASE("an attribute that was set for a stopped node survives, even if that node first runs alone") {
  TestCluster cluster(3, {{"stonith-enabled", "false"}});
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  cluster.pass(5s);
  cluster.ask(1, AttributeRequest{"n3", "rack", "seven"});
  cluster.boot(3);
  cluster.connect({{1, 2}, {3}});
  cluster.connect({{1, 2, 3}});
  CHECK(has_text(cluster.nodes[1], "seven"));
}

TEST_CASE("a fenced node that keeps running stays out until it is restarted") {
  const std::string reaction = GENERATE("stop", "panic");
  TestCluster cluster(3, {{"fence-reaction", reaction}});
  SECTION("it hears of the fence") {
    cluster.ask(2, FenceRequest{{"n1", "off"}});
    cluster.answer_fence(true);
  }
  SECTION("it was cut off at the time") {
    cluster.connect({{1}, {2, 3}});
    cluster.pass(4s);
    cluster.answer_fence(true);
    cluster.connect({{1, 2, 3}});
  }
  cluster.pass(60s);
  CHECK(cluster.nodes[1].exited);
  CHECK(cluster.nodes[1].panicked == (reaction == "panic"));
  CHECK(cluster.nodes[1].running.empty());
  CHECK(cluster.holders("S1").size() == 2);
  CHECK(cluster.fence_calls.empty());
  cluster.start_process(1);
  cluster.connect({{1, 2, 3}});
  CHECK(cluster.holders("S1") == "n1");
}

TEST_CASE("a node that was just added is not fenced") {
  TestCluster cluster(3);
  cluster.pass(30s);
  cluster.resize(4);
  cluster.pass(60s);
  CHECK(has_text(cluster.nodes[1], "uname=\"n4\""));
  CHECK(cluster.count("reboot") == 0);
  CHECK(cluster.nodes[1].core.snapshot().idle);
}

TEST_CASE("a node that was removed is not added again and fenced") {
  TestCluster cluster(3);
  cluster.resize(4);
  cluster.resize(3);
  cib::Change removal;
  removal.operations.push_back({cib::Verb::remove, "nodes", R"(<node id="4"/>)"});
  removal.operations.push_back({cib::Verb::remove, "status", R"(<node_state id="4"/>)"});
  cluster.ask(1, ApplyRequest{removal});
  cluster.connect({{1}, {2}, {3}});
  cluster.connect({{1, 2, 3}});
  cluster.pass(60s);
  CHECK_FALSE(has_text(cluster.nodes[1], "uname=\"n4\""));
  CHECK(cluster.count("reboot") == 0);
}

TEST_CASE("neither half of two nodes acknowledges a change until it has fenced the other") {
  TestCluster cluster(2, {}, {{"pcmk_delay_base", "n1:0s;n2:20s"}});
  cluster.connect({{1}, {2}});
  cluster.ask(1, property("loser-one", "1"));
  cluster.ask(1, property("loser-two", "1"));
  cluster.ask(2, property("survivor", "1"));
  cluster.pass(4s);
  CHECK(cluster.nodes[1].replies.empty());
  CHECK(cluster.nodes[2].replies.empty());
  cluster.answer_fence(true);
  CHECK(is_acknowledged(cluster.nodes[2]));
  // Storage fencing leaves the loser running with all that it knew.
  cluster.connect({{1, 2}});
  CHECK(has_text(cluster.nodes[2], "survivor"));
  CHECK_FALSE(has_text(cluster.nodes[2], "loser"));
  CHECK(cluster.nodes[2].core.snapshot().fences.size() == 1);
}

TEST_CASE("a change that two nodes held back is applied when the split heals") {
  TestCluster cluster(2);
  cluster.connect({{1}, {2}});
  cluster.ask(2, property("held-back", "1"));
  cluster.pass(2s);
  cluster.connect({{1, 2}});
  CHECK(is_acknowledged(cluster.nodes[2]));
  CHECK(has_text(cluster.nodes[1], "held-back"));
}

TEST_CASE("a change that waits in vain for the fence of the other node names the way out") {
  TestCluster cluster(2);
  cluster.status_works = false;
  cluster.power_off(2);
  cluster.connect({{1}});
  cluster.ask(1, property("first", "1"));
  cluster.pass(31s);
  CHECK(cluster.nodes[1].replies.empty());
  for (const auto end = cluster.now + 30s; cluster.now < end && cluster.nodes[1].replies.empty(); cluster.pass(1s))
    if (!cluster.fence_calls.empty()) cluster.answer_fence(false);
  CHECK(std::get<Error>(cluster.nodes[1].replies.at(0).answer).message.find("relevo stonith confirm n2") !=
        std::string::npos);
  FenceRequest confirm{{"n2", "off"}};
  confirm.order.confirm = true;
  cluster.ask(1, confirm);
  cluster.ask(1, property("second", "1"));
  CHECK(is_acknowledged(cluster.nodes[1]));
  CHECK(cluster.holders("S2") == "n1");
  CHECK(cluster.nodes[1].core.snapshot().idle);
}

TEST_CASE("with an arbiter, a node that may lack its peer's changes accepts none of its own") {
  TestCluster cluster(2);
  cluster.arbiter_votes_for = 2;
  cluster.connect({{1, 2}});
  cluster.connect({{1}, {2}});
  cluster.ask(2, property("acknowledged", "1"));
  REQUIRE(is_acknowledged(cluster.nodes[2]));
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1}, {2}});
  cluster.ask(1, property("conflicting", "1"));
  CHECK(std::get<Error>(cluster.nodes[1].replies.at(0).answer).kind == ErrorKind::no_quorum);
  SECTION("the attributes of its agents do not outrank those changes") {
    for (const auto* name : {"first", "second"}) cluster.ask(1, node_attribute(name));
    CHECK(is_acknowledged(cluster.nodes[1]));
    cluster.connect({{1, 2}});
    CHECK(has_text(cluster.nodes[1], "acknowledged"));
  }
  SECTION("an administrator can give the peer up") {
    FenceRequest confirm{{"n2", "off"}};
    confirm.order.confirm = true;
    cluster.ask(1, confirm);
    cluster.ask(1, property("conflicting", "1"));
    CHECK(is_acknowledged(cluster.nodes[1]));
  }
}

TEST_CASE("a partition that acts without quorum stores node attributes, and nothing else") {
  const std::string policy = GENERATE("ignore", "stop");
  TestCluster cluster(3, {{"no-quorum-policy", policy}});
  cluster.power_off(2);
  cluster.power_off(3);
  cluster.connect({{1}});
  cluster.pass(5s);
  cluster.ask(1, node_attribute("data-status"));
  REQUIRE(cluster.nodes[1].replies.size() == 1);
  CHECK(is_acknowledged(cluster.nodes[1]) == (policy == "ignore"));
  cluster.ask(1, property("maintenance-mode", "true"));
  CHECK(std::get<Error>(cluster.nodes[1].replies.at(1).answer).kind == ErrorKind::no_quorum);
}

TEST_CASE("a fence does not count if its target could get the arbiter's vote before the device answered") {
  TestCluster cluster(2);
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  cluster.connect({{1}, {2}});
  cluster.pass(5s);
  REQUIRE(cluster.fence_calls.size() == 1);
  cluster.arbiter_votes_for = 2;
  cluster.connect({{1}});
  cluster.answer_fence(true);
  cluster.pass(1min);
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1}});
  cluster.pass(10s);
  CHECK(cluster.count("start S2 on n1") == 0);
  CHECK(cluster.count("reboot n2") == 2);
}
