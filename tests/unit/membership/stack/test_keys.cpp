// The stack's share in the end of a former key: its clock, its node list and its file move it. The rules:
// tests/unit/membership/keys.
#include <catch2/catch.hpp>

#include "tests/sim/stack/world.hpp"

using namespace relevo;
using sim::World;
using sim::WorldOptions;

namespace {

constexpr std::int64_t some_day = 1'800'000'000;

/// A cluster of four whose node 4 is in no node list yet, with a new key since a moment.
struct Rotated {
  Rotated() : world(options()) {
    for (std::uint32_t n : {1U, 2U, 3U}) world.start(n);
    REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3}); }, 10s));
    change_nodes({1, 2, 3});
    world.input(2, stack::RotateKey{1, false, some_day});
    REQUIRE(world.run_until([&] { return states(1) == "accept active" && states(3) == "accept active"; }, 5s));
  }

  static WorldOptions options() {
    WorldOptions o;
    o.nodes = 4;
    return o;
  }

  void change_nodes(std::set<std::uint32_t> nodes) {
    auto setup = world.setup();
    setup.version = ++version;
    setup.nodes = std::move(nodes);
    REQUIRE(world.propose(1, sim::config_text(setup)));
    const auto has_it = [&](std::uint32_t node) { return world.status(node).configuration.in_force.version == version; };
    REQUIRE(world.run_until([&] { return has_it(1) && has_it(2) && has_it(3); }, 5s));
  }

  [[nodiscard]] std::string states(std::uint32_t node) const {
    std::string out;
    for (const auto& [key, holders] : world.status(node).keys.keys) out += (out.empty() ? "" : " ") + std::string(seal::name(key.state));
    return out;
  }

  World world;
  std::uint64_t version = 1;
};

}  // namespace

TEST_CASE("stack: a minute after a rotation the former key is retired on all nodes, and nobody is cut off", "[stack]") {
  Rotated s;
  const auto ring = s.world.status(1).ring;
  s.world.run(58s);
  for (std::uint32_t n : {1U, 2U, 3U}) CHECK(s.states(n) == "accept active");
  s.world.run(4s);
  for (std::uint32_t n : {1U, 2U, 3U}) CHECK(s.states(n) == "retire active");
  CHECK(s.world.status(1).ring == ring);
}

TEST_CASE("stack: a node that the node list gains in that minute keeps the former key alive until it has the new one", "[stack]") {
  Rotated s;
  s.world.run(30s);
  s.change_nodes({1, 2, 3, 4});
  s.world.run(60s);
  for (std::uint32_t n : {1U, 2U, 3U}) CHECK(s.states(n) == "accept active");
  s.world.start(4);
  REQUIRE(s.world.run_until([&] { return s.world.is_one_ring({1, 2, 3, 4}) && s.states(4) == "accept active"; }, 10s));
  s.world.run(65s);
  for (std::uint32_t n : {1U, 2U, 3U, 4U}) CHECK(s.states(n) == "retire active");
}
