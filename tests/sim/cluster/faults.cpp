// The faults. Each one schedules its own end; the repair at the end of an episode ends those that last longer.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::record_fault(std::string_view name, const Host* host) {
  log("FAULT {}{}", name, host != nullptr ? ": " + host->name : "");
  count("faults");
  ++faults_;
  for (auto* node : nodes_) node->evidence.fences_since_fault = 0;
}

/// Many outages end near the grace time or while a fence device is working, where the races are.
Duration World::outage_time() {
  if (scenario_.duration == 0s) return between(300ms, 5s);
  const auto range = rng_.below(4);
  return range == 0 ? between(100ms, 3s) : range == 1 ? between(2500ms, 5s) : between(3s, range == 2 ? 20s : 200s);
}

std::vector<World::Fault> World::faults_of(Host& host) {
  const std::uint64_t with_fencing = scenario_.has_fencing() ? 1 : 0;
  const std::uint64_t with_watchdog = scenario_.has_watchdog() ? 1 : 0;
  const std::uint64_t with_administrator = scenario_.administrator ? 1 : 0;
  const std::uint64_t with_recovery = scenario_.checks_recovery ? 1 : 0;
  const std::uint64_t with_power_device = scenario_.has_power_device() ? with_recovery : 0;
  const bool has_fallback = scenario_.fencing == Fencing::power_levels || scenario_.fencing == Fencing::storage_levels;
  const bool has_tie_breaker = scenario_.arbiter && nodes_.size() == 2;
  std::vector<Fault> faults{
      {"power loss", 10, [&] { lose_power(host); }},
      {"kernel crash", 8, [&] { crash_kernel(host); }},
      {"power loss of all nodes", 3, [&] { std::ranges::for_each(nodes_, [this](Host* one) { lose_power(*one); }); }},
      {"network partition", 16, [&] { partition_network(); }},
      {"switch outage", 5, [&] { switch_outage(choose("down", outage_time())); }},
      {"host pause", 8 * with_fencing,
       [&] { pause_host(host, choose("pause", std::min<Duration>(outage_time(), 40s))); }},
      {"relevo-resmgrd pause", 4, [&] { pause_process(host, choose("pause", between(300ms, 4s))); }},
      {"relevo-resmgrd kill", 12,
       [&] { restart_process(host, choose("down", rng_.chance(1, 4) ? between(2500ms, 6s) : between(20ms, 500ms))); }},
      {"relevo-resmgrd kill during an operation", 8, [&] { kill_during_operation(host); }},
      {"isolation", 8 * with_fencing, [&] { fault_during_fence(host); }},
      {"relevo-membershipd kill", 9,
       [&] {
         kill_membership(host);
         in_episode(choose("down", between(50ms, 1s)), [this, &host] { start_membership(host); });
       }},
      {"service crash", 10, [&] { break_service(host); }},
      {"removal by a network manager", 4 * (1 - with_fencing), [&] { remove_address_as_manager(host); }},
      {"cluster stop", 4, [&] { request(host, controller::StopRequest{}); }},
      {"resource cleanup", 3, [&] { request(host, controller::CleanupRequest{"", "", rng_.chance(1, 2)}); }},
      {"standby", 5, [&] { configure({set_standby(host.id.value, true)}); }},
      {"full disk", 3, [&] { fill_disk(host); }},
      {"new disk", 3, [&] { replace_disk(host); }},
      {"manual fence", 4 * with_fencing, [&] { request_fence(host); }},
      {"SBD disk fault", 12 * scenario_.sbd_disks, [&] { break_sbd_disk(host); }},
      {"fencing pause", 4 * with_watchdog,
       [&] {
         if (set_watchdogs_paused(true)) in_episode(outage_time(), [this] { set_watchdogs_paused(false); });
       }},
      {"reboot with a busy watchdog", 4 * with_watchdog,
       [&] {
         host.watchdog.is_busy = true;
         crash_kernel(host);
       }},
      {"stall before a feed, and isolation", 8 * with_watchdog,
       [&] {
         host.watchdog.stall_next_feed = between(100ms, 3s);
         in_episode(between(0s, 1s), [this, &host] { fault_during_fence(host); });
       }},
      {"relevo-resmgrd stall", 3 * with_administrator, [&] { stall_process(host, choose("pause", between(3s, 10s))); }},
      {"relevo-resmgrd stall, and power loss of another node", 3 * with_administrator,
       [&] { stall_and_power_loss(host); }},
      {"crash loop", 3 * with_administrator, [&] { begin_crash_loop(host); }},
      {"full disk and /run", 5 * with_administrator * with_fencing, [&] { fill_all_disks(host); }},
      {"wrong power status, and isolation", has_fallback ? 10 * with_administrator : 0,
       [&] {
         fallback_devices_lie_ = true;
         isolate(host, choose("down", outage_time()));
       }},
      {"loss of the arbiter", has_tie_breaker ? 10 * with_administrator : 0, [&] { lose_arbiter(host); }},
      {"host hang", 4 * with_recovery * with_fencing, [&] { hang_host(host); }},
      {"long power loss", 3 * with_recovery, [&] { cut_power(host); }},
      {"power loss with a direct cable", nodes_.size() == 2 ? with_recovery : 0,
       [&] {
         cut_power(host);
         for (auto* node : nodes_) set_carrier(*node, false);
       }},
      {"long carrier loss", 2 * with_recovery, [&] { lose_carrier(host); }},
      {"carrier loss", 4 * with_recovery,
       [&] {
         lose_carrier(host);
         in_episode(choose("down", outage_time()), [this] { heal_network(); });
       }},
      {"stalled disk", 4 * with_recovery, [&] { stall_disk(host, choose("stall", outage_time())); }},
      {"fence device outage", 5 * with_power_device,
       [&] {
         are_power_devices_away_ = true;
         in_episode(choose("down", between(40s, 5min)), [this] { are_power_devices_away_ = false; });
       }},
      {"wrong fence password", 4 * with_power_device, [&] { misconfigure_devices(nullptr); }},
  };
  std::ranges::move(store_faults_of(host), std::back_inserter(faults));
  std::ranges::move(takeover_faults_of(host), std::back_inserter(faults));
  return faults;
}

Step World::draw_step(const std::vector<Fault>& table, const Host& host) {
  std::uint64_t total = 0;
  for (const auto& entry : table) total += entry.weight;
  auto entry = table.begin();
  for (auto choice = rng_.below(total); choice >= entry->weight; ++entry) choice -= entry->weight;
  return {std::string(entry->name), host.id.value};
}

void World::inject_fault() {
  auto& host = random_host();
  run_step(draw_step(faults_of(host), host));
}

std::vector<World::Action> World::short_disturbances_of(Host& host, Duration time) {
  return {
      {"a host pause", [this, &host, time] { pause_host(host, time); }},
      {"a switch outage", [this, time] { switch_outage(time); }},
      {"an outage of one link", [this, &host, time] { isolate(host, time); }},
      {"a pause of relevo-resmgrd", [this, &host, time] { pause_process(host, time); }},
      {"a restart of relevo-resmgrd", [this, &host, time] { restart_process(host, time); }},
      {"a restart of every relevo-resmgrd",
       [this, time] {
         for (auto* node : nodes_) restart_process(*node, choose("down", between(time / 2, time)));
       }},
      {"a restart of relevo-membershipd",
       [this, &host, time] {
         kill_membership(host);
         in_episode(time * 3 / 4, [this, &host] { start_membership(host); });
       }},
      {"a disk stall of ten times the length", [this, &host, time] { stall_disk(host, 10 * time); }},
  };
}

void World::inject_short_disturbance() {
  auto& host = random_host();
  const Duration time = rng_.chance(1, 3) ? 2s : between(50ms, 2s);
  const auto disturbances = short_disturbances_of(host, time);
  run_step({std::string(disturbances.at(rng_.below(disturbances.size())).name), host.id.value, time});
}

void World::lose_power(Host& host) {
  set_switch(host, host.switched_on, false);
  host.has_lost_power = true;
  host.board_dead = scenario_.has_fencing() && rng_.chance(1, 4);
  in_episode(choose("down", outage_time()), [this, &host] {
    host.board_dead = host.has_lost_power = false;
    set_switch(host, host.switched_on, true);
  });
}

/// Unlike after lose_power(), the host does not boot when a fence device switches it on.
void World::cut_power(Host& host) {
  set_switch(host, host.switched_on, false);
  host.has_lost_power = host.broken = true;
  host.board_dead = scenario_.has_fencing() && choose("dead-board", rng_.below(2)) == 1;
}

void World::stall_disk(Host& host, Duration time) {
  host.disk.is_stalled = true;
  in_episode(time, [&host] { host.disk.is_stalled = false; });
}

/// The host keeps its power, so the fence device reports it as on.
void World::crash_kernel(Host& host) {
  crash_host(host);
  in_episode(choose("down", rng_.chance(1, 2) ? 0s : outage_time()), [this, &host] { begin_boot(host); });
}

void World::partition_network() {
  for (auto* host : nodes_) host->side = static_cast<int>(choose("side", rng_.below(2)));
  network_changed();
  in_episode(choose("down", outage_time()), [this] { heal_network(); });
}

void World::isolate(Host& host, Duration time) {
  host.side = 1;
  network_changed();
  in_episode(time, [this] { heal_network(); });
}

void World::stall_and_power_loss(Host& host) {
  const auto time = choose("pause", between(3s, 10s));
  stall_process(host, time);
  send_changes(6, time);
  in_episode(between(time / 2, time), [this, &host] {
    auto& other = host.id == nodes_.front()->id ? *nodes_.back() : *nodes_.front();
    record_fault("power loss", &other);
    lose_power(other);
  });
}

void World::begin_crash_loop(Host& host) {
  if (!host.process || host.paused) return;
  host.has_crash_loop = true;
  restart_process(host, between(50ms, 500ms));
}

void World::switch_outage(Duration time) {
  for (auto* host : nodes_) host->side = static_cast<int>(host->id.value);
  network_changed();
  in_episode(time, [this] { heal_network(); });
}

void World::restart_process(Host& host, Duration after_time) {
  kill_process(host);
  in_episode(after_time, [this, &host] { start_process(host); });
}

/// Moves resources with slow agents, and kills a daemon in the middle of one of the operations. The placement often
/// changes again at that moment, so that the cluster wants the resource elsewhere while the old agent still works.
void World::kill_during_operation(Host& source) {
  const auto time = choose("agent-time", between(500ms, scenario_.has_fencing() ? 15s : 3s));
  for (auto* host : nodes_) host->agent_time = time;
  configure({set_standby(source.id.value, true)});
  constexpr std::array actions{"start", "start", "stop", "promote", "demote"};
  const auto is_wanted = [action = actions.at(choose("operation", rng_.below(actions.size())))](const AgentRun& run) {
    return run.action == action;
  };
  when_agent_runs(is_wanted, [this, &source](Host& host) {
    for (auto* node : nodes_) node->agent_time.reset();
    if (rng_.chance(2, 3)) configure({set_standby(source.id.value, false), set_standby(host.id.value, true)});
    in_episode(between(0ms, 50ms), [this, &host] {
      record_fault("relevo-resmgrd kill", &host);
      restart_process(host, between(20ms, 500ms));
    });
  });
}

/// Cuts a node off, and disturbs the node that fences it while the fence agent runs.
void World::fault_during_fence(Host& target) {
  target.side = 2;
  network_changed();
  const auto is_fence = [](const AgentRun& run) { return run.action == "off" || run.action == "reboot"; };
  const auto disturb = [this](Host& caller) {
    record_fault("a second fault during the fence call", &caller);
    switch (choose("second-fault", rng_.below(5))) {
      case 0:
        return configure({set_standby(caller.id.value, true)});
      case 1:
        return restart_process(caller, between(20ms, 500ms));
      case 2:
        return lose_power(caller);
      case 3:
        return switch_outage(choose("down", outage_time()));
      default:
        return heal_network();
    }
  };
  if (!scenario_.has_watchdog()) return when_agent_runs(is_fence, disturb);
  in_episode(failure_grace + between(0s, 5s), [this, disturb] {
    for (auto* host : nodes_)
      if (host->watchdog.daemon && !host->watchdog.daemon->fences.empty()) return disturb(*host);
  });
}

void World::when_agent_runs(const std::function<bool(const AgentRun&)>& matches,
                            const std::function<void(Host&)>& action) {
  in_episode(between(50ms, 500ms), [this, matches, action] {
    for (auto* host : nodes_)
      for (const auto& [id, run] : host->agents)
        if (run.generation == host->generation && matches(run)) return action(*host);
    when_agent_runs(matches, action);
  });
}

void World::break_service(Host& host) {
  if (host.services.empty()) return;
  auto& [resource, service] = *std::next(host.services.begin(), static_cast<long>(rng_.below(host.services.size())));
  for (const auto& [id, run] : host.agents)
    if (run.resource == resource && !run.recurring) return;
  log("{} crashes on {}", resource, host.name);
  failure_injected_ = true;
  if (host.kernel) host.kernel->take_away(resource, Kernel::Cause::command);
  service = {};
}

void World::fill_disk(Host& host) {
  host.disk.full = true;
  in_episode(choose("full", between(500ms, 6s)), [this, &host] {
    log("the disk of {} has space again", host.name);
    host.disk.full = false;
  });
}

/// The resource manager cannot store which resources it runs. It often dies in that time, and is then cut off.
void World::fill_all_disks(Host& host) {
  const auto time = choose("full", outage_time() + 20s);
  host.disk.full = host.disk.run_full = true;
  in_episode(time, [&host] { host.disk.full = host.disk.run_full = false; });
  if (rng_.chance(1, 3)) return;
  in_episode(between(0s, time), [this, &host] {
    record_fault("isolation and relevo-resmgrd kill", &host);
    isolate(host, outage_time());
    restart_process(host, between(20ms, 500ms));
  });
}

void World::replace_disk(Host& host) {
  // No system survives the loss of the only copy of a change.
  if (!others_hold_all_changes(host)) return;
  crash_kernel(host);
  log("{} gets an empty disk", host.name);
  host.disk = {};
}

/// Whether a majority of the nodes, or the other node of two, has every acknowledged change on disk.
bool World::others_hold_all_changes(const Host& host) const {
  if (!host.disk.saved_aside.empty()) return false;
  std::size_t complete = 0;
  for (const auto* other : nodes_) {
    const auto& cib = other->disk.stored.cib;
    const auto has_changes = [&](const auto& client) {
      return value_in(cib, client.first) >= client.second.acknowledged_value;
    };
    if (other != &host && !cib.empty() && std::ranges::all_of(hosts_, has_changes)) ++complete;
  }
  return complete >= (nodes_.size() == 2 ? 1 : nodes_.size() / 2 + 1);
}

/// An administrator fences a node, or confirms that a node is down.
void World::request_fence(Host& host) {
  if (!host.process) return;
  auto& target = random_host();
  controller::FenceRequest fence;
  fence.order.node = target.name;
  fence.order.confirm = !target.up;
  fence.order.client = "sim";
  log("an administrator on {} {} {}", host.name, target.up ? "fences" : "confirms the fencing of", target.name);
  if (target.up) target.evidence.requested = true;
  ++target.evidence.fence_attempts;
  ++host.process->fence_requests;
  request(host, std::move(fence), [&host](const controller::Answer&) { --host.process->fence_requests; });
}

}  // namespace relevo::sim
