// Random faults against the watchdog cores. RELEVO_EXHAUSTIVE=1 runs 100 times as many seeds.
#include <algorithm>
#include <catch2/catch.hpp>
#include <cstdlib>

#include "tests/sim/watchdog/world.hpp"

namespace relevo::watchdog::sim {
namespace {

std::uint64_t seeds(std::uint64_t usual) { return std::getenv("RELEVO_EXHAUSTIVE") != nullptr ? 100 * usual : usual; }

Duration up_to(Rng& rng, Duration limit) { return Duration(rng.between(1, limit.count())); }
std::uint32_t any_node(Rng& rng, const Layout& layout) {
  return static_cast<std::uint32_t>(rng.between(1, layout.nodes));
}

Layout any_layout(Rng& rng) {
  const std::vector<Layout> layouts{{},
                                    {},
                                    {.nodes = 5},
                                    {.nodes = 2, .arbiter = true},
                                    {.nodes = 4, .arbiter = true},
                                    {.nodes = 4, .tie_breaker = true},
                                    {.nodes = 2, .disks = 1},
                                    {.nodes = 2, .disks = 2},
                                    {.nodes = 3, .disks = 3}};
  auto layout = layouts[rng.below(layouts.size())];
  layout.clocks_differ = true;
  layout.driver_minimum = std::chrono::seconds(rng.between(1, 3));
  return layout;
}

/// Half of the faults hit the node that is being fenced.
void inject_fault(World& world, Rng& rng, const Layout& layout, std::uint32_t target) {
  const auto node = rng.chance(1, 2) ? target : any_node(rng, layout);
  auto& host = world.host(node);
  const auto timeout = std::max(layout.timeout, layout.driver_minimum);
  switch (rng.below(15)) {
    case 0:
      return world.isolate(node);
    case 1:
      return world.cut(node, static_cast<std::uint32_t>(rng.between(0, layout.nodes)));
    case 2:
      world.heal();
      return world.cut(any_node(rng, layout), node);
    case 3:
      return world.stall(node, up_to(rng, timeout));
    case 4:
      host.stall_before_feed = up_to(rng, timeout);
      return;
    case 5:
      host.stall_before_feed = up_to(rng, timeout);
      host.stall_after_feed = up_to(rng, 2 * timeout);
      return;
    case 6:
    case 7:
      return world.restart_daemon(node, up_to(rng, 500ms));
    case 8:
      host.settings.paused = !host.settings.paused;
      return world.reload(node);
    case 9:
      host.settings.sbd.watchdog_timeout = std::chrono::seconds(rng.between(1, 6));
      return world.reload(node);
    case 10:
      return world.hold(node, host.active ? Holdings::nothing : Holdings::wanted);
    case 11:
      (rng.chance(1, 2) ? host.failed_disks : host.hung_disks).insert(rng.below(3));
      return;
    case 12:
      world.longest_delay = 1ms + up_to(rng, 600ms);
      return;
    case 13:
      host.driver_delay = up_to(rng, timeout);
      return;
    default:
      world.power_off(node);
      return world.power_on(node);
  }
}

void repair(World& world, const Layout& layout) {
  world.heal();
  world.longest_delay = 1ms;
  world.pause_all(false);
  for (std::uint32_t node = 1; node <= layout.nodes; ++node) {
    world.host(node).driver_delay = {};
    world.host(node).failed_disks.clear();
    world.host(node).hung_disks.clear();
    world.power_on(node);
    world.hold(node, Holdings::wanted);
  }
  world.run(2s);
}

struct Totals {
  int overlaps = 0;
  std::ptrdiff_t fences = 0;
};

/// Any node may ask for a fence at any time, so the result does not depend on the resource manager.
Totals run_faults(std::uint64_t seed, Bug bug) {
  Rng rng(seed);
  auto layout = any_layout(rng);
  layout.bug = bug;
  if (rng.chance(1, 2)) layout.timers = fast_timers;
  if (rng.chance(1, 2)) layout.timeout = 1s;
  World world(layout, seed);
  for (int round = 0; round < 3; ++round) {
    const auto target = any_node(rng, layout);
    const auto isolation = rng.below(8);
    for (std::uint64_t turn = 0; turn < 12; ++turn) {
      if (turn == isolation) world.isolate(target);
      if (turn >= isolation)
        world.fence(any_node(rng, layout), target, rng.chance(1, 8) ? FenceAction::reset : FenceAction::wait);
      if (rng.chance(2, 3)) inject_fault(world, rng, layout, target);
      world.run(up_to(rng, 2s));
    }
    world.run(5s);
    repair(world, layout);
  }
  return {world.overlaps,
          std::ranges::count_if(world.outcomes, [](const Outcome& outcome) { return outcome.status.has_value(); })};
}

void inject_short_disturbance(World& world, Rng& rng, const Layout& layout) {
  const auto node = any_node(rng, layout);
  switch (rng.below(7)) {
    case 0:
      return world.stall(node, 2s);
    case 1:
      world.host(node).stall_before_feed = 2s;
      return;
    case 2:
      return world.isolate(node);
    case 3:
      for (std::uint32_t each = 1; each <= layout.nodes; ++each) world.isolate(each);
      return;
    case 4:
      return world.restart_daemon(node, 600ms);
    case 5:
      world.host(node).hung_disks = {0, 1, 2};
      return;
    default:
      return world.pause_all(true);
  }
}

}  // namespace

TEST_CASE("no fence succeeds before its target has reset or holds nothing") {
  std::ptrdiff_t fences = 0;
  for (std::uint64_t seed = 1; seed <= seeds(200); ++seed) {
    CAPTURE(seed);
    const auto totals = run_faults(seed, Bug::none);
    REQUIRE(totals.overlaps == 0);
    fences += totals.fences;
  }
  CHECK(fences > 200);
}

TEST_CASE("with the default settings, disturbances of 2 s reset no node") {
  for (std::uint64_t seed = 1; seed <= seeds(40); ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    const auto layout = any_layout(rng);
    World world(layout, seed);
    for (int round = 0; round < 10; ++round) {
      inject_short_disturbance(world, rng, layout);
      world.run(2s);
      repair(world, layout);
      world.run(up_to(rng, 1s));
    }
    REQUIRE(world.resets() == 0);
    for (std::uint32_t node = 1; node <= layout.nodes; ++node)
      REQUIRE((world.host(node).active && world.state(node).mode == Mode::armed));
  }
}

TEST_CASE("the random faults reveal each planted bug") {
  const auto bug = GENERATE(Bug::restart_feeds, Bug::repeated_feed, Bug::cached_disk_read, Bug::arbiter_answers_loser,
                            Bug::slow_watchdog);
  CAPTURE(bug);
  constexpr std::uint64_t last_seed = 2000;
  std::uint64_t seed = 1;
  while (seed <= last_seed && run_faults(seed, bug).overlaps == 0) ++seed;
  CHECK(seed <= last_seed);
}

}  // namespace relevo::watchdog::sim
