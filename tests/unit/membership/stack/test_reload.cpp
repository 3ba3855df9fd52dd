// Changes of the configuration on whole stacks: answers that come late, nodes that were away.
#include <catch2/catch.hpp>

#include <algorithm>

#include "tests/sim/stack/world.hpp"

using namespace relevo;
using sim::World;
using sim::WorldOptions;

namespace {

WorldOptions nodes(std::uint32_t count) {
  WorldOptions o;
  o.nodes = count;
  return o;
}

std::set<std::uint32_t> start_all(World& world) {
  std::set<std::uint32_t> all;
  for (std::uint32_t n = 1; n <= world.nodes(); ++n) {
    world.start(n);
    all.insert(n);
  }
  REQUIRE(world.run_until([&] { return world.is_one_ring(all); }, 10s));
  return all;
}

bool runs_by(const World& world, std::uint32_t node, std::uint64_t version) { return world.status(node).configuration.in_force.version == version; }

/// Node 1 asks for `setup` with the next version, and `members` run by it.
void change(World& world, sim::Setup& setup, const std::set<std::uint32_t>& members) {
  ++setup.version;
  REQUIRE(world.propose(1, sim::config_text(setup)));
  REQUIRE(world.run_until([&] { return std::ranges::all_of(members, [&](auto n) { return runs_by(world, n, setup.version); }); }, 5s));
  world.run(20ms);  // it stands in their files
}

std::string next_text(World& world, const std::string& totem) {
  auto setup = world.setup();
  setup.version = 2;
  setup.totem = totem;
  return sim::config_text(setup);
}

}  // namespace

TEST_CASE("stack: an answer about a change that is over displaces nothing that was promised since", "[stack]") {
  World world(nodes(3));
  start_all(world);
  REQUIRE(world.propose(1, next_text(world, " token: 4000\n")));
  const auto late = std::make_shared<const stack::Settings>();
  REQUIRE(world.run_until([&] { return world.status(2).configuration.under_way.has_value(); }, 2s));
  for (int i = 0; i < 2000 && world.status(2).configuration.under_way; ++i) {
    // Whoever answers has opened sockets for it, and has to hear that nobody wants them.
    const auto told = world.ask(2, stack::ProposalChecked{{NodeId{3}, 77}, {}, late}).reload;
    REQUIRE(told.size() == 1);
    CHECK(std::get<reload::Aborted>(told[0]).id == reload::Id{NodeId{3}, 77});
    world.run(1ms);
  }
  world.run(500ms);
  for (std::uint32_t n = 1; n <= 3; ++n) {
    CHECK(world.status(n).configuration.in_force.version == 2);
    CHECK(world.status(n).state == "operational");
  }
}

TEST_CASE("stack: a node whose neighbour was removed while both were away comes back without it", "[stack]") {
  World world(nodes(5));
  start_all(world);
  world.partition({{1, 2, 3}, {4, 5}});
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3}) && world.is_one_ring({4, 5}); }, 10s));
  auto setup = world.setup();
  setup.version = 2;
  setup.nodes.erase(5);
  REQUIRE(world.propose(1, sim::config_text(setup)));
  REQUIRE(world.run_until([&] { return world.status(3).configuration.in_force.version == 2; }, 5s));
  world.heal();
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3, 4}); }, 20s));
  REQUIRE(world.run_until([&] { return world.status(4).configuration.in_force.version == 2; }, 5s));
  CHECK(world.status(4).quorum.quorate);
  const auto rings = world.status(4).counters.at("ring.installs");
  world.run(10s);
  CHECK(world.status(4).counters.at("ring.installs") == rings);  // and nobody asks it away again
  CHECK_FALSE(world.status(5).quorum.quorate);
}

/// Told from outside of its ring, a node would else be the only one there with the new configuration, after it has said the old one.
TEST_CASE("stack: a configuration that is taken over while a ring is being completed waits for that", "[stack]") {
  World world(nodes(7));
  start_all(world);
  auto setup = world.setup();
  const auto all = setup.nodes;
  setup.nodes.erase(7);
  change(world, setup, {1, 2, 3, 4, 5, 6});
  world.crash(7);
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3, 4, 5, 6}); }, 10s));
  world.partition({{1, 2, 3, 4, 7}, {5, 6}});
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3, 4}) && world.is_one_ring({5, 6}); }, 10s));
  setup.nodes = all;
  change(world, setup, {1, 2, 3, 4});
  world.copy_file(4, 7);
  world.start(7);
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3, 4, 7}); }, 10s));
  world.keep_looking(5);
  world.keep_looking(6);
  world.heal();
  REQUIRE(world.run_until([&] { return world.is_looking(5) && world.is_looking(6); }, 20s));
  world.partition({{5}, {1, 2, 3, 4, 6, 7}});
  REQUIRE(world.run_until([&] { return world.is_one_ring({5}) && world.is_one_ring({6}); }, 10s));
  world.heal();
  REQUIRE(world.run_until([&] { return !world.status(5).synced && world.status(5).members.size() == 2; }, 10s));
  world.answer_now(5);
  REQUIRE(world.run_until([&] { return world.is_one_ring({5, 6}); }, 10s));
  world.answer_now(6);
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3, 4, 5, 6, 7}); }, 20s));
}

TEST_CASE("stack: a name that does not resolve for a while puts nobody out", "[stack]") {
  World world(nodes(3));
  start_all(world);
  world.partition({{1, 2}, {3}});
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2}) && world.is_one_ring({3}); }, 10s));
  auto setup = world.setup();
  change(world, setup, {1, 2});
  world.refuse_changes(3, true);
  world.heal();
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3}) && !world.status(3).configuration.obstacle.empty(); }, 10s));
  SECTION("it resolves again") {
    world.refuse_changes(3, false);
    REQUIRE(world.run_until([&] { return runs_by(world, 3, 2); }, 10s));
  }
  SECTION("the operator mends it with the next change") {
    world.refuse_changes(3, false);
    change(world, setup, {1, 2, 3});
  }
  CHECK(world.status(3).configuration.obstacle.empty());
  world.run(20s);
  CHECK(world.is_one_ring({1, 2, 3}));
}

/// A ring that stays the same has no sync, and without one what came from outside would keep quorum away.
TEST_CASE("stack: who was told of a change from outside of its ring can still be the last survivor", "[stack]") {
  auto options = nodes(4);
  options.arbiter = true;
  options.quorum = " device {\n  model: net\n  net {\n   host: arbiter\n   algorithm: lms\n  }\n }\n";
  World world(options);
  start_all(world);
  world.cut(3, 4);
  world.cut(4, 3);
  REQUIRE(world.run_until([&] { return world.is_one_ring({1, 2, 3}) && world.is_one_ring({4}); }, 30s));
  REQUIRE(world.run_until([&] { return world.status(1).quorum.quorate; }, 20s));
  auto setup = world.setup();
  change(world, setup, {1, 2, 3});
  REQUIRE(world.run_until([&] { return runs_by(world, 4, 2); }, 20s));
  world.run(5s);
  for (const std::uint32_t n : {1U, 2U, 3U}) world.crash(n);
  REQUIRE(world.run_until([&] { return world.status(4).quorum.quorate; }, 60s));
}
