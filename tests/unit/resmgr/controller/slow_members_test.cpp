// Tests for sync rounds in which a resource manager reads its messages late, as on an overloaded node.
#include <catch2/catch.hpp>
#include <chrono>
#include <cstdint>
#include <random>
#include <string>

#include "tests/unit/resmgr/controller/test_cluster.hpp"

namespace relevo::controller::testing {
namespace {

using namespace std::chrono_literals;

/// Starts a sync round in which n1 is so slow that the others continue without it.
void rejoin_slowly(TestCluster& cluster, Duration lag) {
  TestCluster::Partition others;
  for (std::uint32_t id = 2; id <= cluster.nodes.size(); ++id) others.push_back(id);
  auto all = others;
  all.insert(all.begin(), 1);
  cluster.nodes[1].lag = lag;
  cluster.connect({{1}, others});
  cluster.connect({all});
}

void end_lags(TestCluster& cluster) {
  for (auto& [id, node] : cluster.nodes) node.lag = {};
  cluster.pass(200ms);
}

/// Stalls n1 after it has read its own Hello. The others have taken it back, and only the Image is still unread.
void stall_before_image(TestCluster& cluster) {
  rejoin_slowly(cluster, 1500ms);
  cluster.pass(1400ms);
  cluster.nodes[2].lag = 900ms;
  cluster.pass(1600ms);
  cluster.nodes[2].lag = {};
  cluster.nodes[1].lag = 1h;
}

TEST_CASE("a slow member that drops out just before the end of its sync is not fenced") {
  TestCluster cluster(2);
  stall_before_image(cluster);
  cluster.pass(2s);
  REQUIRE(cluster.holders("S1").empty());
  end_lags(cluster);
  cluster.pass(1s);
  CHECK(cluster.holders("S1") == "n1");
  cluster.pass(20s);
  CHECK(cluster.fence_calls.empty());
  CHECK(cluster.count("start S1") == 1);
}

TEST_CASE("a slow member that shuts down while it is excluded is not fenced") {
  TestCluster cluster(2);
  stall_before_image(cluster);
  cluster.nodes[1].unread.emplace_front(cluster.now - 1h, ShutdownRequested{});
  cluster.pass(2s);
  end_lags(cluster);
  cluster.pass(20s);
  CHECK(cluster.nodes[1].exited);
  CHECK(cluster.fence_calls.empty());
  CHECK(cluster.holders("S1") == "n2");
}

TEST_CASE("a slow member does not run a monitor that was requested before it stopped the resource") {
  TestCluster cluster(3);
  stall_before_image(cluster);
  ApplyRequest add_monitor;
  add_monitor.change.operations.push_back({cib::Verb::modify, "resources", R"(<primitive id="S1"><operations>
      <op id="m" name="monitor" interval="10s" on-fail="fence"/></operations></primitive>)",
                                           true});
  cluster.ask(2, std::move(add_monitor));
  cluster.pass(2s);
  REQUIRE(cluster.holders("S1").empty());
  end_lags(cluster);
  cluster.pass(20s);
  CHECK(cluster.fence_calls.empty());
  CHECK(cluster.holders("S1") == "n1");
  CHECK(cluster.count("monitor S1 on n1") == 1);
}

TEST_CASE("a member that has the best state and stays slow does not keep the services down") {
  TestCluster cluster(2, {{"stonith-enabled", "false"}});
  cluster.starts_from_disk = true;
  cluster.input(2, ShutdownRequested{});
  cluster.pass(3s);
  cluster.power_off(2);
  cluster.connect({{1}});
  cluster.pass(2s);
  cluster.nodes[1].lag = GENERATE(as<Duration>(), 1200ms, 2500ms, 3500ms);
  cluster.boot(2);
  cluster.connect({{1, 2}});
  cluster.pass(2min);
  CHECK_THAT(cluster.holders("S1"), Catch::Matchers::Matches("n[12]"));

  // If the member has left the group, its next attempt to join must last until the view arrives.
  end_lags(cluster);
  cluster.pass(2min);
  cluster.connect({{1, 2}});
  cluster.pass(1s);
  CHECK(cluster.nodes[1].core.digest() == cluster.nodes[2].core.digest());
}

TEST_CASE("two members that stay slow do not restart the round forever") {
  TestCluster cluster(3, {{"stonith-enabled", "false"}});
  cluster.nodes[2].lag = 900ms;
  rejoin_slowly(cluster, 1500ms);
  cluster.pass(1min);
  cluster.events.clear();
  cluster.pass(1min);
  CHECK(cluster.count("stop") == 0);
  CHECK_THAT(cluster.holders("S1"), Catch::Matchers::Matches("n[123]"));
}

TEST_CASE("a slow member exits if it learns of its fence before its own Resync") {
  TestCluster cluster(3);
  rejoin_slowly(cluster, 1500ms);
  cluster.pass(2600ms);
  cluster.nodes[1].lag = 1h;
  cluster.pass(1s);
  FenceRequest fence;
  fence.order.node = "n1";
  fence.order.action = "off";
  cluster.ask(2, fence);
  cluster.pass(1500ms);
  REQUIRE(cluster.fence_calls.size() == 1);
  cluster.answer_fence(true);
  end_lags(cluster);
  cluster.pass(1s);
  CHECK(cluster.nodes[1].exited);
}

TEST_CASE("a slow member starts nothing from its unread messages after it has left the group") {
  const auto seed = GENERATE(range(1U, 41U));
  CAPTURE(seed);
  std::mt19937 random(seed);
  TestCluster cluster(2 + (seed % 2), {{"stonith-enabled", "false"}});
  int starts_outside_group = 0;
  cluster.adjust_result = [&](std::uint32_t id, const executor::OperationResult& result) {
    if (result.operation.task == "start" && !cluster.nodes[id].in_group) ++starts_outside_group;
  };
  rejoin_slowly(cluster, 1500ms);
  for (const auto end = cluster.now + 20s; cluster.now < end; cluster.pass(100ms))
    if (random() % 10 == 0) cluster.nodes[1].lag = std::chrono::milliseconds(1100 + (random() % 3000));
  CHECK(starts_outside_group == 0);

  end_lags(cluster);
  cluster.pass(1min);
  TestCluster::Partition all;
  for (const auto& [id, node] : cluster.nodes) all.push_back(id);
  cluster.connect({all});
  cluster.pass(5s);
  CHECK(cluster.holders("S1") == "n1");
}

TEST_CASE("after any delays in a sync, no fence begins once the members respond again") {
  const auto seed = GENERATE(range(1U, 101U));
  CAPTURE(seed);
  std::mt19937 random(seed);
  const auto below = [&](std::uint32_t limit) { return std::chrono::milliseconds(random() % limit); };
  TestCluster cluster(2 + (seed % 2));
  rejoin_slowly(cluster, 1100ms + below(1500));
  cluster.pass(1500ms);
  for (const auto end = cluster.now + 2500ms + below(6000); cluster.now < end; cluster.pass(100ms))
    for (auto& [id, node] : cluster.nodes)
      if (random() % 10 == 0) node.lag = below(id == 1 ? 4000 : 900);
  end_lags(cluster);
  // A member that has been silent for the whole grace period is rightly fenced.
  const auto earlier_calls = cluster.fence_calls.size();
  cluster.pass(15s);
  CHECK(cluster.fence_calls.size() == earlier_calls);
  if (earlier_calls == 0)
    for (const auto& [id, node] : cluster.nodes)
      CHECK(cluster.holders(fmt::format("S{}", id)) == fmt::format("n{}", id));
}

}  // namespace
}  // namespace relevo::controller::testing
