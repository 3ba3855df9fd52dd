// Clusters of controllers in which a fact that replaces a fence must end or survive. See docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "resmgr/controller/fencing/unfencing_calls.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

void apply_operation(TestCluster& cluster, cib::Operation operation) {
  ApplyRequest request;
  request.change.operations.push_back(std::move(operation));
  cluster.ask(1, std::move(request));
  cluster.pass(100ms);
}

/// Orders a migration of S1 from n1 to n2, which does not end by itself.
void begin_migration_of_first_service(TestCluster& cluster) {
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="S1"><meta_attributes id="m">
      <nvpair id="m1" name="allow-migrate" value="true"/></meta_attributes></primitive>)",
                            true});
  cluster.slow_task = "migrate_to";
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n2" rsc="S1" node="n2" score="200"/>)"});
}

void enable_unfencing(TestCluster& cluster) {
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="power"><meta_attributes id="m">
      <nvpair id="m1" name="provides" value="unfencing"/></meta_attributes></primitive>)",
                            true});
}

void stop_cleanly(TestCluster& cluster, std::uint32_t id, const TestCluster::Partition& others) {
  cluster.ask(id, StopRequest{});
  cluster.pass(100ms);
  REQUIRE(cluster.nodes[id].exited);
  cluster.connect({others});
  cluster.pass(1s);
}

/// Three nodes. S3 is migrating from n3 to n2, and would otherwise prefer n1.
class MigratingCluster : public TestCluster {
 public:
  MigratingCluster() : TestCluster(3) {
    apply_operation(*this, {cib::Verb::modify, "resources",
                            R"(<primitive id="S3"><meta_attributes id="m">
                               <nvpair id="m1" name="allow-migrate" value="true"/></meta_attributes></primitive>)",
                            true});
    slow_task = "migrate_to";
    prefer("n2", 200);
    REQUIRE(count("migrate_to S3 on n3") == 1);
    events.clear();
  }

  void prefer(const std::string& node, int score) {
    apply_operation(*this,
                    {cib::Verb::create, "constraints",
                     fmt::format(R"(<rsc_location id="to-{0}" rsc="S3" node="{0}" score="{1}"/>)", node, score)});
  }

  /// The hypervisor moves the guest. The agent on the source has not returned yet.
  void hand_over() {
    nodes[3].running.erase("S3");
    nodes[2].running.insert("S3");
  }

  /// Adds n4 and n5 for the quorum, and stalls the resource manager of n3, so that it cannot abort the migration.
  void stall_source() {
    resize(5);
    boot(4);
    boot(5);
    connect({{1, 2, 3, 4, 5}});
    ask(1, property("concurrent-fencing", "true"));
    pass(1s);
    slow_task.clear();
    nodes[3].powered = false;
    disconnect(3);
  }

  /// n2 also loses power. Returns when the fences of both nodes have begun.
  void lose_target_and_stall_source() {
    stall_source();
    power_off(2);
    connect({{1, 3, 4, 5}});
    pass(15s);
    CAPTURE(events);
    REQUIRE(fence_calls.size() == 2);
  }

  void confirm(const std::string& node) {
    model::FenceOrder order;
    order.node = node;
    order.confirm = true;
    ask(1, FenceRequest{order});
  }

  /// Lets time pass, and checks that S3 never runs twice.
  void watch(Duration time) {
    for (const auto end = now + time; now < end; pass(100ms)) {
      CAPTURE(events);
      REQUIRE(holders("S3").size() <= 2);
    }
  }
};

}  // namespace

TEST_CASE_METHOD(MigratingCluster, "a migration target does not leave before the resource is stopped there") {
  ask(2, StopRequest{});
  pass(10s);
  CHECK_FALSE(nodes[2].exited);
  hand_over();
  slow_task.clear();
  finish_slow_operation();
  watch(10s);
  CHECK(nodes[2].exited);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(MigratingCluster, "a resource that migrated just before its source failed does not start twice") {
  SECTION("without other events") {}
  SECTION("after a refresh") { ask(1, CleanupRequest{"S3", "", true}); }
  SECTION("after a sync") { restart_process(1); }
  SECTION("with probes disabled") { ask(1, property("enable-startup-probes", "false")); }
  prefer("n1", 300);
  hand_over();
  slow_task.clear();
  power_off(3);
  connect({{1, 2}});
  watch(15s);
  CAPTURE(events);
  CHECK(std::ranges::find(events, "stop S3 on n2") < std::ranges::find(events, "start S3 on n1"));
  CHECK(count("start S3") == 1);
  CHECK(holders("S3") == "n1");
}

TEST_CASE_METHOD(MigratingCluster, "a restarted migration target learns of the migration from its source") {
  restart_process(2);
  pass(1s);
  ask(2, StopRequest{});
  pass(10s);
  CHECK_FALSE(nodes[2].exited);
}

TEST_CASE_METHOD(MigratingCluster, "a migration target that restarts during its shutdown waits for the migration") {
  ask(2, StopRequest{});
  pass(1s);
  disconnect(2);
  Started started;
  started.goes_on = true;
  started.previous = nodes[2].saved;
  started.remembered = nodes[2].remembered;
  start_process(2, std::move(started));
  input(2, ShutdownRequested{});
  connect({{1, 2, 3}});
  pass(20s);
  CHECK_FALSE(nodes[2].exited);
  hand_over();
  slow_task.clear();
  finish_slow_operation();
  watch(15s);
  CAPTURE(events);
  CHECK(nodes[2].exited);
  CHECK(count("reboot") == 0);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(MigratingCluster, "a migration is aborted before the fence of its target has ended") {
  status_works = GENERATE(false, true);
  power_off(2);
  connect({{1, 3}});
  for (const auto end = now + 30s; now < end && fence_calls.empty();) pass(100ms);
  CHECK(count("abort the migration of S3 on n3") == 1);
}

TEST_CASE_METHOD(MigratingCluster, "a migration target is fenced again if its stalled source outlasts the fence") {
  status_works = false;
  lose_target_and_stall_source();
  // In each case n2 has rebooted, and its cluster services are not running.
  SECTION("the target's fence succeeds first") {
    answer_fence_of("n2");
    hand_over();
    watch(10s);
    CHECK(count("reboot n2") == 1);
    answer_fence_of("n3");
  }
  SECTION("the device reports its success late") {
    hand_over();
    answer_fence_of("n3");
    if (GENERATE(false, true)) restart_process(4);
    answer_fence(true);
  }
  watch(15s);
  CHECK(count("reboot n2") == 2);
  answer_fence_of("n2");
  watch(15s);
  CHECK(count("reboot n2") == 2);
  CHECK(holders("S3").size() == 2);
}

TEST_CASE_METHOD(MigratingCluster, "a migration target that is confirmed to be off is not fenced again") {
  lose_target_and_stall_source();
  confirm("n2");
  answer_fence_of("n3");
  watch(15s);
  CHECK(count("reboot n2") == 1);
  CHECK(holders("S3").size() == 2);
}

TEST_CASE_METHOD(MigratingCluster,
                 "a migration target that has rebooted is probed after its stalled source is fenced") {
  status_works = false;
  lose_target_and_stall_source();
  answer_fence_of("n2");
  boot(2);
  SECTION("if it joins at once") {}
  SECTION("if it was alone at first") {
    connect({{1, 3, 4, 5}, {2}});
    pass(1s);
  }
  SECTION("with probes disabled") { ask(1, property("enable-startup-probes", "false")); }
  connect({{1, 2, 3, 4, 5}});
  watch(5s);
  prefer("n1", 300);
  hand_over();
  answer_fence_of("n3");
  watch(15s);
  CHECK(count("reboot n2") == 1);
  CHECK(count("stop S3 on n2") == 1);
  CHECK(holders("S3") == "n1");
}

TEST_CASE_METHOD(MigratingCluster, "a rebooted migration target stops a disabled resource although probes are off") {
  status_works = false;
  ask(1, property("enable-startup-probes", "false"));
  lose_target_and_stall_source();
  answer_fence_of("n2");
  boot(2);
  connect({{1, 2, 3, 4, 5}});
  apply_operation(*this, {cib::Verb::modify, "resources", R"(<primitive id="S3"><meta_attributes id="m">
      <nvpair id="m2" name="target-role" value="Stopped"/></meta_attributes></primitive>)",
                          true});
  hand_over();
  answer_fence_of("n3");
  watch(15s);
  CHECK(holders("S3").empty());
  ask(2, StopRequest{});
  pass(5s);
  CHECK(nodes[2].exited);
}

TEST_CASE_METHOD(MigratingCluster, "with a watchdog, a resource waits for a target that was fenced too early") {
  status_works = false;
  ask(1, property("have-watchdog", "true"));
  lose_target_and_stall_source();
  answer_fence_of("n2");
  hand_over();
  answer_fence_of("n3");
  watch(30s);
  CHECK(count("reboot n2") == 1);
  CHECK(count("start S3") == 0);
  power_off(2);
  confirm("n2");
  watch(10s);
  CHECK(holders("S3").size() == 2);
}

TEST_CASE_METHOD(MigratingCluster, "with a watchdog, a migration is aborted although no fence can be requested") {
  ask(1, property("have-watchdog", "true"));
  ask(1, property("no-quorum-policy", "freeze"));
  connect({{1}, {2}, {3}});
  pass(4s);
  CHECK(count("abort the migration") == 0);
  pass(3s);
  CHECK(count("abort the migration of S3 on n3") == 1);
}

TEST_CASE_METHOD(MigratingCluster, "a short outage of its target does not abort a migration") {
  connect({{1, 3}, {2}});
  pass(500ms);
  connect({{1, 2, 3}});
  pass(10s);
  CHECK(count("abort the migration") == 0);
}

TEST_CASE_METHOD(MigratingCluster, "a migration target whose shutdown times out is fenced") {
  ask(1, property("shutdown-escalation", "5s"));
  ask(2, StopRequest{});
  pass(10s);
  REQUIRE(nodes[2].exited);
  pass(10s);
  CHECK(count("reboot n2") == 1);
}

TEST_CASE_METHOD(MigratingCluster, "a migration is completed although the DC waits for another node") {
  hand_over();
  connect({{1}, {2, 3}});
  finish_slow_operation();
  pass(2900ms);
  connect({{1, 2, 3}});
  pass(5s);
  CHECK(count("migrate_from S3 on n2") == 1);
}

TEST_CASE_METHOD(MigratingCluster, "a migration whose source fails before the handover ends with a start") {
  power_off(3);
  connect({{1, 2}});
  watch(15s);
  CHECK(holders("S3") == "n2");
  CHECK(nodes[1].core.snapshot().idle);
}

TEST_CASE_METHOD(MigratingCluster, "a migration target that loses quorum stops the resource") {
  hand_over();
  connect({{1, 3}, {2}});
  pass(4s);
  CHECK_FALSE(nodes[2].running.contains("S3"));
}

TEST_CASE_METHOD(MigratingCluster, "a migration without faults needs no probe and leaves no attribute") {
  pass(10s);
  hand_over();
  finish_slow_operation();
  pass(10s);
  CHECK(events == std::vector<std::string>{"migrate_from S3 on n2", "stop S3 on n3"});
  CHECK(nodes[1].core.snapshot().private_attributes.empty());
}

TEST_CASE_METHOD(MigratingCluster, "a resource can migrate back within the same second") {
  hand_over();
  finish_slow_operation();
  prefer("n3", 300);
  nodes[2].running.erase("S3");
  nodes[3].running.insert("S3");
  finish_slow_operation();
  ask(1, property("batch-limit", "7"));
  pass(10s);
  CHECK(events == std::vector<std::string>{"migrate_from S3 on n2", "stop S3 on n3", "migrate_to S3 on n2",
                                           "migrate_from S3 on n3", "stop S3 on n2"});
  CHECK(nodes[1].core.snapshot().cib.find("S3_migrate_to_0") == std::string::npos);
}

TEST_CASE_METHOD(MigratingCluster, "a pending migration does not run again after a sync") {
  restart_process(1);
  pass(5s);
  hand_over();
  finish_slow_operation();
  watch(10s);
  CHECK(count("migrate_to") == 0);
  CHECK(count("migrate_from S3 on n2") == 1);
  CHECK(nodes[1].core.snapshot().idle);
}

TEST_CASE_METHOD(MigratingCluster, "on-fail=stop of a failed migration outlasts the recovery") {
  apply_operation(*this, {cib::Verb::modify, "resources", R"(<primitive id="S3"><operations>
      <op id="o" name="migrate_to" interval="0" on-fail="stop"/></operations></primitive>)",
                          true});
  finish_slow_operation(1);
  pass(10s);
  CHECK(count("stop S3 on n3") == 1);
  CHECK(holders("S3").empty());
}

TEST_CASE_METHOD(MigratingCluster, "no monitor is started behind a pending migration") {
  apply_operation(*this, {cib::Verb::remove, "constraints", R"(<rsc_location id="to-n2"/>)"});
  apply_operation(
      *this,
      {cib::Verb::modify, "resources",
       R"(<primitive id="S3"><operations><op id="o" name="monitor" interval="9s"/></operations></primitive>)", true});
  CHECK(count("monitor S3") == 0);
}

TEST_CASE("a migration target that has rebooted alone stops the resource after the fence of its paused source") {
  TestCluster cluster(2);
  cluster.starts_from_disk = true;
  cluster.arbiter_votes_for = 2;
  cluster.connect({{1, 2}});
  begin_migration_of_first_service(cluster);
  REQUIRE(cluster.count("migrate_to S1 on n1") == 1);
  // No start may follow, because it would hide a copy that the cluster does not know.
  cluster.ask(1, property("stop-all-resources", "true"));
  cluster.pass(100ms);
  cluster.slow_task.clear();
  cluster.status_works = false;
  cluster.nodes[1].powered = false;
  for (int boots = GENERATE(1, 2); boots > 0; --boots) {
    cluster.power_off(2);
    cluster.arbiter_votes_for = boots == 1 ? 2 : 1;
    cluster.boot_with_list(2);
    cluster.connect({{2}});
    cluster.pass(1s);
  }
  cluster.pass(40s);
  cluster.nodes[2].running.insert("S1");  // the source resumes for a moment, and hands the guest over
  cluster.answer_fence_of("n1");
  cluster.pass(10s);
  CAPTURE(cluster.events);
  CHECK_FALSE(cluster.nodes[2].running.contains("S1"));
}

TEST_CASE_METHOD(MigratingCluster, "a migration target that reboots does not disturb the recovered resource") {
  slow_task.clear();
  power_off(2);
  connect({{1, 3}});
  finish_slow_operation(1);
  pass(15s);
  if (!fence_calls.empty()) answer_fence_of("n2");
  pass(15s);
  CAPTURE(events);
  REQUIRE(holders("S3").size() == 2);
  apply_operation(*this, {cib::Verb::remove, "constraints", R"(<rsc_location id="to-n2"/>)"});
  events.clear();
  boot_with_list(2);
  connect({{1, 3}, {2}});
  pass(1s);
  connect({{1, 2, 3}});
  pass(10s);
  CHECK(count("stop S3") == 0);
  CHECK(std::ranges::count(nodes[2].remembered, "S3", &executor::Operation::resource) == 0);
}

TEST_CASE("a migration does not begin before its target has written it to disk") {
  TestCluster cluster(2);
  cluster.confirms_records = false;
  begin_migration_of_first_service(cluster);
  cluster.pass(5s);
  CHECK(cluster.count("migrate_to") == 0);
  cluster.confirm_record(2, "S1");
  cluster.pass(100ms);
  CHECK(cluster.count("migrate_to S1 on n1") == 1);
}

TEST_CASE("a long stall of the target's disk delays a migration, but does not restart the resource") {
  TestCluster cluster(2);
  cluster.confirms_records = false;
  begin_migration_of_first_service(cluster);
  cluster.slow_task.clear();
  cluster.pass(10min);
  CHECK_THAT(cluster.nodes[1].log, Catch::Contains("n2 has not recorded it in time"));
  cluster.confirms_records = true;
  cluster.pass(1min);
  CAPTURE(cluster.events);
  CHECK(cluster.count("migrate_to S1 on n1") == 1);
  CHECK(cluster.count("migrate_from S1 on n2") == 1);
  CHECK(cluster.count("start S1") == 0);
}

TEST_CASE("a node that shuts down stops a resource whose migration the target cannot record") {
  TestCluster cluster(2);
  cluster.confirms_records = false;
  begin_migration_of_first_service(cluster);
  cluster.ask(1, StopRequest{});
  cluster.pass(1min);
  CAPTURE(cluster.events);
  CHECK(cluster.nodes[1].exited);
  CHECK(cluster.count("migrate_to") == 0);
  CHECK(cluster.holders("S1") == "n2");
}

TEST_CASE("a resource migrates although cluster-delay is 0") {
  TestCluster cluster(2, {{"cluster-delay", "0"}});
  begin_migration_of_first_service(cluster);
  CHECK(cluster.count("migrate_to S1 on n1") == 1);
}

TEST_CASE("a migration does not begin before its target has recorded it") {
  TestCluster cluster(3);
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="S3"><meta_attributes id="m">
      <nvpair id="m1" name="allow-migrate" value="true"/></meta_attributes></primitive>)",
                            true});
  cluster.nodes[2].powered = false;  // its process reads no message any more, and will die
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n2" rsc="S3" node="n2" score="200"/>)"});
  REQUIRE(cluster.nodes[1].core.snapshot().cib.find("S3_migrate_to_0") != std::string::npos);
  CHECK(cluster.count("migrate_to") == 0);
  cluster.nodes[2].powered = true;
  cluster.restart_process(2);
  cluster.pass(10s);
  CHECK(cluster.holders("S3") == "n2");
}

TEST_CASE("with an arbiter, a restarted resource manager trusts a clean departure only if quorum was kept") {
  TestCluster cluster(2);
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  stop_cleanly(cluster, 2, {1});
  cluster.has_kept_quorum = GENERATE(false, true);
  cluster.restart_process(1);
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == (cluster.has_kept_quorum ? 0 : 1));
}

TEST_CASE("a node is fenced again if it could have had the arbiter's vote") {
  TestCluster cluster(2);
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  cluster.connect({{1}});
  cluster.pass(4s);
  cluster.answer_fence(true);
  cluster.pass(1s);
  REQUIRE(cluster.nodes[1].running.contains("S2"));

  cluster.arbiter_votes_for = 2;
  cluster.connect({{1}});
  cluster.pass(10s);
  cluster.events.clear();
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1}});
  cluster.pass(10s);
  CHECK(cluster.count("start S") == 0);
  REQUIRE(cluster.fence_calls.size() == 1);
  cluster.answer_fence(true);
  cluster.pass(1s);
  CHECK(cluster.nodes[1].running.contains("S2"));
}

TEST_CASE("two of four nodes fence the stopped ones only after a lasting loss of the arbiter's vote") {
  TestCluster cluster(4);
  cluster.arbiter_votes_for = 1;
  stop_cleanly(cluster, 4, {1, 2, 3});
  stop_cleanly(cluster, 3, {1, 2});
  const auto outage = GENERATE(500ms, 5000ms);
  cluster.arbiter_votes_for = 3;
  cluster.connect({{1, 2}});
  cluster.pass(outage);
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  cluster.pass(10s);
  CHECK((cluster.count("reboot") > 0) == (outage > 1s));
  CHECK(cluster.nodes[1].core.digest() == cluster.nodes[2].core.digest());
}

TEST_CASE("a majority does not fence a stopped node after it has lost quorum") {
  TestCluster cluster(3);
  stop_cleanly(cluster, 3, {1, 2});
  cluster.connect({{1}, {2}});
  cluster.pass(10s);
  cluster.connect({{1, 2}});
  cluster.pass(30s);
  CHECK(cluster.count("reboot") == 0);
  CHECK(cluster.holders("S1") == "n1");
}

TEST_CASE("a restarted resource manager trusts a clean departure only in the same Totem ring") {
  TestCluster cluster(2);
  stop_cleanly(cluster, 2, {1});
  const bool has_ring_changed = GENERATE(false, true);
  if (has_ring_changed) {
    cluster.nodes[1].powered = false;
    cluster.connect({{1}});
    cluster.nodes[1].powered = true;
  }
  cluster.restart_process(1);
  cluster.pass(30s);
  CHECK(cluster.count("reboot n2") == (has_ring_changed ? 1 : 0));
}

TEST_CASE("without fencing, a new resource manager gives an unknown node the grace period and the guard time") {
  const bool has_crashed = GENERATE(true, false);
  TestCluster cluster(2, {{"stonith-enabled", "false"}});
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  cluster.nodes[1].powered = false;
  cluster.connect({{1}});
  cluster.nodes[1].powered = true;
  if (has_crashed) {
    cluster.restart_process(1);
  } else {
    cluster.boot(1);
    cluster.connect({{1}});
  }
  cluster.pass(3200ms);
  CHECK(cluster.count("start S2") == 0);
  cluster.pass(200ms);
  CHECK(cluster.count("start S2") == 1);
}

TEST_CASE("without fencing, every start waits for the guard time of a lost node, whose history may lack a start") {
  TestCluster cluster(2, {{"stonith-enabled", "false"}});
  cluster.arbiter_votes_for = 2;
  cluster.connect({{1, 2}});
  cluster.pass(1s);
  REQUIRE(cluster.holders("S2") == "n2");
  // The history shows that S2 is stopped on n1. n2 now finds it stopped as well, and wants to start it.
  cluster.connect({{1}, {2}});
  cluster.nodes[2].running.erase("S2");
  cluster.events.clear();
  cluster.ask(2, CleanupRequest{.resource = "S2", .node = "n2", .refresh = true});
  cluster.pass(200ms);
  REQUIRE(cluster.count("monitor S2 on n2") == 1);
  CHECK(cluster.count("start S2 on n2") == 0);
  cluster.pass(200ms);
  CHECK(cluster.count("start S2 on n2") == 1);
}

TEST_CASE("without fencing, a node that regains the vote gives its peer the guard time, whatever it knew of it") {
  const std::string departure = GENERATE("cut off", "stopped", "crashed", "declared lost");
  CAPTURE(departure);
  TestCluster cluster(2, {{"stonith-enabled", "false"}});
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  if (departure == "stopped") cluster.input(2, ShutdownRequested{});
  if (departure == "crashed" || departure == "declared lost") {
    cluster.power_off(2);
    cluster.disconnect(2);
  }
  if (departure != "cut off") {
    cluster.pass(departure == "declared lost" ? 5s : 1s);
    cluster.connect({{1}});
    cluster.pass(5s);
    cluster.boot(2);
  }
  cluster.arbiter_votes_for = 2;
  cluster.connect({{1}, {2}});
  cluster.pass(4s);
  REQUIRE(cluster.holders("S1") == "n2");
  cluster.events.clear();
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1}, {2}});
  // Only a peer that was in sync at the split can have accepted changes, and may have enabled fencing.
  cluster.pass(departure == "cut off" ? 3200ms : 200ms);
  CHECK(cluster.count("start S") == 0);
  cluster.pass(200ms);
  CHECK(cluster.holders("S1") == "n1");
}

TEST_CASE("without startup fencing, a new resource manager gives an unknown node the grace period") {
  TestCluster cluster(2, {{"startup-fencing", "false"}});
  cluster.arbiter_votes_for = 1;
  cluster.boot(1);
  cluster.connect({{1}});
  cluster.pass(3s);
  CHECK(cluster.count("start S") == 0);
  cluster.pass(2s);
  CHECK(cluster.count("start S2 on n1") == 1);
  CHECK(cluster.count("reboot") == 0);
}

TEST_CASE("a wait for an absent node that has ended does not delay a later failover") {
  TestCluster cluster(4, {{"stonith-enabled", "false"}});
  cluster.arbiter_votes_for = 1;
  for (const std::uint32_t id : {1U, 2U, 3U}) cluster.boot(id);
  cluster.power_off(4);
  cluster.connect({{1, 2, 3}});
  cluster.pass(5s);
  REQUIRE(cluster.holders("S3") == "n3");
  cluster.power_off(3);
  cluster.arbiter_votes_for = 3;
  cluster.is_arbiter_undecided = true;
  cluster.connect({{1, 2}});
  cluster.arbiter_votes_for = 1;
  cluster.connect({{1, 2}});
  cluster.pass(500ms);
  CHECK_FALSE(cluster.holders("S3").empty());
}

TEST_CASE("a second sync does not end the guard time of an unknown node") {
  TestCluster cluster(5, {{"stonith-enabled", "false"}});
  for (const std::uint32_t id : {1U, 2U, 3U, 4U}) cluster.boot(id);
  cluster.connect({{1, 2, 3}});
  cluster.connect({{1, 2, 3, 4}});
  cluster.pass(200ms);
  CHECK(cluster.count("start S") == 0);
  cluster.pass(200ms);
  CHECK(cluster.count("start S5") == 1);
}

TEST_CASE("a member in safe mode is not the DC while a healthy member is in sync") {
  TestCluster cluster(3);
  Started crashing;
  crashing.crash_loop = CrashLoop{{0, 1000, 0}, verbatim("three crashes")};
  cluster.restart_process(3, std::move(crashing));
  cluster.pass(1s);
  for (const auto id : {1U, 2U}) {
    cluster.restart_process(id);
    cluster.pass(1s);
    CHECK(cluster.nodes[3].core.snapshot().dc != "n3");
  }
}

TEST_CASE("an isolated node stops its resources if maintenance mode has ended") {
  TestCluster cluster(3);
  SECTION("the maintenance window of a date rule expires") {
    // The test's clock starts at 2023-11-14 23:13:20.
    apply_operation(cluster, {cib::Verb::create, "crm_config", R"(<cluster_property_set id="window">
        <rule id="r" score="0"><date_expression id="d" operation="lt" end="2023-11-14 23:13:30Z"/></rule>
        <nvpair id="w" name="maintenance-mode" value="true"/></cluster_property_set>)"});
    CHECK(cluster.nodes[3].unmanaged.contains("S3"));
    cluster.pass(10s);
  }
  SECTION("the node's transient maintenance attribute is deleted") {
    cluster.ask(1, AttributeRequest{"n3", "maintenance", "true"});
    CHECK(cluster.nodes[3].unmanaged.contains("S3"));
    cluster.ask(1, property("batch-limit", "7"));
    cluster.ask(1, AttributeRequest{"n3", "maintenance", std::nullopt});
  }
  cluster.connect({{1, 2}, {3}});
  cluster.pass(4s);
  CHECK(cluster.holders("S3").empty());
}

TEST_CASE("promotion scores outlast a clean stop only if resources stay running") {
  TestCluster cluster(3);
  cluster.ask(1, AttributeRequest{"n3", "master-db", "10"});
  cluster.ask(1, AttributeRequest{"n3", "fail-count-db#start_0", "1"});
  const bool is_in_maintenance = GENERATE(false, true);
  if (is_in_maintenance) cluster.ask(1, property("maintenance-mode", "true"));
  stop_cleanly(cluster, 3, {1, 2});
  CHECK(cluster.nodes[3].kept == (is_in_maintenance ? std::optional(AttributeMap{{"master-db", "10"}}) : std::nullopt));
}

TEST_CASE("an unfencing that runs when its node is cut off cannot undo the fence of that node") {
  const auto size = GENERATE(2U, 3U);
  TestCluster cluster(size);
  cluster.unfencing_hangs_on = 2;
  enable_unfencing(cluster);
  REQUIRE(cluster.count("on n2 by n2") == 1);
  cluster.connect({size == 2 ? TestCluster::Partition{1} : TestCluster::Partition{1, 3}, {2}});
  CHECK(cluster.count("kill the fence agent on n2") == 1);
  // A stalled resource manager could not have killed the agent, so the fence waits for its timeout.
  cluster.pass(55s);
  CHECK(cluster.count("on n2 by n2") == 1);
  CHECK(cluster.count("off n2") == 0);
  cluster.pass(10s);
  CHECK(cluster.count("off n2") == 1);
}

TEST_CASE("an unfencing on a stalled third node cannot undo a later fence") {
  TestCluster cluster(5);
  cluster.unfencing_hangs_on = 3;
  cluster.starts_from_disk = true;
  apply_operation(cluster, {cib::Verb::create, "constraints",
                            R"(<rsc_location id="not-on-n2" rsc="power" node="n2" score="-INFINITY"/>)"});
  apply_operation(cluster, {cib::Verb::create, "constraints",
                            R"(<rsc_location id="on-n3" rsc="power" node="n3" score="INFINITY"/>)"});
  enable_unfencing(cluster);
  CAPTURE(cluster.events);
  REQUIRE(cluster.count("on n2 by n3") == 1);
  cluster.nodes[3].powered = false;
  cluster.disconnect(3);
  cluster.pass(1s);
  REQUIRE(cluster.count("on n2") == 2);
  SECTION("all members have seen the call") {}
  SECTION("the other members have started after the call") {
    for (const auto id : {1U, 2U, 4U, 5U}) {
      cluster.nodes[id].saved = {};
      cluster.restart_process(id);
    }
  }
  SECTION("all other resource managers restart at once") {
    for (const auto id : {1U, 2U, 4U, 5U}) cluster.disconnect(id);
    for (const auto id : {1U, 2U, 4U, 5U}) cluster.restart_process(id);
  }
  cluster.connect({{1, 3, 4, 5}, {2}});
  cluster.pass(55s);
  CHECK(cluster.count("off n2") == 0);
  cluster.pass(10s);
  CHECK(cluster.count("off n2") == 1);
}

TEST_CASE("a learned unfencing call counts as interrupted only when its node departs") {
  const auto start = Instant{} + 1h;
  const AgedUnfencingCall running{{"n3", "n2", "fabric", "key", 60s}};
  UnfencingCalls calls;
  SECTION("the node departs later") {
    calls.learn({running}, {"n1", "n3"}, start);
    CHECK_FALSE(calls.interrupted("n2", start));
    std::ignore = calls.take_changed(start + 70s);
    calls.on_departure("n3", start + 70s);
    CHECK(calls.interrupted("n2", start + 129s));
    CHECK_FALSE(calls.interrupted("n2", start + 130s));
  }
  SECTION("the node has already departed") {
    calls.learn({running}, {"n1"}, start);
    CHECK(calls.interrupted("n2", start + 59s));
  }
  SECTION("the result has overtaken the list") {
    OpResult answer{"n3", {}};
    answer.result.operation.resource = "fabric";
    answer.result.operation.task = "on";
    answer.result.operation.transition_key = "key";
    calls.on_result(answer, start);
    calls.learn({running}, {"n1", "n3"}, start);
    CHECK(calls.list(start).empty());
  }
}

TEST_CASE("a refresh during an unfencing does not end the wait for that call") {
  TestCluster cluster(3);
  cluster.unfencing_hangs_on = 2;
  enable_unfencing(cluster);
  REQUIRE(cluster.count("on n2 by n2") == 1);
  cluster.nodes[2].powered = false;
  cluster.ask(1, CleanupRequest{"", "", true});
  cluster.connect({{1, 3}, {2}});
  cluster.pass(55s);
  CHECK(cluster.count("off n2") == 0);
  cluster.pass(10s);
  CHECK(cluster.count("off n2") == 1);
}

TEST_CASE("after a refresh, one of two nodes does not unfence itself before it has fenced its lost peer") {
  TestCluster cluster(2);
  enable_unfencing(cluster);
  cluster.pass(1s);
  REQUIRE(cluster.holders("S2") == "n2");
  cluster.unfencing_hangs_on = 2;
  cluster.ask(1, CleanupRequest{"", "", true});
  cluster.pass(1s);
  cluster.events.clear();
  cluster.connect({{1}, {2}});
  cluster.pass(30s);
  CHECK(cluster.count("on n2") == 0);
}

TEST_CASE("after a refresh, an active resource is probed although the configuration disables probes") {
  TestCluster cluster(3, {{"enable-startup-probes", "false"}});
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="S3"><meta_attributes id="m">
      <nvpair id="m1" name="resource-stickiness" value="1000"/></meta_attributes></primitive>)",
                            true});
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n1" rsc="S3" node="n1" score="200"/>)"});
  cluster.events.clear();
  cluster.ask(1, CleanupRequest{"S3", "", true});
  cluster.pass(5s);
  CHECK(cluster.holders("S3") == "n3");
  CHECK(cluster.count("monitor S3") == 1);
}

TEST_CASE("without fencing, a refresh does not hide the resources of a lost node in maintenance mode") {
  TestCluster cluster(3, {{"stonith-enabled", "false"}});
  apply_operation(cluster, {cib::Verb::modify, "nodes", R"(<node id="3"><instance_attributes id="a">
      <nvpair id="a1" name="maintenance" value="true"/></instance_attributes></node>)",
                            true});
  cluster.nodes[3].powered = false;
  cluster.ask(1, CleanupRequest{"S3", "", true});
  cluster.connect({{1, 2}});
  cluster.pass(5min);
  CHECK(cluster.holders("S3") == "n3");
  cluster.power_off(3);
  cluster.ask(1, CleanupRequest{"S3", "n3", true});
  cluster.pass(5s);
  CHECK(cluster.count("start S3") == 1);
}

TEST_CASE("a refresh of a pending probe does not let the unfencing overtake that probe") {
  TestCluster cluster(3);
  enable_unfencing(cluster);
  cluster.ask(1, AttributeRequest{"n3", "standby", "on"});
  cluster.pass(1s);
  cluster.slow_task = "monitor";
  cluster.ask(1, CleanupRequest{"S1", "n3", true});
  cluster.pass(1s);
  REQUIRE(cluster.has_slow_operation());
  cluster.events.clear();
  cluster.ask(1, CleanupRequest{"", "n3", true});
  cluster.pass(10s);
  CHECK(cluster.count("on n3") == 0);
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  cluster.pass(1s);
  CHECK(cluster.count("on n3") == 1);
}

TEST_CASE("after a refresh, a device with automatic unfencing still fences with off instead of reboot") {
  TestCluster cluster(3);
  cluster.reports_automatic_unfencing = true;
  cluster.ask(1, CleanupRequest{"power", "", true});
  cluster.pass(5s);
  REQUIRE(cluster.count("on n2") > 0);
  cluster.slow_task = "monitor";
  cluster.ask(1, CleanupRequest{"power", "", true});
  cluster.connect({{1, 3}, {2}});
  cluster.pass(10s);
  CHECK(cluster.count("off n2") == 1);
  CHECK(cluster.count("reboot n2") == 0);
}

TEST_CASE("the #erased-history attribute is removed after the probes of a refresh") {
  TestCluster cluster(2);
  enable_unfencing(cluster);
  cluster.events.clear();
  cluster.slow_task = "monitor";
  cluster.ask(1, CleanupRequest{"", "", true});
  CHECK_THAT(cluster.nodes[1].core.snapshot().cib, Catch::Contains("#erased-history"));
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  cluster.pass(5s);
  CHECK(cluster.count("on n2") == 1);
  CHECK(cluster.count("stop") == 0);
  CHECK_THAT(cluster.nodes[1].core.snapshot().cib, !Catch::Contains("#erased-history"));
}

TEST_CASE("a cleanup of the fence history does not end the wait for an interrupted unfencing") {
  TestCluster cluster(3);
  cluster.unfencing_hangs_on = 2;
  enable_unfencing(cluster);
  REQUIRE(cluster.count("on n2 by n2") == 1);
  cluster.connect({{1, 3}, {2}});
  cluster.pass(10s);
  cluster.ask(1, FenceCleanupRequest{});
  cluster.pass(1s);
  // The node that takes over the fence computes the wait again.
  cluster.restart_process(1);
  cluster.pass(40s);
  CHECK(cluster.count("off n2") == 0);
  cluster.pass(30s);
  CHECK(cluster.count("off n2") == 1);
}

TEST_CASE("a stop that waits behind a slow start of an earlier DC does not time out") {
  TestCluster cluster(3);
  cluster.slow_task = "start";
  cluster.queues_behind_slow_operations = true;
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="S3"><operations>
      <op id="o" name="start" interval="0" timeout="10min"/></operations></primitive>)",
                            true});
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n2" rsc="S3" node="n2" score="200"/>)"});
  REQUIRE(cluster.count("start S3 on n2") == 1);
  apply_operation(cluster, {cib::Verb::remove, "constraints", R"(<rsc_location id="to-n2"/>)"});
  cluster.restart_process(1);
  cluster.pass(9min);
  REQUIRE(cluster.count("stop S3 on n2") == 1);
  CHECK(cluster.count("reboot") == 0);
  SECTION("the start ends") {
    cluster.slow_task.clear();
    while (cluster.has_slow_operation()) cluster.finish_slow_operation();
    cluster.pass(1s);
    CHECK(cluster.holders("S3") == "n3");
  }
  SECTION("the node never reports a result") {
    cluster.pass(15min);
    CHECK(cluster.count("reboot n2") > 0);
  }
}

TEST_CASE("a stop that waits behind a slow recurring monitor does not time out") {
  TestCluster cluster(3);
  apply_operation(cluster, {cib::Verb::modify, "resources", R"(<primitive id="S3"><operations>
      <op id="o" name="monitor" interval="10s" timeout="5min"/></operations></primitive>)",
                            true});
  const bool is_dc_replaced = GENERATE(false, true);
  if (is_dc_replaced) cluster.restart_process(1);
  cluster.pass(10min);
  cluster.slow_task = "stop";
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n2" rsc="S3" node="n2" score="200"/>)"});
  cluster.pass(5min);
  REQUIRE(cluster.count("stop S3 on n3") == 1);
  CHECK(cluster.count("reboot") == 0);
  // A node that never reports the result is still fenced.
  cluster.pass(2min);
  CHECK(cluster.count("reboot n3") > 0);
}

TEST_CASE("a node whose clean departure is delivered during a sync is not fenced") {
  TestCluster cluster(3);
  cluster.delays_departures = true;
  cluster.ask(3, StopRequest{});
  cluster.pass(100ms);
  REQUIRE(cluster.nodes[3].exited);
  cluster.restart_process(2);
  cluster.deliver_departure(3);
  cluster.connect({{1, 2}});
  cluster.pass(1min);
  CHECK(cluster.count("reboot") == 0);
  CHECK(cluster.holders("S3").size() == 2);
}

TEST_CASE("a departure during a sync that restarts is clean unless the node has sent a result") {
  TestCluster cluster(5);
  cluster.delays_departures = true;
  cluster.ask(3, StopRequest{});
  cluster.pass(100ms);
  REQUIRE(cluster.nodes[3].exited);
  cluster.nodes[5].powered = false;  // the sync waits for this node
  cluster.restart_process(2);
  const bool has_sent_result = GENERATE(false, true);
  if (has_sent_result) {
    executor::OperationResult found;
    found.operation.resource = "S3";
    found.operation.task = "monitor";
    found.status = model::OpStatus::done;
    const auto payload = to_pieces(encode(OpResult{"n3", found}), false).front();
    for (const auto id : {1U, 2U, 4U})
      cluster.input(id, groups::GroupMessage{group_name, {NodeId(3), 1}, groups::Guarantee::agreed, payload});
  }
  SECTION("the sync restarts after the departure") {
    cluster.deliver_departure(3);
    cluster.restart_process(4);
  }
  SECTION("the sync restarts before the departure") {
    cluster.restart_process(4);
    cluster.deliver_departure(3);
  }
  SECTION("quorum is lost after the departure") {
    cluster.deliver_departure(3);
    cluster.connect({{1, 5}, {2, 4}});
  }
  cluster.pass(10s);
  cluster.nodes[5].powered = true;
  cluster.restart_process(5);
  cluster.connect({{1, 2, 4, 5}});
  cluster.pass(1min);
  CHECK(cluster.count("reboot n3") == (has_sent_result ? 1 : 0));
}

TEST_CASE("a node without resources does not leave during a sync") {
  TestCluster cluster(3, {}, {}, R"(<rsc_location id="not-n3" rsc-pattern="." node="n3" score="-INFINITY"/>)");
  cluster.nodes[2].powered = false;  // the sync waits for this node
  cluster.restart_process(1);
  cluster.ask(3, StopRequest{});
  cluster.pass(100ms);
  CHECK_FALSE(cluster.nodes[3].exited);
  cluster.pass(3s);
  CHECK(cluster.nodes[3].exited);
}

TEST_CASE("a refresh does not hide the resources that a node leaves running") {
  // After a refresh, the DC's plan waits for this device, and it never answers.
  TestCluster cluster(3);
  enable_unfencing(cluster);
  cluster.ask(1, AttributeRequest{"n3", "maintenance", "true"});
  cluster.pass(1s);
  cluster.unfencing_hangs_on = 3;
  cluster.ask(1, CleanupRequest{"", "", true});
  cluster.pass(1s);
  cluster.ask(3, StopRequest{});
  cluster.pass(5min);
  REQUIRE(cluster.nodes[3].exited);
  cluster.connect({{1, 2}});
  cluster.pass(5min);
  CHECK(cluster.holders("S3") == "n3");
}

TEST_CASE("a node does not leave before the result of its own probe is delivered") {
  TestCluster cluster(3);
  cluster.ask(1, AttributeRequest{"n3", "maintenance", "true"});
  cluster.pass(1s);
  cluster.nodes[1].powered = false;  // the DC orders no probes
  cluster.ask(2, CleanupRequest{"", "", true});
  cluster.pass(1s);
  cluster.slow_task = "monitor";
  cluster.ask(3, StopRequest{});
  cluster.pass(5s);
  REQUIRE(cluster.has_slow_operation());
  cluster.delays_messages = true;
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  CHECK_FALSE(cluster.nodes[3].exited);
  cluster.delays_messages = false;
  cluster.pass(5min);
  CHECK(cluster.nodes[3].exited);
}

TEST_CASE("a node with unknown resources is marked until it has been probed, and leaves only then") {
  TestCluster cluster(3);
  cluster.ask(1, AttributeRequest{"n3", "maintenance", "true"});
  cluster.slow_task = "monitor";
  Started started;
  started.may_run_anything = true;
  cluster.restart_process(3, std::move(started));
  const auto is_marked = [&] {
    return cluster.nodes[1].core.snapshot().cib.find("#unknown-resources") != std::string::npos;
  };
  CHECK(is_marked());
  const bool leaves = GENERATE(false, true);
  if (leaves) cluster.ask(3, StopRequest{});
  cluster.pass(1s);
  CHECK_FALSE(cluster.nodes[3].exited);
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  cluster.pass(10s);
  CHECK(cluster.nodes[3].exited == leaves);
  CHECK_FALSE(is_marked());
  CHECK(cluster.holders("S3") == "n3");
}

TEST_CASE("a node with unknown resources that leaves without quorum is fenced later") {
  TestCluster cluster(5);
  cluster.connect({{2, 3}});
  Started started;
  started.may_run_anything = true;
  cluster.restart_process(3, std::move(started));
  cluster.pass(1s);
  cluster.ask(3, StopRequest{});
  cluster.pass(10s);
  REQUIRE(cluster.nodes[3].exited);
  cluster.connect({{1, 2, 4, 5}});
  cluster.pass(30s);
  CHECK(cluster.count("reboot n3") == 1);
}

TEST_CASE("a refresh keeps the entry of a pending start, also across a sync") {
  TestCluster cluster(3);
  cluster.slow_task = "start";
  apply_operation(cluster,
                  {cib::Verb::create, "constraints", R"(<rsc_location id="to-n2" rsc="S3" node="n2" score="200"/>)"});
  REQUIRE(cluster.count("start S3 on n2") == 1);
  const auto is_pending = [&] {
    return cluster.nodes[3].core.document().root().select_node(
        "//node_state[@uname='n2']//lrm_resource[@id='S3']/lrm_rsc_op[@operation='start' and @op-status='-1']");
  };
  cluster.ask(1, CleanupRequest{"S3", "n2", true});
  CHECK(is_pending());
  cluster.restart_process(1);
  cluster.pass(1s);
  CHECK(is_pending());
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  cluster.pass(1s);
  CHECK(cluster.holders("S3") == "n2");
}
