// Scripted faults against the watchdog cores. The seed varies the moment of the fault between two feeds.
#include <catch2/catch.hpp>

#include "common/message/codes/watchdog.hpp"
#include "tests/sim/watchdog/world.hpp"

namespace relevo::watchdog::sim {
namespace {

/// Lets node 1 fence the target, and runs until the result.
Outcome fence_and_wait(World& world, std::uint32_t target, FenceAction action = FenceAction::wait,
                       Duration least_wait = {}) {
  world.outcomes.clear();
  world.fence(1, target, action, least_wait);
  for (int turn = 0; turn < 600 && world.outcomes.empty(); ++turn) world.run(100ms);
  REQUIRE(world.outcomes.size() == 1);
  CHECK(world.overlaps == 0);
  return world.outcomes.front();
}

}  // namespace

TEST_CASE("the wait counts from the last vouch, so it includes the grace period") {
  const auto layout = GENERATE(Layout{}, Layout{.nodes = 2, .arbiter = true},
                               Layout{.timers = fast_timers, .timeout = 1s}, Layout{.driver_minimum = 3s});
  World world(layout, GENERATE(range(1U, 6U)));
  const auto ends = world.now() + *world.state(2).fence_wait;
  world.power_off(2);
  world.run(layout.timers.grace);
  const auto outcome = fence_and_wait(world, 2);
  CHECK(outcome.status);
  CHECK(outcome.time > ends - 710ms);
  CHECK(outcome.time < ends + 20ms);
  CHECK(world.resets() == 0);
}

TEST_CASE("a feed that stalls until just before the expiry causes no overlap, even if the other clocks are fast") {
  auto layout = GENERATE(Layout{}, Layout{.timers = fast_timers, .timeout = 1s}, Layout{.driver_minimum = 3s});
  layout.clocks_differ = true;
  World world(layout, GENERATE(range(1U, 13U)));
  auto& target = world.host(3);
  target.stall_before_feed = layout.timeout == 1s ? 745ms : 2295ms;
  target.stall_after_feed = 1h;
  while (target.stall_before_feed > 0s) world.run(1ms);
  CHECK(fence_and_wait(world, 3).status);
  CHECK(target.resets == 1);
}

TEST_CASE("a watchdog that resets at its second expiry causes no overlap, even if a feed stalls until then") {
  World world({.driver_minimum = GENERATE(1s, 3s), .clocks_differ = true, .resets_late = true},
              GENERATE(range(1U, 7U)));
  auto& target = world.host(3);
  target.stall_before_feed = 5295ms;
  target.stall_after_feed = 1h;
  while (target.stall_before_feed > 0s) world.run(1ms);
  CHECK(fence_and_wait(world, 3).status);
  CHECK(target.resets == 1);
}

TEST_CASE("a driver that needs 0.8 s for each call resets no node, and its node keeps vouching") {
  World world({}, GENERATE(range(1U, 6U)));
  world.host(2).driver_delay = 800ms;
  world.run(10s);
  world.pause_all(true);
  world.run(3s);
  world.pause_all(false);
  world.run(5s);
  world.power_off(3);
  CHECK(fence_and_wait(world, 3).status);
  CHECK(world.state(2).mode == Mode::armed);
  CHECK(world.resets() == 0);
}

TEST_CASE("a resumed node with resources resets itself at once if its proof has expired during the suspend") {
  World world({});
  auto& host = world.host(3);
  const auto suspended = GENERATE(Duration(500ms), Duration(6s));
  const bool has_resources = GENERATE(false, true);
  if (!has_resources) world.hold(3, Holdings::nothing);
  world.run(1s);
  const auto output = host.core->step(Resumed{suspended}, world.local_time(3));
  CHECK(output.self_fence.has_value() == (has_resources && suspended == 6s));
}

TEST_CASE("an isolated node begins its crash dump early enough to extend the timeout of its watchdog") {
  World world({});
  auto& host = world.host(3);
  const bool dumps = GENERATE(false, true);
  if (dumps) host.settings.sbd.timeout_action = sbd::TimeoutAction::crashdump;
  std::ignore = host.core->step(host.settings, world.local_time(3));
  world.run(2s);
  world.isolate(3);
  while (!host.core->expects_reset()) world.run(1ms);
  while (world.now() < host.expiry.value() - 350ms) world.run(1ms);
  CHECK(host.core->step(Tick{}, world.local_time(3) + 100ms).self_fence.has_value() == dumps);
}

TEST_CASE("a node that leaves unmanaged resources running is neither reset nor counted as fenced") {
  World world({}, GENERATE(range(1U, 4U)));
  world.hold(3, Holdings::unmanaged);
  world.run(1s);
  world.isolate(3);
  world.run(20s);
  CHECK_FALSE(fence_and_wait(world, 3).status);
  CHECK(world.resets() == 0);
}

TEST_CASE("a node that cannot withdraw its promise for its unmanaged resources keeps it") {
  World world({}, GENERATE(range(1U, 4U)));
  world.isolate(3);
  world.hold(3, Holdings::unmanaged);
  CHECK(fence_and_wait(world, 3).status);
  CHECK(world.host(3).resets == 1);
}

TEST_CASE("an isolated node survives if it stops its resources soon after the grace period") {
  World world({.timeout = GENERATE(1s, 2s, 3s, 5s), .driver_minimum = GENERATE(1s, 3s)});
  // The first round trip after a feed is a known limit, which docs/internals/watchdog.md describes.
  for (const auto expiry = world.host(1).expiry; world.host(1).expiry == expiry;) world.run(1ms);
  world.run(GENERATE(20ms, 240ms, 490ms, 680ms));
  for (const auto node : {1U, 2U, 3U}) world.isolate(node);
  world.run(3800ms);
  for (const auto node : {1U, 2U}) world.hold(node, Holdings::nothing);
  world.hold(2, Holdings::wanted);
  world.run(8s);
  CHECK(world.resets() == 1);
  CHECK(world.host(3).resets == 1);
  CHECK_FALSE(world.host(2).active);
  world.heal();
  world.run(1s);
  CHECK(world.host(2).active);
}

TEST_CASE("a restart of the daemon does not shorten the outage that a node survives") {
  const auto layout = GENERATE(Layout{}, Layout{.nodes = 2, .arbiter = true});
  World world(layout, GENERATE(range(1U, 9U)));
  world.restart_daemon(2, 100ms);
  world.run(GENERATE(50ms, 300ms, 600ms));
  world.isolate(2);
  world.cut(2, 0);
  world.run(2500ms);
  world.heal();
  world.run(10s);
  CHECK(world.resets() == 0);
}

TEST_CASE("a voucher that restarts does not claim silence for the time before its start") {
  const auto bug = GENERATE(Bug::none, Bug::silence_from_boot);
  World world({.bug = bug});
  world.cut(3, 1);
  world.run(10s);
  world.isolate(3);
  world.restart_daemon(2, 10ms);
  world.fence(1, 3);
  world.run(7s);
  CHECK(world.outcomes.at(0).status);
  CHECK(world.overlaps == (bug == Bug::none ? 0 : 1));
}

TEST_CASE("a node that missed a withdrawal cannot fence, even after the other voucher has restarted") {
  const auto bug = GENERATE(Bug::none, Bug::withdrawal_not_stored);
  World world({.bug = bug});
  world.cut(3, 1);
  world.host(3).settings.paused = true;
  world.reload(3);
  world.run(1s);
  world.isolate(3);
  world.restart_daemon(2, 10ms);
  world.fence(1, 3);
  world.run(25s);
  CHECK(world.outcomes.at(0).status.has_value() == (bug != Bug::none));
  CHECK(world.overlaps == (bug == Bug::none ? 0 : 1));
}

TEST_CASE("a node with outdated quorum rules gets no proof") {
  World world({});
  for (const auto node : {1U, 2U}) world.host(node).membership.bases.settled.deciders.erase(NodeId(3));
  for (const auto node : {1U, 2U}) world.reload(node);
  world.run(6s);
  CHECK(world.host(3).resets == 1);
  CHECK(world.resets() == 1);
}

TEST_CASE("a pause prevents resets and fences, and its end does not reset a node that is still isolated") {
  World world({});
  world.pause_all(true);
  world.run(1s);
  CHECK(world.state(3).mode == Mode::paused);
  world.isolate(3);
  CHECK(fence_and_wait(world, 3).status.error().reason.is(msg::watchdog::is_paused));
  world.run(10s);
  world.pause_all(false);
  world.run(10s);
  CHECK(fence_and_wait(world, 3).status.error().reason.is(msg::watchdog::not_covered));
  CHECK(world.resets() == 0);
}

TEST_CASE("a node that has only the arbiter's vote stays armed until its peer has stored the withdrawal") {
  World world({.nodes = 2, .arbiter = true});
  world.power_off(2);
  world.pause_all(true);
  world.run(5s);
  CHECK(world.state(1).mode == Mode::armed);
  CHECK(world.state(1).problem.is(msg::watchdog::withdrawal_pending));
  world.power_on(2);
  world.run(2s);
  CHECK(world.state(1).mode == Mode::paused);
  CHECK(world.host(2).active);
}

TEST_CASE("disabling disarms all nodes, forgets the promises and stops all timers") {
  World world({.disks = 1});
  for (const auto node : {1U, 2U, 3U}) {
    world.host(node).settings.enabled = false;
    world.reload(node);
    world.run(2s);
    CHECK_FALSE(world.host(node).expiry);
    CHECK(world.host(node).stored.empty());
    CHECK_FALSE(world.host(node).core->next_deadline());
  }
}

TEST_CASE("the wait ends early if the target holds nothing or has rebooted") {
  World world({});
  const auto began = world.now();
  world.hold(3, Holdings::nothing);
  CHECK(fence_and_wait(world, 3).status);
  world.power_off(2);
  world.fence(1, 2, FenceAction::reset);
  world.run(500ms);
  world.power_on(2);
  world.run(5s);
  CHECK(world.outcomes.at(1).status);
  CHECK(world.outcomes.at(1).time < began + 1s);
  CHECK(world.resets() == 0);
}

TEST_CASE("a reset request also resets a member without resources, and the minimum wait applies") {
  World world({});
  const auto began = world.now();
  world.hold(3, Holdings::nothing);
  CHECK(fence_and_wait(world, 3, FenceAction::reset, 20s).time > began + 19s);
  CHECK(world.host(3).resets == 1);
}

TEST_CASE("after a power failure of all nodes, a quorum can fence the node that does not return") {
  World world({});
  for (const auto node : {1U, 2U, 3U}) world.power_off(node);
  for (const auto node : {1U, 2U}) world.power_on(node);
  CHECK(fence_and_wait(world, 3).status);
}

TEST_CASE("exactly one of two nodes with a disk survives a split") {
  World world({.nodes = 2, .disks = GENERATE(1U, 2U, 3U), .ignores_quorum = GENERATE(false, true)},
              GENERATE(range(1U, 5U)));
  world.isolate(1);
  world.run(3s);
  world.fence(2, 1);
  CHECK(fence_and_wait(world, 2).status);
  CHECK(world.host(1).resets == 0);
  CHECK(world.host(2).resets == 1);
  world.heal();
  world.power_on(2);
  world.run(2s);
  CHECK(world.host(2).active);
}

TEST_CASE("two nodes survive the loss of their disk, but not a split after it") {
  World world({.nodes = 2, .disks = 1});
  world.host(1).failed_disks = world.host(2).hung_disks = {0};
  world.run(10s);
  CHECK(world.resets() == 0);
  CHECK(world.state(2).problem.is(msg::watchdog::disk_hangs));
  world.isolate(1);
  world.run(6s);
  CHECK(world.resets() == 2);
}

TEST_CASE("fencing needs two of three disks") {
  World world({.disks = 3});
  world.power_off(3);
  world.host(1).hung_disks = {0};
  CHECK(fence_and_wait(world, 3).status);
  world.host(1).failed_disks = {1};
  CHECK(fence_and_wait(world, 3).status.error().reason.is(msg::watchdog::write_failed));
}

TEST_CASE("with SBD_PACEMAKER=no, a node with quorum resets when it loses its disks") {
  World world({.disks = 1});
  world.host(3).settings.sbd.survives_disk_loss = false;
  world.reload(3);
  world.host(3).failed_disks = {0};
  world.run(6s);
  CHECK(world.host(3).resets == 1);
}

TEST_CASE("SBD_STARTMODE=clean and SBD_DELAY_START keep a rebooted node from starting resources") {
  World world({.disks = 1});
  auto& file = world.host(3).settings.sbd;
  (GENERATE(true, false) ? file.requires_clean_slot : file.delays_start_by_msgwait) = true;
  world.disks[0][NodeId(3)] = {sbd::MessageType::reset, "admin"};
  world.run(4s);
  world.power_on(3);
  world.run(5s);
  CHECK_FALSE(world.host(3).active);
  world.disks[0].clear();
  world.run(2s);
  CHECK(world.host(3).active);
  CHECK(world.host(3).resets == 1);
}

}  // namespace relevo::watchdog::sim
