// A node that was cut off from the storage without notice. See rule P13 in docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "resmgr/controller/sync/disks.hpp"
#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// The device `power` fences the storage.
class StorageCluster : public RecoveryCluster {
 public:
  StorageCluster() {
    set_meta("power", "provides", "unfencing");
    pass(1s);
    events.clear();
  }

  void set_meta(const std::string& resource, const std::string& name, const std::string& value) {
    submit(1, edit(cib::Verb::modify, "resources",
                   fmt::format(R"(<primitive id="{0}"><meta_attributes id="{0}-meta">
                       <nvpair id="{0}-{1}" name="{1}" value="{2}"/></meta_attributes></primitive>)",
                               resource, name, value)));
    REQUIRE(is_acknowledged(1));
  }
  /// Makes the starts of services fail on n1, for as long as it has no storage access.
  void cut_off_first_node() {
    without_storage.insert("n1");
    adjust_result = [this](std::uint32_t id, executor::OperationResult& result) {
      const auto& operation = result.operation;
      if (id == 1 && operation.task == "start" && operation.resource != "power" && without_storage.contains("n1"))
        result.rc = 1;
    };
  }
  /// Splits the cluster, and lets both fences succeed.
  void fence_each_other() {
    connect({{1}, {2}});
    pass(40s);
    REQUIRE(fence_calls.size() == 2);
    cut_off_first_node();
    without_storage.insert("n2");
    answer_fence(true);
    answer_fence(true);
    pass(5s);
  }
  /// Splits the cluster, and lets only the fence of n2 succeed.
  void win_race() {
    connect({{1}, {2}});
    pass(40s);
    REQUIRE(fence_calls.size() == 2);
    without_storage.insert("n2");
    answer_fence_of("n2");
    pass(1s);
    REQUIRE(holders("S2") == "n1");
  }
  /// Stops the process of n1 cleanly while its resources keep running, and starts a new one.
  void renew_first_node() {
    submit(1, property("maintenance-mode", "true"));
    submit(1, StopRequest{});
    pass(5s);
    REQUIRE(nodes[1].exited);
    Started started;
    started.previous.attributes = nodes[1].kept;
    started.remembered = nodes[1].remembered;
    start_process(1, std::move(started));
    pass(1s);
    connect({{1}});
    submit(1, confirmation("n2"));
    submit(1, property("maintenance-mode", "false"));
  }
  void lose_peer_and_confirm() {
    power_off(2);
    connect({{1}});
    submit(1, confirmation("n2"));
    pass(5s);
  }
  [[nodiscard]] bool happened_before(const std::string& first, const std::string& second) const {
    return std::ranges::find(events, first) < std::ranges::find(events, second);
  }
};

}  // namespace

TEST_CASE_METHOD(StorageCluster, "a node that has lost its storage stops its copies and is unfenced again") {
  cut_off_first_node();
  power_off(2);
  connect({{1}});
  // A refresh is another reason for an unfencing, which must not overtake the query.
  if (GENERATE(false, true)) submit(1, CleanupRequest{"", "", true});
  slow_task = "status";
  submit(1, confirmation("n2"));
  pass(1s);
  CHECK(count("on n1") == 0);
  slow_task = "";
  while (has_slow_operation()) finish_slow_operation(7);
  pass(5s);
  CHECK(count("on n1") == 1);
  CHECK(happened_before("stop S1 on n1", "on n1 by n1"));
  CHECK(holders("S1") == "n1");
  CHECK(holders("S2") == "n1");
  CHECK_FALSE(shows(1, "#revoked-unfencing"));
}

TEST_CASE_METHOD(StorageCluster, "a node that has kept its storage is not disturbed") {
  status_works = GENERATE(true, false);
  lose_peer_and_confirm();
  pass(2min);
  CHECK(count("on n1") == 0);
  CHECK(count("stop S1") == 0);
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "a start that fails for another reason restarts no other service") {
  adjust_result = [](std::uint32_t, executor::OperationResult& result) {
    if (result.operation.task == "start" && result.operation.resource == "S2") result.rc = 1;
  };
  status_works = GENERATE(true, false);
  lose_peer_and_confirm();
  pass(2min);
  CHECK(count("status n1") > 0);
  CHECK(count("stop S1") == 0);
}

TEST_CASE_METHOD(StorageCluster, "a node is not unfenced again while its peer is unclean") {
  cut_off_first_node();
  connect({{1}, {2}});
  pass(2min);
  CHECK(count("on n1") == 0);
}

TEST_CASE_METHOD(StorageCluster, "a copy that the cluster may not stop keeps its node from getting the storage back") {
  set_meta("S1", "is-managed", "false");
  cut_off_first_node();
  lose_peer_and_confirm();
  CHECK(count("on n1") == 0);
  CHECK_THAT(nodes[1].log, Catch::Contains("relevo resource refresh S1"));

  nodes[1].running.erase("S1");
  submit(1, CleanupRequest{"S1", "", true});
  pass(5s);
  CHECK(count("on n1") == 1);
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(StorageCluster,
                 "a node gets the storage back although its peer has rebooted and forgotten the fence") {
  cut_off_first_node();
  power_off(2);
  connect({{1}});
  boot(2);
  connect({{1, 2}});
  pass(5s);
  CHECK(count("on n1") == 1);
  CHECK(holders("S1") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "two nodes that have cut each other off do not unfence themselves") {
  nodes[1].tenure = nodes[2].tenure = 1;
  fence_each_other();
  const std::string restart = GENERATE("none", "crash", "renewal");
  for (const auto id : {1U, 2U}) {
    if (restart == "renewal") nodes[id].saved = {};
    if (restart != "none") restart_process(id);
  }
  pass(2min);
  CHECK(without_storage.size() == 2);
}

TEST_CASE_METHOD(StorageCluster, "after a mutual fence, the named confirmation brings the services back") {
  fence_each_other();
  CHECK(shows(1, R"(name="relevo-storage-lost" value="n2")"));
  lose_peer_and_confirm();
  CHECK(holders("S2") == "n1");
  CHECK_FALSE(without_storage.contains("n1"));
  CHECK_FALSE(shows(1, "relevo-storage-lost"));
}

TEST_CASE_METHOD(StorageCluster, "after a mutual fence, the winner of the next sync gets the storage back") {
  fence_each_other();
  connect({{1, 2}});
  pass(10s);
  REQUIRE(nodes[1].exited != nodes[2].exited);
  CHECK(without_storage == std::set<std::string>{nodes[1].exited ? "n1" : "n2"});
}

TEST_CASE_METHOD(StorageCluster,
                 "the node that still has access after its fence of the peer is unfenced when necessary") {
  win_race();
  submit(1, CleanupRequest{"power", "", true});
  pass(5s);
  CHECK(count("on n1") == 1);
  CHECK(count("stop S1") == 0);
}

TEST_CASE_METHOD(StorageCluster, "a refresh does not undo the fence by a peer that can act alone") {
  submit(1, property("no-quorum-policy", "ignore"));
  win_race();
  const bool is_cut_off = GENERATE(false, true);
  if (is_cut_off) without_storage.insert("n1");
  nodes[1].running.erase("S2");
  submit(1, CleanupRequest{"", "", true});
  pass(40s);
  CHECK(count("on n1") == 0);
  CHECK(count("stop S1") == 0);
  CHECK(holders("S2") == (is_cut_off ? "" : "n1"));
  CHECK(shows(1, "relevo-storage-lost") == is_cut_off);
  CHECK_THAT(nodes[1].log, !Catch::Contains("stonith confirm n1"));
}

TEST_CASE_METHOD(StorageCluster, "a changed device unfences the winner only when its peer cannot act alone any more") {
  submit(1, property("no-quorum-policy", "ignore"));
  win_race();
  submit(1, device_address("192.0.2.7"));
  pass(40s);
  CHECK(count("on n1") == 0);
  CHECK(count("stop S1") == 0);
  CHECK_THAT(nodes[1].log, Catch::Contains("not unfenced with the new parameters of power"));
  if (GENERATE(false, true)) submit(1, CleanupRequest{"", "", true});
  pass(5s);
  lose_peer_and_confirm();
  CHECK(count("on n1") >= 1);
  CHECK(holders("S1") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "a winner that its peer has cut off since stops its copies when the contest ends") {
  submit(1, property("no-quorum-policy", "ignore"));
  win_race();
  cut_off_first_node();
  lose_peer_and_confirm();
  REQUIRE(count("on n1") == 1);
  CHECK(happened_before("stop S1 on n1", "on n1 by n1"));
  CHECK(holders("S1") == "n1");
}

TEST_CASE("a fence that cuts only the network causes no query of the storage") {
  RecoveryCluster cluster({{"no-quorum-policy", "ignore"}}, {{"network_fencing", "true"}});
  cluster.lose_peer();
  cluster.pass(40s);
  cluster.answer_fence_of("n2");
  cluster.pass(5s);
  REQUIRE(cluster.holders("S2") == "n1");
  CHECK_FALSE(cluster.shows(1, "#storage-in-doubt"));
}

TEST_CASE_METHOD(StorageCluster, "a changed device stops no service on a node that cannot be unfenced yet") {
  status_works = false;
  win_race();
  submit(1, device_address("192.0.2.7"));
  pass(40s);
  CHECK(count("stop S1") == 0);
  status_works = true;
  pass(40s);
  CHECK(count("on n1") == 1);
  CHECK(holders("S1") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "a node whose device cannot answer is unfenced again only without its copies") {
  status_works = false;
  cut_off_first_node();
  lose_peer_and_confirm();
  if (GENERATE(false, true)) {
    submit(1, CleanupRequest{"", "", true});
  } else {
    renew_first_node();
  }
  pass(5s);
  CHECK(count("on n1") == 0);
  CHECK(count("stop S1") == 0);
  CHECK(shows(1, "relevo-storage-unknown"));

  SECTION("when the device answers again") { status_works = true; }
  SECTION("when no resource runs for a moment") {
    submit(1, property("stop-all-resources", "true"));
    pass(5s);
    submit(1, property("stop-all-resources", "false"));
  }
  pass(40s);
  CHECK(count("on n1") == 1);
  CHECK(happened_before("stop S1 on n1", "on n1 by n1"));
  CHECK(holders("S1") == "n1");
  CHECK_FALSE(shows(1, "relevo-storage-unknown"));
}

TEST_CASE_METHOD(StorageCluster, "a node that loses its access after its own fence of the peer waits for a person") {
  win_race();
  cut_off_first_node();
  pass(2min);
  CHECK(count("on n1") == 0);
  CHECK(shows(1, R"(name="relevo-storage-lost" value="n2")"));
}

TEST_CASE_METHOD(StorageCluster, "a node that may boot alone is unfenced before it fences its peer") {
  // In the other order, two nodes that boot in a split would both end with access.
  submit(1, property("no-quorum-policy", "ignore"));
  power_off(2);
  power_off(1);
  slow_task = "on";
  boot(1);
  connect({{1}});
  pass(45s);
  REQUIRE(count("on n1") == 1);
  CHECK(count("off n2") == 0);
  if (GENERATE(false, true)) {
    // The storage comes up late. A fence before that would leave the node without access until a person acts.
    for (int second = 0; second < 10; ++second) {
      while (has_slow_operation()) finish_slow_operation(1);
      pass(1s);
    }
    CHECK(count("off n2") == 0);
  }
  slow_task.clear();
  while (has_slow_operation()) finish_slow_operation();
  pass(40s);
  CHECK(count("off n2") == 1);
}

TEST_CASE_METHOD(StorageCluster, "an unfencing delays a power fence only if a storage level may follow") {
  submit(1, property("no-quorum-policy", "ignore"));
  submit(1, edit(cib::Verb::create, "resources", R"(<primitive id="board" class="stonith" type="fence_ipmilan">
      <instance_attributes id="b"><nvpair id="b1" name="pcmk_host_list" value="n1 n2"/></instance_attributes>
      </primitive>)"));
  submit(1, edit(cib::Verb::create, "configuration", R"(<fencing-topology>
      <fencing-level id="f1" target="n2" index="1" devices="board"/></fencing-topology>)"));
  const bool has_storage_level = GENERATE(false, true);
  if (has_storage_level)
    submit(1, edit(cib::Verb::create, "fencing-topology",
                   R"(<fencing-level id="f2" target="n2" index="2" devices="power"/>)"));
  REQUIRE(is_acknowledged(1));
  power_off(2);
  power_off(1);
  status_works = false;
  slow_task = "on";
  boot(1);
  connect({{1}});
  pass(35s);
  CHECK(count("reboot n2") == (has_storage_level ? 0 : 1));
  for (int second = 0; second < 30; ++second) {
    while (has_slow_operation()) finish_slow_operation(1);
    pass(1s);
  }
  CHECK(count("reboot n2") >= 1);
}

TEST_CASE_METHOD(StorageCluster, "a fence that overtakes a failed unfencing only cuts the power, and runs alone") {
  submit(1, property("no-quorum-policy", "ignore"));
  submit(1, edit(cib::Verb::create, "resources", R"(<primitive id="board" class="stonith" type="fence_ipmilan">
      <instance_attributes id="b"><nvpair id="b1" name="pcmk_host_list" value="n1 n2"/></instance_attributes>
      </primitive>)"));
  submit(1, edit(cib::Verb::create, "configuration", R"(<fencing-topology>
      <fencing-level id="f1" target="n2" index="1" devices="board"/>
      <fencing-level id="f2" target="n2" index="2" devices="power"/></fencing-topology>)"));
  REQUIRE(is_acknowledged(1));
  power_off(2);
  power_off(1);
  status_works = false;
  unfencing_fails_on = 1;
  boot(1);
  connect({{1}});
  for (int second = 0; second < 60 && fence_calls.empty(); ++second) pass(1s);
  REQUIRE(count("reboot n2") == 1);
  const auto attempts = count("on n1");
  pass(20s);
  CHECK(count("on n1") == attempts);
  const auto run_with_broken_board = [this] {
    for (int second = 0; second < 120; ++second) {
      while (!fence_calls.empty()) answer_fence(fence_calls.front().operation.resource != "board");
      pass(1s);
    }
  };
  run_with_broken_board();
  CHECK(count("off n2") == 0);
  unfencing_fails_on = 0;
  status_works = true;
  nodes[2].powered = true;
  events.clear();
  run_with_broken_board();
  CHECK(holders("S2") == "n1");
  // Each fence calls the board twice. The first fence after the `on` goes on to the storage.
  const auto unfenced = std::ranges::find(events, "on n1 by n1");
  CHECK(std::count(unfenced, events.end(), "reboot n2 by n1") == 2);
}

TEST_CASE_METHOD(StorageCluster, "two nodes that restart in a split and ignore quorum do not undo their fences") {
  submit(1, property("no-quorum-policy", "ignore"));
  delays_messages = true;
  connect({{1}, {2}});
  for (const auto id : {1U, 2U}) {
    nodes[id].saved = {};
    Started started;
    started.remembered = nodes[id].remembered;
    restart_process(id, std::move(started));
  }
  delays_messages = false;
  pass(1s);
  connect({{1}, {2}});
  pass(45s);
  REQUIRE(fence_calls.size() == 2);
  without_storage = {"n1", "n2"};
  answer_fence(true);
  answer_fence(true);
  pass(2min);
  CHECK(without_storage.size() == 2);
}

TEST_CASE("partitions that ignore quorum and have cut each other off do not unfence themselves") {
  TestCluster cluster(4, {{"no-quorum-policy", "ignore"}});
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::modify, "resources", R"(<primitive id="power">
      <meta_attributes id="m"><nvpair id="m1" name="provides" value="unfencing"/></meta_attributes></primitive>)"));
  cluster.pass(1s);
  cluster.connect({{1, 2}, {3, 4}});
  cluster.pass(40s);
  cluster.without_storage = {"n1", "n2", "n3", "n4"};
  while (!cluster.fence_calls.empty()) {
    cluster.answer_fence(true);
    cluster.pass(1s);
  }
  REQUIRE(cluster.count("off") == 4);
  cluster.pass(2min);
  CHECK(cluster.without_storage.size() == 4);
}

TEST_CASE("one member's broken storage path does not block the storage fence of its partition") {
  TestCluster cluster(4, {{"no-quorum-policy", "ignore"}});
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::modify, "resources", R"(<primitive id="power">
      <meta_attributes id="m"><nvpair id="m1" name="provides" value="unfencing"/></meta_attributes></primitive>)"));
  cluster.pass(1s);
  cluster.starts_from_disk = true;
  for (const auto id : {1U, 2U, 3U, 4U}) cluster.power_off(id);
  cluster.boot(1);
  cluster.boot(2);
  cluster.unfencing_fails_on = 2;
  cluster.connect({{1, 2}});
  for (int second = 0; second < 60; ++second) {
    while (!cluster.fence_calls.empty()) cluster.answer_fence(true);
    cluster.pass(1s);
  }
  CHECK(cluster.count("off n3") == 1);
}

TEST_CASE("an unfencing precedes a storage fence although a power fence is ordered after that fence") {
  TestCluster cluster(3, {{"no-quorum-policy", "ignore"}, {"concurrent-fencing", "false"}});
  const std::string by_power = GENERATE("n2", "n3"), by_storage = by_power == "n2" ? "n3" : "n2";
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::modify, "resources", R"(<primitive id="power">
      <meta_attributes id="m"><nvpair id="m1" name="provides" value="unfencing"/></meta_attributes></primitive>)"));
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "resources",
                                       R"(<primitive id="board" class="stonith" type="fence_ipmilan">
      <instance_attributes id="b"><nvpair id="b1" name="pcmk_host_list" value="n2 n3"/></instance_attributes>
      </primitive>)"));
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "configuration",
                                       fmt::format(R"(<fencing-topology>
      <fencing-level id="f1" target="{}" index="1" devices="board"/>
      <fencing-level id="f2" target="{}" index="1" devices="power"/></fencing-topology>)",
                                                   by_power, by_storage)));
  cluster.pass(1s);
  cluster.starts_from_disk = true;
  for (const auto id : {1U, 2U, 3U}) cluster.power_off(id);
  cluster.status_works = false;
  cluster.slow_task = "on";
  cluster.boot(1);
  cluster.connect({{1}});
  for (int second = 0; second < 45; ++second) {
    while (!cluster.fence_calls.empty()) cluster.answer_fence(true);
    cluster.pass(1s);
  }
  CHECK(cluster.has_slow_operation());
  CHECK(cluster.count("off " + by_storage) == 0);
}

TEST_CASE_METHOD(StorageCluster, "a node in safe mode does not keep the other node's services from starting") {
  Started started;
  started.crash_loop = CrashLoop{on_disk(nodes[2].core.version()), verbatim("three crashes")};
  restart_process(2, std::move(started));
  pass(5s);
  REQUIRE(shows(1, "relevo-safe-mode"));
  nodes[1].running.erase("S1");
  submit(1, CleanupRequest{"S1", "n1", true});
  pass(5s);
  CHECK(holders("S1") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "a node whose unfencing keeps failing takes no service from its peer") {
  power_off(1);
  connect({{2}});
  submit(2, confirmation("n1"));
  pass(5s);
  REQUIRE(holders("S1") == "n2");
  unfencing_fails_on = 1;
  boot(1);
  connect({{1, 2}});
  pass(2min);
  CHECK(holders("S1") == "n2");
  nodes[2].running.erase("S2");
  submit(2, CleanupRequest{"S2", "n2", true});
  pass(2min);
  CHECK(holders("S2") == "n2");
  CHECK(count("off n1") == 0);
  events.clear();
  unfencing_fails_on = 0;
  if (GENERATE(false, true)) set_meta("power", "provides", "nothing");
  pass(1min);
  CHECK(holders("S1") == "n1");
  CHECK(count("stop S2") == 0);
}

TEST_CASE_METHOD(StorageCluster, "a copy whose probe fails before the unfencing is stopped before a start elsewhere") {
  power_off(2);
  connect({{1}});
  submit(1, confirmation("n2"));
  set_meta("S2", "target-role", "Stopped");
  pass(5s);
  unfencing_fails_on = 2;
  const bool can_stop = GENERATE(true, false);
  adjust_result = [can_stop](std::uint32_t id, executor::OperationResult& result) {
    if (id == 2 && result.operation.resource == "S2" && (result.operation.task == "monitor" || !can_stop))
      result.rc = 1;
  };
  boot(2);
  nodes[2].running.insert("S2");
  events.clear();
  connect({{1, 2}});
  set_meta("S2", "target-role", "Started");
  for (int seconds = 0; seconds < 90 && fence_calls.empty(); ++seconds) pass(1s);
  CHECK(happened_before("stop S2 on n2", "start S2 on n1"));
  if (!can_stop) {
    CHECK(count("start S2") == 0);
    answer_fence_of("n2");
    pass(5s);
  }
  CHECK(count("start S2 on n1") == 1);
  CHECK((count("off n2") == 0) == can_stop);
}

TEST_CASE_METHOD(StorageCluster, "a slow probe after a reboot does not move other probes before the unfencing") {
  win_race();
  power_off(2);
  slow_task = "monitor";
  events.clear();
  boot_with_list(2);
  pass(10s);
  connect({{1, 2}});
  pass(1s);
  CHECK(count("on n2") == 0);
  slow_task.clear();
  while (has_slow_operation()) finish_slow_operation();
  pass(1min);
  CHECK(happened_before("on n2 by n2", "monitor S1 on n2"));
  CHECK(holders("S2") == "n2");
}

TEST_CASE_METHOD(StorageCluster, "a copy whose probe fails after a reboot is stopped before the node is unfenced") {
  win_race();
  power_off(2);
  adjust_result = [this](std::uint32_t id, executor::OperationResult& result) {
    if (id == 2 && result.operation.resource == "S2" && result.operation.task == "monitor" &&
        without_storage.contains("n2"))
      result.rc = 1;
  };
  events.clear();
  boot_with_list(2);
  nodes[2].running.insert("S2");
  connect({{1, 2}});
  pass(1min);
  CHECK(happened_before("stop S2 on n2", "on n2 by n2"));
  CHECK(count("off n2") == 0);
  CHECK(holders("S2") == "n2");
}
