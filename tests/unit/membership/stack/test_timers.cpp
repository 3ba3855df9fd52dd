// Tests failure detection while a program uses libcpg.
#include <catch2/catch.hpp>

#include "tests/sim/stack/world.hpp"

using namespace relevo;

namespace {

/// A running cluster that records when each node reports a ring, and when the sync of that ring completes.
struct Cluster : sim::Observer {
  explicit Cluster(std::uint32_t nodes, const std::string& totem = {}, std::uint64_t seed = 1)
      : world({.nodes = nodes,
               .seed = seed,
               .network = {},
               .totem = totem,
               .quorum = {},
               .quorum_of = {},
               .votes = {},
               .key_of = {}}) {
    std::set<std::uint32_t> all;
    for (std::uint32_t node = 1; node <= nodes; ++node) world.start(*all.insert(node).first);
    REQUIRE(world.run_until([&] { return world.is_one_ring(all); }, 10s));
    world.run(2s + seed * 37ms);
    world.observe(this);
  }

  void on_event(std::uint32_t node, std::uint32_t /*boot*/, const stack::ClientEvent& event, Instant now) override {
    if (!event.all) return;
    if (std::holds_alternative<Configuration>(event.body)) changed.try_emplace(node, now);
    const auto* quorum = std::get_if<QuorumView>(&event.body);
    if (quorum != nullptr && quorum->members.size() < world.nodes()) synced.try_emplace(node, now);
  }
  void after_step(std::uint32_t /*node*/) override {}

  stack::ClientId use_libcpg(std::uint32_t node) {
    const auto client = world.connect(node);
    world.input(node, stack::ClientJoin{client, groups::libcpg_group});
    return client;
  }

  /// Cuts the last node off, and returns how long node 1 takes to report that.
  Duration time_to_detect() {
    const auto start = world.now();
    world.partition({{1, 2}, {3}});
    REQUIRE(world.run_until([&] { return changed.contains(1) && changed.contains(3); }, 60s));
    return changed.at(1) - start;
  }

  sim::World world;
  std::map<std::uint32_t, Instant> changed, synced;
};

}  // namespace

TEST_CASE("with libcpg, an outage shorter than the grace period changes no membership") {
  const auto nodes = GENERATE(2U, 3U, 5U);
  const auto seed = GENERATE(range(1U, 7U));
  const auto victim = GENERATE(1U, 2U);
  Cluster cluster(nodes, {}, seed);
  cluster.use_libcpg(2);
  auto& world = cluster.world;
  world.run(1s);
  world.pause(victim, true);
  world.run(2900ms);
  world.pause(victim, false);
  world.run(5s);
  world.freeze(victim, 2900ms);
  world.run(8s);
  world.partition({});
  for (int i = 0; i < 29; ++i) {
    world.input(1, stack::SendFailed{LinkId(0), world.address(2, 0)});
    world.input(2, stack::Unreachable{LinkId(0), world.address(1, 0)});
    world.run(100ms);
  }
  world.heal();
  world.run(10s);
  CHECK(cluster.changed.empty());
}

TEST_CASE("with libcpg, a lost node is removed just after the grace period or the token timeout") {
  const auto [totem, grace] = GENERATE(table<std::string, Duration>({{"", 3s}, {"token: 10000\n", 10650ms}}));
  Cluster cluster(3, totem);
  cluster.use_libcpg(1);
  cluster.world.run(1s);
  const auto time = cluster.time_to_detect();
  CHECK(time >= grace);
  CHECK(time < grace + 1s);
}

TEST_CASE("failure detection is fast again after the last user of libcpg has gone") {
  Cluster cluster(3);
  const auto client = cluster.use_libcpg(3);
  cluster.world.run(1s);
  cluster.world.input(3, stack::ClientGone{client});
  cluster.world.run(10s);
  CHECK(cluster.time_to_detect() < 500ms);
}

// Without fencing, only the guard time separates the takeover from the stop on the isolated node.
TEST_CASE("a split during the switch of the timers does not let the majority act long before the minority knows") {
  const auto user = GENERATE(1U, 2U, 3U);
  const auto is_leaving = GENERATE(false, true);
  for (Duration delay{}; delay < 3ms; delay += 50us) {
    Cluster cluster(3);
    const auto client = cluster.use_libcpg(user);
    if (is_leaving) {
      cluster.world.run(1s);
      cluster.world.input(user, stack::ClientGone{client});
    }
    cluster.world.run(delay);
    cluster.time_to_detect();
    REQUIRE(cluster.world.run_until([&] { return cluster.synced.contains(1); }, 10s));
    CAPTURE(user, is_leaving, delay.count());
    REQUIRE(to_ms(cluster.changed.at(3) - cluster.synced.at(1)) < 400);
  }
}

TEST_CASE("after a pause that only one node has seen, both sides still notice a split at nearly the same time") {
  const auto [totem, pause] = GENERATE(table<std::string, Duration>({{"", 2500ms}, {"token: 10000\n", 8s}}));
  Cluster cluster(3, totem);
  if (totem.empty()) cluster.use_libcpg(1);
  auto& world = cluster.world;
  world.run(1s);
  for (const auto node : {1U, 2U}) world.pause(node, true);
  world.run(pause);
  for (const auto node : {1U, 2U}) world.pause(node, false);
  world.run(400ms);
  REQUIRE(cluster.changed.empty());
  cluster.time_to_detect();
  CHECK(to_ms(cluster.changed.at(3) - cluster.changed.at(1)) < 300);
}

// The guard time of 300 ms begins with the sync, and the isolated node needs some of it to stop an address.
TEST_CASE("after repeated pauses of the majority, the isolated node notices a split within 200 ms of their sync") {
  const auto [totem, pause] =
      GENERATE(table<std::string, Duration>({{"profile: wan\n", 2s},
                                             {"token: 10000\n", 5s},
                                             {"link_timeout: 1000\n", 700ms},
                                             {"link_timeout: 8000\nheartbeat_interval: 2000\ntoken: 30000\n", 4s}}));
  const bool has_extra_heartbeat = GENERATE(false, true);
  Cluster cluster(3, totem);
  auto& world = cluster.world;
  const auto heartbeat = world.config(1).totem.heartbeat;
  for (int i = 0; i < 6; ++i) {
    for (const auto node : {1U, 2U}) world.pause(node, true);
    world.run(pause);
    for (const auto node : {1U, 2U}) world.pause(node, false);
    world.run(heartbeat * 2);
  }
  if (has_extra_heartbeat) {
    for (const auto node : {1U, 2U}) world.cut(3, node);
    world.run(heartbeat);
  }
  REQUIRE(cluster.changed.empty());
  cluster.time_to_detect();
  REQUIRE(world.run_until([&] { return cluster.synced.contains(1); }, 10s));
  CAPTURE(totem, has_extra_heartbeat);
  CHECK(to_ms(cluster.changed.at(3) - cluster.synced.at(1)) <= 210);
}
