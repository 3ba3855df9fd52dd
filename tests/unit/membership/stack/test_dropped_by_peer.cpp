// Tests that a node learns when a running peer has lost it. The resource manager then starts nothing for a moment.
#include <catch2/catch.hpp>

#include "tests/sim/stack/world.hpp"

using namespace relevo;

namespace {

/// A running cluster that records whether node 1 was warned before it was left alone.
struct WarnedCluster : sim::Observer {
  WarnedCluster(std::uint32_t nodes, std::uint8_t links, std::uint64_t seed)
      : world({.nodes = nodes,
               .seed = seed,
               .links = links,
               .network = {},
               .totem = {},
               .quorum = {},
               .quorum_of = {},
               .votes = {},
               .key_of = {}}) {
    for (std::uint32_t node = 1; node <= nodes; ++node) world.start(*all.insert(node).first);
    REQUIRE(world.run_until([&] { return world.is_one_ring(all); }, 10s));
    world.run(2s + seed * 37ms);
    world.observe(this);
  }

  void on_dropped_by_peer(std::uint32_t node) override {
    if (node == 1) warned_at = world.now();
  }
  void on_event(std::uint32_t node, std::uint32_t /*boot*/, const stack::ClientEvent& event, Instant now) override {
    const auto* ring = std::get_if<Configuration>(&event.body);
    if (node != 1 || ring == nullptr || ring->kind != Configuration::Kind::regular || ring->members.size() != 1) return;
    ++times_alone;
    if (!warned_at || now - *warned_at >= 1s) ++times_alone_without_warning;
  }
  void after_step(std::uint32_t /*node*/) override {}

  sim::World world;
  std::set<std::uint32_t> all;
  std::optional<Instant> warned_at;
  int times_alone = 0, times_alone_without_warning = 0;
};

}  // namespace

TEST_CASE("a node that is left alone after a pause has first learned that a peer dropped it") {
  const auto nodes = GENERATE(2U, 3U);
  const auto links = GENERATE(as<std::uint8_t>{}, 1, 2);
  const bool stops_clock = GENERATE(false, true);
  int times_alone = 0;
  std::uint64_t seed = 0;
  for (Duration pause = 100ms; pause < 2s; pause += 70ms) {
    WarnedCluster cluster(nodes, links, ++seed);
    if (stops_clock)
      cluster.world.freeze(1, pause);
    else
      cluster.world.pause(1, true);
    cluster.world.run(pause);
    if (!stops_clock) cluster.world.pause(1, false);
    cluster.world.run(3s);
    CAPTURE(nodes, links, stops_clock, to_ms(pause));
    CHECK(cluster.world.is_one_ring(cluster.all));
    CHECK(cluster.times_alone_without_warning == 0);
    times_alone += cluster.times_alone;
  }
  CHECK(times_alone > 0);
}

TEST_CASE("a peer that crashes, restarts, leaves or is cut off has not dropped the remaining node") {
  WarnedCluster cluster(2, 2, 1);
  auto& world = cluster.world;
  SECTION("crash") { world.crash(2); }
  SECTION("restart") {
    world.crash(2);
    world.start(2);
  }
  SECTION("clean stop") { world.leave(2); }
  SECTION("split") { world.partition({{1}, {2}}); }
  world.run(3s);
  CHECK(cluster.times_alone > 0);
  CHECK_FALSE(cluster.warned_at);
}
