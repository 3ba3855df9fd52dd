// The episodes that last long enough, or are narrow enough, to say what the cluster must do: which fence is needless,
// and that no person has to decide. Each ends with the check of recovery.
#include <algorithm>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// Timers that the previous episode started must have ended, or a fence in this one could have another cause.
constexpr Duration quiet_start = 15s;
/// The cluster has this long to compare a device's answer with the signs of life. After a fence, it first allows the
/// device 5 s to cut the power.
constexpr Duration status_comparison_time = 3s, fence_comparison_time = 6s;

}  // namespace

std::vector<World::Action> World::recovery_actions(Host& host, const Step& step) {
  const auto time = step.time;
  return {
      {"recover", [this, stays_down = step.node != 0 ? &host : nullptr] { recover(stays_down); }},
      {"make devices fast", [this] { is_calm_ = true; }},
      {"forbid fences", [this] { planned_work_ = "a fault that needs no fence"; }},
      {"forbid stops", [this] { harmless_fault_ = "a short fault"; }},
      {"stop until further notice",
       [this, &host] {
         for (auto* node : nodes_) node->agent_time = 10ms;  // the watchdog leaves little time for a stop
         run_procedure({stop_stage(host)});
       }},
      {"start", [this, &host] { run_procedure({start_stage(host)}); }},
      {"wait for the fence", [this] { wait_for([this] { return fence_obstacle(); }); }},
      {"stop during an outage", [this, &host, time] { stop_during_outage(host, time); }},
      {"lose the race", [this, &host] { race_loser_ = {&host, host.evidence.fence_attempts}; }},
      {"wrong port", [this, &host] { misconfigure_devices(&host); }},
      {"loss of the cluster's traffic",
       [this, &host, time] {
         record_fault("loss of the cluster's traffic", &host);
         isolate(host, time);
         host.is_only_filtered = true;
       }},
      {"pause if the device is disproved",
       [this, &host, time] {
         // Without a sign of life, only the memory of the earlier answer keeps the cluster from believing the device.
         if (!is_device_disproved_ || !cluster_obstacle().empty()) return;
         record_fault("host pause", &host);
         count("pauses with a disproved device");
         pause_host(host, time);
       }},
      {"delete the entries of unclean nodes", [this] { delete_unclean_nodes(); }},
      {"count unmanaged addresses", [this] { counts_unmanaged_addresses_ = true; }},
      {"enable shutdown-lock", [this] { configure({set_property("shutdown-lock", "true")}); }},
      {"disable shutdown-lock", [this] { configure({set_property("shutdown-lock", "false")}); }},
      {"break the start",
       [this, &host, number = step.count] {
         failure_injected_ = true;
         host.unstartable.insert(fmt::format("r{}", number));
       }},
      {"repair the start", [&host] { host.unstartable.clear(); }},
  };
}

/// The faults of a node whose peer is stopped or fenced. None of them gives the peer a chance to act.
std::vector<World::Fault> World::lone_faults_of(Host& host, Duration time) {
  const auto kill_membership_for = [this, &host](Duration down) {
    kill_membership(host);
    in_episode(down, [this, &host] { start_membership(host); });
  };
  return {
      {"crash of relevo-resmgrd", 3, [this, &host, time] { restart_process(host, time); }},
      {"crash of relevo-membershipd", 3, [=] { kill_membership_for(time); }},
      {"crash of both daemons", 3,
       [=, this, &host] {
         kill_membership_for(time * 9 / 10);
         restart_process(host, time);
       }},
      {"outage of the arbiter", scenario_.arbiter ? 6U : 0U,
       [this, &host, time] {
         lose_arbiter(host);
         in_episode(time, [this] { reach_arbiter(); });
       }},
      {"renewal of the lone node", scenario_.has_watchdog() ? 0U : 2U, [this, &host] { renew({&host}); }},
  };
}

void World::recovery_episode() {
  const bool has_two_nodes = nodes_.size() == 2;
  const std::uint64_t with_fencing = scenario_.has_fencing() ? 1 : 0;
  const std::vector<Fault> episodes{
      {"lasting failure", 8, [this] { lasting_failure_episode(); }},
      {"lone node", has_two_nodes ? 8U : 0U, [this] { lone_node_episode(); }},
      {"carrier", has_two_nodes && !scenario_.arbiter ? 3 * with_fencing : 0, [this] { carrier_episode(); }},
      {"wrong off", scenario_.has_power_device() && !scenario_.has_storage() ? 4U : 0U,
       [this] { wrong_off_episode(); }},
      {"stop during an outage", 2 * with_fencing, [this] { stop_during_outage_episode(); }},
      {"shutdown lock", has_two_nodes && scenario_.has_watchdog() ? 1U : 2U, [this] { shutdown_lock_episode(); }},
      {"unmanaged", has_two_nodes && !scenario_.arbiter ? 0 : 4 * (1 - with_fencing), [this] { unmanaged_episode(); }},
  };
  const auto& episode = *std::ranges::find(episodes, draw_step(episodes, *nodes_.front()).action, &Fault::name);
  run_step({.action = "wait", .time = quiet_start});
  run_step({"settle"});
  episode.inject();
  run_step({"allow stops"});
  run_step({"settle"});
}

/// A node fails for a long time or for good, often while a setting or a broken device prevents its fence.
void World::lasting_failure_episode() {
  auto& host = random_host();
  for (auto left = rng_.below(3); left > 0; --left) {
    auto& other = random_host();
    run_step(draw_step(settings_of(other), other));
  }
  if (scenario_.has_power_device() && rng_.chance(1, 2))
    run_step({rng_.chance(1, 2) ? "fence device outage" : "wrong fence password", host.id.value});
  run_step({.action = "wait", .time = between(0s, 3s)});
  const bool hangs = scenario_.has_fencing() && rng_.chance(2, 3);
  run_step({hangs ? "host hang" : "long power loss", host.id.value});
  run_step({.action = "wait", .time = between(1s, 60s)});
  if (scenario_.has_fencing() && rng_.chance(1, 3)) run_step({"delete the entries of unclean nodes"});
  run_step({.action = "wait", .time = outage_time()});
  run_step({"recover", rng_.chance(3, 4) ? host.id.value : 0});
}

void World::lone_node_episode() {
  auto& host = random_host();
  auto& peer = peer_of(host);
  // After a storage fence, the node may rightly refuse changes, because its peer could still reach a power device.
  if (scenario_.has_fencing() && !scenario_.has_storage() && rng_.chance(1, 3)) {
    run_step({"permanent host failure", peer.id.value});
    run_step({"wait for the fence"});
  } else {
    run_step({"stop until further notice", peer.id.value});
    run_step({"wait for the administrator"});
  }
  run_step({"recover", peer.id.value});
  run_step({"wait for the fence"});
  // A watchdog rightly resets a node after a long fault.
  const bool is_short = scenario_.has_watchdog() || rng_.chance(1, 2);
  run_step({is_short && scenario_.has_fencing() ? "forbid stops" : "forbid fences"});
  for (auto left = rng_.between(1, 3); left > 0 && !failed(); --left) {
    run_step({.action = "wait", .time = between(10s, 30s)});
    const auto time = is_short ? between(100ms, 1500ms) : between(2s, 30s);
    auto step = draw_step(lone_faults_of(host, time), host);
    step.time = time;
    run_step(step);
    run_step({.action = "wait", .time = time + 10s});
    run_step({"wait for the administrator"});
    run_step({"recover", peer.id.value});
  }
}

/// With a switch, one node loses its carrier and must lose the fence race. With a direct cable, both lose it.
void World::carrier_episode() {
  const auto node = random_host().id.value;
  run_step({"make devices fast"});
  if (rng_.chance(2, 3)) {
    run_step({"lose the race", node});
    run_step({"long carrier loss", node});
  } else {
    run_step({"power loss with a direct cable", node});
  }
  run_step({.action = "wait", .time = between(20s, 120s)});
  run_step({"recover", rng_.chance(1, 2) ? node : 0});
}

/// The first fence device of a node controls another machine. The node leaves the ring, but still answers ping.
void World::wrong_off_episode() {
  auto& host = random_host();
  if (rng_.chance(1, 2)) run_step({"make devices fast"});
  run_step({"wrong port", host.id.value});
  const auto time = rng_.chance(1, 3) ? between(500ms, 3s) : between(5s, 60s);
  run_step({rng_.chance(1, 2) ? "loss of the cluster's traffic" : "crash of relevo-membershipd", host.id.value, time});
  run_step({.action = "wait", .time = time + between(20s, 60s)});
  if (!scenario_.miswired_fallback || scenario_.fencing != Fencing::power_levels) {
    run_step({"pause if the device is disproved", host.id.value, between(1s, 20s)});
    run_step({.action = "wait", .time = 40s});
  }
  run_step({"recover"});
}

void World::stop_during_outage_episode() {
  const auto node = random_host().id.value;
  run_step({"forbid fences"});
  run_step({"stop during an outage", node, between(500ms, 2s)});
  run_step({"wait for the administrator"});
  run_step({.action = "wait", .time = 30s});
  run_step({"recover", node});
}

void World::stop_during_outage(Host& host, Duration time) {
  record_fault("an outage of one link", &host);
  for (auto* node : nodes_) node->agent_time = 10ms;
  isolate(host, time);
  run_procedure({delay_stage(choose("after", between(0s, time))), stop_stage(host)});
}

/// The node returns from a stop, but one of the resources that waited for it cannot start there.
void World::shutdown_lock_episode() {
  const auto node = random_host().id.value;
  run_step({"enable shutdown-lock"});
  run_step({.action = "wait", .time = 2s});
  run_step({"stop until further notice", node});
  run_step({"wait for the administrator"});
  run_step({.action = "break the start", .node = node, .count = rng_.below(resource_count)});
  run_step({.action = "wait", .time = between(1s, 30s)});
  run_step({"start", node});
  run_step({"wait for the administrator"});
  run_step({"recover"});
  run_step({"repair the start", node});
  run_step({"disable shutdown-lock"});
  run_step({.action = "wait", .time = 2s});
}

/// Without fencing, a node is cut off while it keeps addresses that are unmanaged. They are then managed again.
void World::unmanaged_episode() {
  auto& host = random_host();
  run_step({"count unmanaged addresses"});
  run_step(draw_step(settings_of(host), host));
  run_step({.action = "wait", .time = 250ms});
  run_step({"long isolation", random_host().id.value});
  run_step({.action = "wait", .time = outage_time() + 10s});
  run_step({"recover"});
}

std::string World::fence_obstacle() {
  const auto* host = quorate_host();
  if (host == nullptr) return "no node has quorum";
  const auto snapshot = host->process->controller.snapshot();
  const auto is_pending = [](const model::Fence& fence) { return fence.state == model::FenceState::pending; };
  const auto is_work = [](const auto& run) { return !run.second.recurring; };
  const bool is_busy = std::ranges::any_of(snapshot.fences, is_pending) || std::ranges::any_of(host->agents, is_work);
  return is_busy || !snapshot.idle ? "the cluster is not idle" : "";
}

/// As `crm node delete`, which removes both entries of a node that is not a member.
void World::delete_unclean_nodes() {
  const auto* reader = quorate_host();
  if (reader == nullptr) return;
  const auto document = reader->process->controller.document().clone();
  for (const auto& node : scheduler::read_cluster_state(document, wall()).nodes) {
    const auto found = std::ranges::find(nodes_, node.name, &Host::name);
    if (found == nodes_.end() || !node.unclean || node.online) continue;
    const auto* host = *found;
    record_fault("the administrator deletes the entries of an unclean node", host);
    count("attempts to delete an unclean node");
    configure(remove_node_entries(host->id.value));
  }
}

void World::misconfigure_devices(const Host* miswired) {
  record_fault("the parameters of the fence devices become wrong", miswired);
  ++device_revision_;
  miswired_node_ = miswired;
  is_device_disproved_ = false;
}

void World::record_wrong_off(Host& caller, const Host& target, bool is_status) {
  count("wrong answers that a node is off");
  const auto is_heard_outside = [this, &caller, &target, boot = target.boot] {
    return target.boot == boot && answers_ping(target, caller) && bus_.at(target.id).ring != bus_.at(caller.id).ring;
  };
  if (!is_heard_outside()) return;
  on_process(caller, is_status ? status_comparison_time : fence_comparison_time,
             [this, is_heard_outside] { is_device_disproved_ = is_device_disproved_ || is_heard_outside(); });
}

}  // namespace relevo::sim
