// The faults and episodes of `--takeovers`: a node in standby, a management board that dies with its host, and a power
// device that switches slowly or cannot switch a host on. Clusters without that option draw none of them.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// Covers the grace period, the fence delay, a watchdog level and the starts. It is shorter than a call to a dead board
/// and than the slowest power-on, so the takeover must wait for neither.
constexpr Duration takeover_limit = 60s;
/// Covers a call that began during the faults, the pause before its repetition, and that repetition.
constexpr Duration power_on_limit = 5min;

}  // namespace

std::vector<World::Fault> World::takeover_faults_of(Host& host) {
  if (!scenario_.takeovers) return {};
  auto& device = host.power_device;
  return {
      {"power loss with the management board", 10,
       [this, &host] {
         cut_power(host);
         host.board_dead = true;
         host.power_device.silence = choose("silence", between(100s, 130s));
       }},
      {"slow power-off", 8, [this, &device] { device.off_time = choose("off-time", between(2s, 40s)); }},
      {"slow power-on", 8, [this, &device] { device.on_time = choose("on-time", between(5s, 100s)); }},
      {"failing power-on", 8,
       [this, &device] {
         device.refuses_on = true;
         in_episode(choose("down", between(10s, 5min)), [&device] { device.refuses_on = false; });
       }},
  };
}

std::vector<World::Action> World::takeover_actions(Host& host, const Step& step) {
  return {
      {"require a takeover", [this, &host] { require_takeover(host); }},
      {"require survival", [this, &host, time = step.time] { require_survival(host, time); }},
  };
}

void World::takeover_episode() {
  // Timers that the previous episode started must have ended.
  run_step({.action = "wait", .time = 15s});
  run_step({"settle"});
  run_step({"make devices fast"});
  if (!scenario_.has_power_device() || rng_.chance(2, 5))
    standby_episode();
  else
    power_device_episode();
  end_with_recovery();
}

/// The scenario's delay prefers one node, and the standby is drawn independently of it.
void World::standby_episode() {
  auto& idle = random_host();
  auto& serving = peer_of(idle);
  run_step({"standby", idle.id.value});
  run_step({.action = "wait", .time = 30s});
  run_step({"wait for the fence"});
  const auto time = between(30s, 150s);
  const auto choice = rng_.below(4);
  if (choice == 0) {
    run_step({"long power loss", serving.id.value});
    run_step({.action = "wait", .time = time});
  } else if (choice == 1) {
    run_step({"long power loss", idle.id.value});
    run_step({"require survival", serving.id.value, time});
  } else {
    run_step({"long isolation", idle.id.value});
    // With a quorum device, the vote decides the split, and the simulated device does not know of a standby.
    run_step({scenario_.arbiter && nodes_.size() == 2 ? "wait" : "require survival", serving.id.value, time});
  }
}

void World::power_device_episode() {
  const auto node = random_host().id.value;
  const bool has_later_level = scenario_.fencing == Fencing::watchdog_levels;
  if (rng_.chance(1, has_later_level ? 2 : 6)) {
    run_step({"power loss with the management board", node});
    if (has_later_level) run_step({"require a takeover", node});
  } else {
    constexpr std::array defects{"slow power-off", "slow power-on", "failing power-on"};
    for (auto left = rng_.between(1, 2); left > 0; --left) run_step({defects.at(rng_.below(defects.size())), node});
    if (rng_.chance(2, 3)) {
      run_step({"host hang", node});
      run_step({"require a takeover", node});
    } else {
      // The node can return while the device is working, and the cluster then kills the call.
      run_step({rng_.chance(1, 2) ? "kernel crash" : "network partition", node});
    }
  }
  run_step({.action = "wait", .time = outage_time()});
}

void World::require_takeover(const Host& lost) {
  // A promote waits for a running monitor, and one that began before this episode can take 100 s.
  const auto runs_earlier_monitor = [&lost, began = now_](const Host* host) {
    return host != &lost && std::ranges::any_of(host->agents, [began](const auto& entry) {
             return entry.second.recurring && entry.second.resource == database && entry.second.started < began;
           });
  };
  auto end = now_ + takeover_limit + lost.power_device.off_time;
  for (auto obstacle = recovery_obstacle(); !obstacle.empty() && !failed(); obstacle = recovery_obstacle()) {
    if (std::ranges::any_of(nodes_, runs_earlier_monitor)) end = std::max(end, now_ + 10s);
    if (now_ > end) {
      violation(Check::no_recovery, fmt::format("the takeover from {} is late: {}", lost.name, obstacle));
      if (const auto* host = quorate_host()) log("the CIB:\n{}", host->process->controller.snapshot().cib);
      return;
    }
    advance(1s);
  }
  count("required takeovers");
}

void World::require_survival(const Host& host, Duration time) {
  const auto boot = host.boot;
  advance(time);
  count("required survivals");
  if (host.boot != boot)
    violation(Check::healthy_node_fenced, host.name + " went down, although its peer was in standby");
}

void World::require_power_on() {
  // A fault since the call can lose the rest of the reboot, and a node without quorum calls no device.
  const auto is_left_off = [this](const Host* host) {
    return !host->has_power() && host->switched_off_at_fault == faults_ && quorate_host() != nullptr;
  };
  const auto end = now_ + power_on_limit;
  while (scenario_.fence_action == "reboot" && !failed()) {
    const auto found = std::ranges::find_if(nodes_, is_left_off);
    if (found == nodes_.end()) return;
    if (now_ > end)
      return violation(Check::left_off, "a fence device has switched " + (*found)->name + " off, and not on again");
    advance(5s);
  }
}

}  // namespace relevo::sim
