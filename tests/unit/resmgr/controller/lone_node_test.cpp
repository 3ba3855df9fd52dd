// The only running node of two, across crashes and losses of the arbiter. See rule P11 in docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

class LoneNode : public RecoveryCluster {
 public:
  using RecoveryCluster::RecoveryCluster;

  void stop_peer() {
    input(2, ShutdownRequested{});
    pass(1s);
    REQUIRE(nodes[2].exited);
    nodes[1].tenure = 7;
    connect({{1}});
    pass(1s);
    events.clear();
  }
  /// Restarts the membership daemon of n1, and its resource manager too if `with_resource_manager` is set.
  void crash(bool with_resource_manager) {
    input(1, MembershipLost{verbatim("crashed")});
    disconnect(1);
    nodes[1].waits_for_all = arbiter_votes_for == 0;
    if (with_resource_manager)
      start_process(1);
    else
      reconnect(1);
    connect({{1}});
  }
  void use_arbiter() {
    arbiter_votes_for = 1;
    connect({{1, 2}});
  }
  void lose_arbiter_for(Duration time) {
    arbiter_votes_for = 2;
    connect({{1}});
    pass(time);
    arbiter_votes_for = 1;
  }
};

}  // namespace

TEST_CASE_METHOD(LoneNode, "a node whose peer is stopped keeps quorum and its rights when its daemons crash") {
  if (GENERATE(false, true)) use_arbiter();
  stop_peer();
  crash(GENERATE(false, true));
  pass(1min);
  CHECK(holders("S1") + holders("S2") == "n1n1");
  CHECK(count("stop") + count("status") + count("reboot") == 0);
  CHECK(accepts_change(1));
}

TEST_CASE_METHOD(LoneNode, "a node waits for its peer after a stop or a reboot") {
  stop_peer();
  SECTION("a stop ends the tenure") { nodes[1].tenure = 8; }
  SECTION("a reboot deletes the record") { nodes[1].lone_record = {}; }
  crash(true);
  pass(1min);
  CHECK_FALSE(nodes[1].core.snapshot().quorate);
}

TEST_CASE_METHOD(LoneNode, "a node keeps quorum over a crash only if it has fenced its lost peer") {
  const bool has_fenced = GENERATE(false, true);
  nodes[1].tenure = 7;
  lose_peer();
  pass(4s);
  if (has_fenced) answer_fence_of("n2");
  pass(1s);
  crash(GENERATE(false, true));
  pass(10s);
  CHECK(nodes[1].core.snapshot().quorate == has_fenced);
  CHECK(accepts_change(1) == has_fenced);
}

TEST_CASE_METHOD(LoneNode, "a node that may lack its peer's changes still accepts none after a crash") {
  input(1, MembershipLost{verbatim("stalled")});
  disconnect(1);
  REQUIRE(accepts_change(2));
  power_off(2);
  nodes[1].tenure = 7;
  reconnect(1);
  connect({{1}});
  pass(5s);
  REQUIRE(count("on n2") == 1);
  REQUIRE_FALSE(accepts_change(1));
  crash(GENERATE(false, true));
  pass(5s);
  CHECK(nodes[1].core.snapshot().quorate);
  CHECK_FALSE(accepts_change(1));
}

TEST_CASE_METHOD(LoneNode, "a restarted process accepts no change if its disk lacks the changes of the peer") {
  const auto old_disk = nodes[1].disk;
  REQUIRE(accepts_change(2));
  stop_peer();
  nodes[1].disk = old_disk;
  crash(true);
  pass(5s);
  CHECK_FALSE(accepts_change(1));
}

TEST_CASE_METHOD(
    LoneNode,
    "a resource that the stopped peer has left running is not started after a crash until the peer is fenced") {
  submit(1, property("maintenance-mode", "true"));
  stop_peer();
  if (GENERATE(false, true)) crash(true);
  pass(5s);
  submit(1, property("maintenance-mode", "false"));
  REQUIRE(is_acknowledged(1));
  pass(1min);
  CHECK(holders("S2") == "n2");
  CHECK(count("reboot") == 1);
}

TEST_CASE_METHOD(LoneNode, "a stopped peer stays clean after a loss of the arbiter only in the same tenure") {
  use_arbiter();
  // The arbiter can be lost before it has given its vote to the remaining node.
  is_arbiter_undecided = GENERATE(false, true);
  if (is_arbiter_undecided) arbiter_votes_for = 2;
  stop_peer();
  is_arbiter_undecided = false;
  lose_arbiter_for(2s);
  const std::uint64_t tenure = GENERATE(7U, 8U, 0U);
  nodes[1].tenure = tenure;
  connect({{1}});
  pass(10s);
  CHECK(count("reboot n2") == (tenure == 7 ? 0 : 1));
  if (tenure == 7) CHECK(accepts_change(1));
}

TEST_CASE_METHOD(LoneNode, "the record ends when the peer is in the ring") {
  stop_peer();
  REQUIRE(nodes[1].lone_record.tenure == 7);
  connect({{1, 2}});
  CHECK(nodes[1].lone_record.tenure == 0);
}

TEST_CASE("without fencing, two nodes that run alone in turn with the arbiter lose no change") {
  LoneNode cluster(std::map<std::string, std::string>{{"stonith-enabled", "false"}});
  cluster.use_arbiter();
  cluster.stop_peer();
  REQUIRE(cluster.accepts_change(1));
  cluster.power_off(1);
  cluster.arbiter_votes_for = 2;
  cluster.boot(2);
  cluster.connect({{2}});
  cluster.pass(5s);
  CHECK_FALSE(cluster.accepts_change(2));
  cluster.submit(2, RecoveryCluster::confirmation("n1"));
  CHECK(cluster.accepts_change(2));
}

TEST_CASE("a node that is stopped during a short outage leaves cleanly") {
  const auto size = GENERATE(2U, 3U);
  TestCluster cluster(size);
  const auto all = size == 2 ? TestCluster::Partition{1, 2} : TestCluster::Partition{1, 2, 3};
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::remove, "constraints", R"(<rsc_location id="l1"/>)"));
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "constraints", R"(
      <rsc_location id="away" rsc-pattern=".*" node="n1" score="-INFINITY"/>)"));
  cluster.pass(1s);
  // The request can also come before the outage has been detected. Its announcement is then still undelivered.
  const bool is_undetected = GENERATE(false, true);
  cluster.delays_messages = is_undetected;
  if (is_undetected) cluster.input(1, ShutdownRequested{});
  cluster.connect({{1}, {all.begin() + 1, all.end()}});
  cluster.delays_messages = false;
  cluster.input(1, ShutdownRequested{});
  cluster.pass(1500ms);
  cluster.connect({all});
  cluster.pass(1s);
  CHECK(cluster.nodes[1].exited);
  cluster.connect({{all.begin() + 1, all.end()}});
  cluster.pass(10s);
  CHECK(cluster.count("reboot") == 0);
}

TEST_CASE("without fencing, a restart does not forget the resources that the absent peer has kept running") {
  LoneNode cluster(std::map<std::string, std::string>{{"stonith-enabled", "false"}});
  cluster.submit(1, property("maintenance-mode", "true"));
  const bool has_left_cleanly = GENERATE(true, false);
  if (has_left_cleanly)
    cluster.stop_peer();
  else
    cluster.lose_peer();
  cluster.pass(100ms);
  if (GENERATE(true, false))
    cluster.boot(1);
  else
    cluster.restart_process(1);
  cluster.connect({{1}});
  cluster.pass(30s);
  cluster.submit(1, property("maintenance-mode", "false"));
  cluster.pass(30s);
  CHECK(cluster.holders("S1") == "n1");
  CHECK(cluster.holders("S2") == "n2");

  SECTION("until an administrator confirms the stop") {
    cluster.power_off(2);
    cluster.submit(1, CleanupRequest{"S2", "n2", true});
    cluster.pass(5s);
    CHECK(cluster.holders("S2") == "n1");
  }
  SECTION("until the peer returns") {
    cluster.boot(2);
    cluster.connect({{1, 2}});
    cluster.pass(5s);
    CHECK(cluster.count("start S2 on n2") == 1);
  }
  CHECK(cluster.nodes[1].disk.absent_copies.empty());
}

TEST_CASE("a damaged list of the absent peer's resources is reported") {
  LoneNode cluster(std::map<std::string, std::string>{{"stonith-enabled", "false"}});
  cluster.nodes[1].disk.absent_copies = "<node_state id=";
  cluster.restart_process(1);
  CHECK_THAT(cluster.nodes[1].log, Catch::Contains("absent nodes may be running is damaged"));
}

TEST_CASE("a fence call that has waited through a long pause is repeated instead of run") {
  RecoveryCluster cluster;
  cluster.status_works = false;
  cluster.lose_peer();
  cluster.confirms_pings = false;
  cluster.pause(1, 5s);
  cluster.pass(40s);
  CHECK(cluster.fence_calls.empty());
  CHECK_THAT(cluster.nodes[1].log, Catch::Contains("through a stall of the resource manager"));
  cluster.input(1, PingAnswered{});
  cluster.pass(2s);
  CHECK(cluster.fence_calls.size() == 1);
}

TEST_CASE("the lease guard removes addresses early only while a peer could take over without a fence") {
  const bool has_fencing = GENERATE(false, true);
  RecoveryCluster cluster({{"stonith-enabled", has_fencing ? "true" : "false"}}, {});
  const auto& rule = cluster.nodes[1].cut_off_rule;
  CHECK(rule.applies(ClusterContact::without_daemon, "S1") == !has_fencing);
  CHECK(rule.delay.value_or(0ms) < 300ms);
  cluster.power_off(2);
  cluster.connect({{1}});
  CHECK_FALSE(rule.applies(ClusterContact::without_daemon, "S1"));
}
