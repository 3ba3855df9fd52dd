// The power-on after a fence, the winner of a fence race, and the duty of a shutdown.
#include <catch2/catch.hpp>

#include "resmgr/cib/edit.hpp"
#include "resmgr/controller/node/stop_duty.hpp"
#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// Fences the last node, which hangs, while the `on` of the node `runner` fails.
void fence_last_node(TestCluster& cluster, std::uint32_t runner) {
  const auto last = static_cast<std::uint32_t>(cluster.nodes.size());
  cluster.unfencing_fails_on = runner;
  cluster.disconnect(last);
  cluster.connect({last == 2 ? TestCluster::Partition{1} : TestCluster::Partition{1, 2}});
  cluster.pass(5s);
  cluster.answer_fence_of(fmt::format("n{}", last));
  cluster.pass(3s);
}

void set_standby(RecoveryCluster& cluster, std::uint32_t id) {
  ApplyRequest request;
  request.change.operations = cib::edit::set_node_attribute(
      cib::Document::parse(cluster.nodes[1].core.snapshot().cib).value(), std::to_string(id), "standby", "on");
  cluster.submit(1, std::move(request));
  cluster.pass(1s);
}

/// Splits the two nodes, and returns the node that calls its device first. The other must follow 10 s later or more.
std::uint32_t winner_of_split(RecoveryCluster& cluster) {
  cluster.connect({{1}, {2}});
  for (int step = 0; step < 1000 && cluster.fence_calls.empty(); ++step) cluster.pass(100ms);
  cluster.pass(9500ms);
  REQUIRE(cluster.fence_calls.size() == 1);
  return cluster.fence_calls.front().runner;
}

}  // namespace

TEST_CASE("a service is recovered while the power-on fails, which is shown and repeated") {
  RecoveryCluster cluster;
  fence_last_node(cluster, 1);
  CHECK(cluster.holders("S2") == "n1");
  CHECK(cluster.shows(1, "relevo-power-on-failed"));
  const auto attempts = cluster.count("on n2");
  SECTION("until it succeeds") {
    cluster.unfencing_fails_on = 0;
    cluster.pass(5min);
    CHECK(cluster.count("on n2") == attempts + 1);
  }
  SECTION("also by the next process of the only member") {
    cluster.unfencing_fails_on = 0;
    cluster.restart_process(1);
    cluster.pass(5min);
    CHECK(cluster.count("on n2") == attempts + 1);
    CHECK_FALSE(cluster.shows(1, "relevo-power-on"));
  }
  SECTION("until an administrator confirms that the node is off") {
    cluster.submit(1, RecoveryCluster::confirmation("n2"));
    cluster.pass(5min);
    CHECK(cluster.count("on n2") == attempts);
  }
  CHECK_FALSE(cluster.shows(1, "relevo-power-on-failed"));
}

TEST_CASE("another member continues the power-on of a resource manager that has died") {
  TestCluster cluster(3);
  cluster.unfencing_hangs_on = 1;
  fence_last_node(cluster, 0);
  REQUIRE(cluster.count("on n3 by n1") == 1);
  cluster.unfencing_hangs_on = 0;
  cluster.restart_process(1);
  cluster.pass(10s);
  CHECK(cluster.count("on n3") == 2);
}

TEST_CASE("a restarted resource manager drops its power-on if the node was confirmed off meanwhile") {
  TestCluster cluster(5);
  cluster.unfencing_fails_on = 1;
  cluster.unfencing_hangs_on = 2;
  cluster.disconnect(5);
  cluster.connect({{1, 2, 3, 4}});
  cluster.pass(5s);
  cluster.answer_fence_of("n5");
  cluster.pass(3s);
  REQUIRE(cluster.count("on n5 by n1") > 0);
  cluster.disconnect(1);
  cluster.ask(2, RecoveryCluster::confirmation("n5"));
  cluster.pass(100ms);
  const auto attempts = cluster.count("on n5");
  cluster.restart_process(1);
  cluster.pass(1min);
  CHECK(cluster.count("on n5") == attempts);
}

TEST_CASE("a node that has lost quorum during its fence still switches the target on") {
  TestCluster cluster(3);
  cluster.disconnect(3);
  cluster.connect({{1, 2}});
  cluster.pass(5s);
  REQUIRE(cluster.fence_calls.size() == 1);
  const auto runner = cluster.fence_calls.front().runner;
  REQUIRE(runner == 1);
  cluster.power_off(2);
  cluster.connect({{1}});
  cluster.answer_fence_of("n3");
  cluster.pass(5s);
  CHECK(cluster.count("on n3 by n1") == 1);
  CHECK(cluster.holders("S3").empty());
}

TEST_CASE("a node whose membership daemon restarts during its fence still switches the target on") {
  RecoveryCluster cluster;
  cluster.lose_peer();
  cluster.pass(5s);
  REQUIRE(cluster.fence_calls.size() == 1);
  cluster.input(1, MembershipLost{});
  cluster.nodes[1].view.clear();
  cluster.nodes[1].waits_for_all = true;
  cluster.reconnect(1);
  cluster.connect({{1}});
  cluster.unfencing_fails_on = 1;
  cluster.answer_fence_of("n2");
  cluster.pass(2min);
  const auto failed_attempts = cluster.count("on n2 by n1");
  CHECK(failed_attempts > 0);
  cluster.unfencing_fails_on = 0;
  cluster.pass(5min);
  CHECK(cluster.count("on n2 by n1") == failed_attempts + 1);
  CHECK(cluster.holders("S2").empty());
}

TEST_CASE("the node with fewer reasons to yield wins a split, and the preferred one wins a tie") {
  const auto preferred = GENERATE(1U, 2U);
  const auto in_standby = GENERATE(0U, 1U, 2U);
  const auto without_carrier = GENERATE(0U, 1U, 2U, 3U);  // one bit for each node
  CAPTURE(preferred, in_standby, without_carrier);
  RecoveryCluster cluster({}, {{"pcmk_delay_base", fmt::format("n{}:10s", preferred)}});
  if (in_standby != 0) set_standby(cluster, in_standby);
  for (const auto id : {1U, 2U}) cluster.input(id, ClusterCarrier{(without_carrier & id) == 0});
  const auto reasons = [&](std::uint32_t id) { return int{in_standby == id} + int{(without_carrier & id) != 0}; };
  CHECK(winner_of_split(cluster) == (reasons(1) == reasons(2) ? preferred : reasons(1) < reasons(2) ? 1 : 2));
}

TEST_CASE("a node that could start only the address of a service fences last") {
  RecoveryCluster cluster({}, {{"pcmk_delay_base", "n1:10s"}});
  const bool has_other_service = GENERATE(false, true);
  cluster.adjust_result = [](std::uint32_t node, executor::OperationResult& result) {
    if (node == 1 && result.operation.resource == "app" && result.operation.task == "start") result.rc = 1;
  };
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::remove, "constraints", R"(<rsc_location id="l1"/>)"));
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::remove, "constraints", R"(<rsc_location id="l2"/>)"));
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::remove, "resources", R"(<primitive id="S1"/>)"));
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::create, "resources", R"(<group id="G">
      <primitive id="ip" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></group>)"));
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::create, "constraints",
                                          R"(<rsc_location id="lg" rsc="G" node="n1" score="100"/>)"));
  if (!has_other_service)
    cluster.submit(1, RecoveryCluster::edit(cib::Verb::remove, "resources", R"(<primitive id="S2"/>)"));
  cluster.pass(5s);
  REQUIRE(cluster.holders("app") == "n2");
  CHECK(winner_of_split(cluster) == (has_other_service ? 1 : 2));
}

TEST_CASE("the shutdown locks of a node end when it fails after its return") {
  TestCluster cluster(3, {{"shutdown-lock", "true"}, {"stonith-enabled", "false"}});
  cluster.starts_from_disk = true;
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "resources", R"(<group id="G">
      <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group>)"));
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "constraints",
                                       R"(<rsc_location id="lg" rsc="G" node="n3" score="100"/>)"));
  cluster.pass(1s);
  cluster.input(3, ShutdownRequested{});
  cluster.pass(5s);
  REQUIRE(cluster.holders("web").empty());
  cluster.slow_task = "start";
  cluster.boot(3);
  cluster.connect({{1, 2, 3}});
  cluster.pass(2s);
  cluster.slow_task.clear();
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  cluster.pass(10s);
  CHECK_FALSE(cluster.holders("web").empty());
}

TEST_CASE("no second copy starts beside one that runs by an override") {
  RecoveryCluster cluster;
  cluster.submit(2, AttributeRequest{"n2", "relevo-unit-states", "override=app.service copy=app.service"});
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::create, "constraints",
                                          R"(<rsc_location id="ls" rsc="S2" node="n2" score="100"/>)"));
  auto request = RecoveryCluster::edit(cib::Verb::create, "resources", R"(<group id="G">
      <primitive id="disk" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="app" class="systemd" type="app"/></group>)");
  request.change.operations.push_back(
      {cib::Verb::create, "constraints", R"(<rsc_location id="lg" rsc="G" node="n1" score="100"/>)"});
  cluster.submit(1, std::move(request));
  cluster.pass(5s);
  CHECK(cluster.holders("disk") + cluster.holders("app") == "");
  cluster.submit(2, AttributeRequest{"n2", "relevo-unit-states", "override=app.service"});
  cluster.pass(1s);
  CHECK(cluster.holders("disk") + cluster.holders("app") == "n1n1");
}

TEST_CASE("the duty of a shutdown follows its rules for all facts") {
  using Actor = StopDuty::Actor;
  using Scope = StopDuty::Scope;
  constexpr unsigned count_of_facts = 8;
  for (unsigned bits = 0; bits < 1U << count_of_facts; ++bits) {
    const auto bit = [bits](unsigned index) { return (bits >> index & 1U) != 0; };
    const ShutdownFacts facts{bit(0), bit(1), bit(2), bit(3), bit(4), bit(5), bit(6), bit(7)};
    const auto duty = stop_duty(facts);
    CAPTURE(bits);
    const bool will_dc_act = (facts.can_hand_over || facts.awaits_sync) && !facts.has_dc_failed;
    // Someone stops the active resources, and never two at once.
    CHECK((duty.actor != Actor::node) == (will_dc_act && !facts.has_begun_local_stop));
    if (duty.actor != Actor::node) CHECK((duty.actor == Actor::dc) == facts.can_hand_over);
    // A block survives unless a fence would end it anyway.
    if (duty.scope != Scope::active) CHECK((duty.scope == Scope::blocked) == facts.has_fencing);
    const bool risks_reset = facts.has_watchdog && !facts.has_quorum;
    if (facts.has_dc_failed)
      CHECK(duty.scope != Scope::active);
    else
      CHECK((duty.scope == Scope::active) == (facts.can_hand_over || !facts.is_synced || risks_reset));
  }
}
