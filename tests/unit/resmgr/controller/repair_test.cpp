// Recovery when a fence fails or is not planned: retries, the power status, the carrier, and changes that wait for
// the fence. See "Two nodes" in docs/internals/fencing.md.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

class FailingFence : public RecoveryCluster {
 public:
  using RecoveryCluster::RecoveryCluster;

  /// Lets every fence call fail for that long, unless its device has the address `working`. Returns when each call
  /// came.
  std::vector<Instant> run(Duration time, const std::string& working = "none") {
    std::vector<Instant> calls;
    for (const auto end = now + time; now < end; pass(100ms))
      while (!fence_calls.empty()) {
        calls.push_back(now);
        auto parameters = fence_calls.front().operation.parameters;
        if (parameters["ip"] == working)
          answer_fence_of("n2");
        else
          answer_fence(false);
      }
    return calls;
  }
};

const std::map<std::string, std::string> one_attempt{{"pcmk_reboot_retries", "1"}};

}  // namespace

TEST_CASE("a failed fence is retried without end, at most 30 seconds apart") {
  FailingFence cluster({}, one_attempt);
  cluster.lose_peer();
  const auto calls = cluster.run(10min);
  std::vector<std::int64_t> pauses;
  for (std::size_t i = 1; i < calls.size(); ++i) pauses.push_back(to_ms(calls[i] - calls[i - 1]) / 1000);
  REQUIRE(pauses.size() > 20);
  CHECK(std::vector(pauses.begin(), pauses.begin() + 6) == std::vector<std::int64_t>{2, 4, 8, 16, 30, 30});
  CHECK(pauses.back() == 30);
}

TEST_CASE("the power status is polled after stonith-max-attempts has ended the retries") {
  FailingFence cluster({{"stonith-max-attempts", "2"}}, one_attempt);
  cluster.status_works = false;
  cluster.power_off(2);
  cluster.connect({{1}});
  CHECK(cluster.run(5min).size() == 2);
  cluster.status_works = true;
  cluster.pass(6s);
  CHECK(cluster.holders("S2") == "n1");
}

TEST_CASE_METHOD(FailingFence, "a peer that has never been seen needs no fence if its device reports it off") {
  power_off(2);
  boot(1);
  connect({{1}});
  pass(2s);
  CHECK(holders("S1") + holders("S2") == "n1n1");
  CHECK(count("reboot") == 0);
}

TEST_CASE_METHOD(FailingFence, "a node that is switched off during maintenance is not switched on") {
  submit(1, property("maintenance-mode", "true"));
  lose_peer();
  pass(20s);
  power_off(2);
  pass(6s);
  CHECK(count("on n2") == 0);
  CHECK(accepts_change(1));
}

TEST_CASE_METHOD(FailingFence, "a change of the device is used for the fence, and is acknowledged only after it") {
  lose_peer();
  run(GENERATE(1s, 5s, 90s));
  submit(1, device_address("192.0.2.2"));
  CHECK_FALSE(is_acknowledged(1));
  CHECK_FALSE(shows(1, "192.0.2.2"));
  run(6s, "192.0.2.2");
  CHECK(is_acknowledged(1));
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(FailingFence, "a change of the device that does not help is refused and forgotten") {
  lose_peer();
  run(90s);
  submit(1, device_address("192.0.2.3"));
  run(6s);
  CHECK(error_of(1).find("fencing failed even with this change") != std::string::npos);
  run(1min, "192.0.2.3");
  CHECK(holders("S2") == "n2");
  CHECK_FALSE(shows(1, "192.0.2.3"));
}

TEST_CASE_METHOD(FailingFence, "ending maintenance fences a lost peer first") {
  const auto maintenance = [whole_cluster = GENERATE(true, false)](const std::string& value) {
    if (whole_cluster) return property("maintenance-mode", value);
    return edit(cib::Verb::modify, "nodes",
                fmt::format(R"(<node id="2"><instance_attributes id="m">
        <nvpair id="m1" name="maintenance" value="{}"/></instance_attributes></node>)",
                            value));
  };
  submit(1, maintenance("true"));
  lose_peer();
  pass(1s);
  submit(1, maintenance("false"));
  CHECK(count("reboot") == 0);  // the grace period still applies
  pass(45s);
  REQUIRE(fence_calls.size() == 1);
  CHECK(nodes[1].replies.empty());
  answer_fence_of("n2");
  pass(1s);
  CHECK(is_acknowledged(1));
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(FailingFence, "in maintenance mode, a corrected device repeats only a fence that has failed") {
  submit(1, property("maintenance-mode", "true"));
  lose_peer();
  const bool has_failed = GENERATE(true, false);
  if (has_failed) submit(1, property("maintenance-mode", "false"));
  run(40s);
  nodes[1].replies.clear();
  submit(1, device_address("192.0.2.2"));
  run(6s, "192.0.2.2");
  CHECK(is_acknowledged(1) == has_failed);
  CHECK((count("reboot") > 0) == has_failed);
}

TEST_CASE_METHOD(FailingFence, "a waiting change is applied when the peer rejoins some time after its host") {
  lose_peer();
  submit(1, device_address("192.0.2.2"));
  connect({{1, 2}});
  pass(1s);
  CHECK(nodes[1].replies.empty());
  boot(2);
  connect({{1, 2}});
  pass(1s);
  CHECK(is_acknowledged(1));
}

TEST_CASE_METHOD(FailingFence, "another change causes no fence in maintenance mode, and its error names the fence") {
  submit(1, property("maintenance-mode", "true"));
  lose_peer();
  submit(1, property("batch-limit", "7"));
  pass(34s);
  CHECK(count("reboot") == 0);
  CHECK(error_of(1).find("Run 'relevo stonith fence n2'") != std::string::npos);
}

TEST_CASE_METHOD(FailingFence,
                 "a node that may lack its peer's changes uses a corrected device, but stores no change") {
  disconnect(1);
  REQUIRE(accepts_change(2));
  lose_peer();
  restart_process(1);
  run(30s);
  REQUIRE_FALSE(accepts_change(1));
  CHECK(error_of(1).find("may have a newer CIB") != std::string::npos);
  submit(1, device_address("192.0.2.2"));
  run(40s, "192.0.2.2");
  CHECK(holders("S2") == "n1");
  CHECK(error_of(1).find("may have a newer CIB") != std::string::npos);
  CHECK_FALSE(shows(1, "192.0.2.2"));
}

TEST_CASE("a node without a carrier fences last, and the delays decide if neither node has one") {
  RecoveryCluster cluster({}, {{"pcmk_delay_base", "n1:10s"}});
  const bool is_direct_cable = GENERATE(false, true);
  cluster.input(1, ClusterCarrier{false});
  cluster.input(2, ClusterCarrier{!is_direct_cable});
  cluster.connect({{1}, {2}});
  for (int step = 0; step < 60 && cluster.fence_calls.empty(); ++step) cluster.pass(1s);
  cluster.pass(8s);
  REQUIRE(cluster.fence_calls.size() == 1);
  CHECK(cluster.fence_calls.front().runner == (is_direct_cable ? 1 : 2));
}

TEST_CASE("the shutdown locks of a node end when a resource fails to start after its return") {
  TestCluster cluster(2, {{"shutdown-lock", "true"}});
  cluster.starts_from_disk = true;
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "resources", R"(<group id="G">
      <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group>)"));
  cluster.ask(1, RecoveryCluster::edit(cib::Verb::create, "constraints",
                                       R"(<rsc_location id="lg" rsc="G" node="n2" score="100"/>)"));
  cluster.pass(1s);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(5s);
  REQUIRE(cluster.holders("web").empty());
  cluster.adjust_result = [](std::uint32_t node, executor::OperationResult& result) {
    if (node == 2 && result.operation.resource == "db" && result.operation.task == "start") result.rc = 1;
  };
  cluster.boot(2);
  cluster.connect({{1, 2}});
  cluster.pass(5s);
  CHECK(cluster.holders("db") + cluster.holders("web") == "n1n1");
}

TEST_CASE("a power device that is created for the fence of the peer is acknowledged after that fence") {
  RecoveryCluster cluster({}, {{"pcmk_host_list", "n1"}});
  cluster.lose_peer();
  cluster.pass(5s);
  cluster.submit(1, RecoveryCluster::edit(cib::Verb::create, "resources", R"(
      <primitive id="spare" class="stonith" type="fence_x"><instance_attributes id="s">
      <nvpair id="s1" name="pcmk_host_list" value="n2"/></instance_attributes></primitive>)"));
  cluster.pass(1s);
  cluster.answer_fence_of("n2");
  cluster.pass(2s);
  CHECK(cluster.is_acknowledged(1));
}

TEST_CASE("a corrected device is asked for the power status before it fences the peer") {
  RecoveryCluster cluster;
  cluster.status_works = false;
  cluster.power_off(2);
  cluster.connect({{1}});
  for (int attempt = 0; attempt < 8; ++attempt) {
    while (cluster.fence_calls.empty()) cluster.pass(100ms);
    cluster.answer_fence(false);
  }
  cluster.pass(100ms);
  cluster.status_works = true;
  cluster.events.clear();
  cluster.submit(1, RecoveryCluster::device_address("new"));
  cluster.pass(1s);
  CHECK(cluster.is_acknowledged(1));
  CHECK(cluster.count("reboot n2") == 0);
}

TEST_CASE("a corrected device is asked for the power status again if a retry of the fence has overtaken the query") {
  RecoveryCluster cluster;
  cluster.status_works = false;
  cluster.power_off(2);
  cluster.connect({{1}});
  const auto fail_fence = [&] {
    while (cluster.fence_calls.empty()) cluster.pass(100ms);
    cluster.answer_fence(false);
  };
  fail_fence();
  fail_fence();
  cluster.pass(100ms);
  cluster.slow_task = "status";
  cluster.submit(1, RecoveryCluster::device_address("new"));
  fail_fence();
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  const bool is_off = GENERATE(true, false);
  cluster.status_works = is_off;
  fail_fence();
  cluster.pass(1s);
  CHECK(cluster.is_acknowledged(1) == is_off);
  CHECK(cluster.error_of(1).empty() == is_off);
}
