// The course of a run. Each episode begins and ends with a settled cluster. All faults end with their episode, and
// the administrator then undoes the settings that were meant to be temporary.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// Long enough for a chain of boots, hung agents and operations that take 100 s each.
constexpr Duration settle_limit = 40min;
constexpr Duration settle_limit_without_fencing = 5min;

cib::Change change_of(std::vector<cib::Operation> operations) {
  cib::Change change;
  change.operations = std::move(operations);
  return change;
}

}  // namespace

std::vector<World::Action> World::episode_actions(Host& host, const Step& step) {
  return {
      {"wait", [this, time = step.time] { advance(time); }},
      {"settle", [this] { settle(); }},
      {"send changes", [this, changes = step.count, time = step.time] { send_changes(changes, time); }},
      {"let agents fail",
       [this] {
         agents_may_fail_ = true;
         if (!scenario_.has_fencing()) failure_injected_ = true;  // an expired lease is a failure
       }},
      {"reset agent times",
       [this] {
         for (auto* node : nodes_) node->agent_time.reset();
       }},
      {"allow stops",
       [this] {
         harmless_fault_.clear();
         planned_work_.clear();
       }},
      {"wait for the administrator",
       [this] { wait_for([this] { return procedures_ > 0 ? "a command does not end" : ""; }); }},
      {"planned renewal",
       [this] {
         harmless_fault_ = "a renewal of all nodes";
         renew(nodes_);
       }},
      {"planned stop", [this] { stop_for_patching(); }},
      {"long isolation",
       [this, &host] {
         record_fault("long isolation", &host);
         host.side = 1;
         network_changed();
       }},
      {"standby with slow agents",
       [this, &host] {
         host.agent_time = 100s;
         configure({set_standby(host.id.value, true)});
       }},
      {"permanent host failure", [this, &host] { fail_permanently(host); }},
      {"add node", [this, &host] { add_node(host); }},
      {"remove node", [this, &host] { remove_node(host); }},
      {"restart the clone", [this] { restart_clone(); }},
  };
}

void World::run_episode() {
  if (scenario_.takeovers && rng_.chance(2, 3)) return takeover_episode();
  if (scenario_.witness && rng_.chance(1, 3)) return witness_episode();
  if (scenario_.checks_recovery && rng_.chance(1, 3)) return recovery_episode();
  if (scenario_.administrator && rng_.chance(1, 2)) {
    const auto choice = rng_.below(10);
    if (choice < 2)
      planned_work_episode();
    else if (choice < 4)
      recurring_fault_episode();
    else if (choice < 7 && scenario_.arbiter && nodes_.size() == 2)
      arbiter_episode();
    else
      administration_episode();
    return;
  }
  // Random faults rarely cut off a running node for long enough, although that is the main case for a watchdog.
  if (scenario_.has_watchdog() && rng_.chance(1, 2)) {
    run_step({"long isolation", random_host().id.value});
    run_step({.action = "wait", .time = between(5s, 40s)});
    return end_with_recovery();
  }
  const auto choice = rng_.below(100);
  if (choice < 10)
    failover_episode();
  else if (choice < 15)
    fault_episode(8);
  else if (choice < 65 || !scenario_.has_fencing())
    fault_episode(1 + rng_.below(3));
  else if (choice < 85)
    short_disturbance_episode();
  else if (choice < 93 && !scenario_.arbiter)
    node_list_episode();
  else
    clone_restart_episode();
  // A long run also has quiet periods, in which only timers and monitors act.
  run_step({.action = "wait", .time = between(0s, scenario_.duration / 6)});
}

void World::fault_episode(std::uint64_t faults) {
  run_step({"let agents fail"});
  const bool dense = scenario_.duration == 0s;
  for (std::uint64_t i = 0; i < faults && !failed(); ++i) {
    const auto gap = dense || rng_.chance(1, 2) ? between(100ms, 2500ms) : outage_time();
    run_step({.action = "send changes", .time = std::min<Duration>(gap, 10s), .count = dense ? 8U : 3U});
    if (scenario_.administrator && rng_.chance(1, 2)) run_command();
    run_step({.action = "wait", .time = between(0ms, 20ms)});
    inject_fault();
    run_step({.action = "wait", .time = gap});
  }
  const auto rest = dense ? 10s : outage_time() + between(0s, 30s);
  if (!dense) run_step({.action = "send changes", .time = rest, .count = 2});
  run_step({.action = "wait", .time = rest});
  run_step({"reset agent times"});
  end_with_recovery();
}

void World::short_disturbance_episode() {
  // Timers that the previous episode started must have ended.
  run_step({.action = "wait", .time = 15s});
  run_step({"settle"});
  if (failed()) return;
  inject_short_disturbance();
  run_step({.action = "send changes", .time = 3s, .count = 2});
  run_step({.action = "wait", .time = 15s});
  run_step({"settle"});
  run_step({"allow stops"});
}

/// Commands follow each other closely, so that one often meets the operations of the previous one.
void World::administration_episode() {
  run_step({"let agents fail"});
  for (auto left = rng_.between(3, 8); left > 0 && !failed(); --left) {
    if (rng_.chance(1, 4))
      inject_fault();
    else
      run_command();
    const auto gap = rng_.chance(2, 3) ? between(0s, 3s) : outage_time();
    if (rng_.chance(1, 3)) run_step({.action = "send changes", .time = std::min<Duration>(gap, 10s), .count = 2});
    run_step({.action = "wait", .time = gap});
  }
  run_step({.action = "wait", .time = outage_time() + between(0s, 60s)});
  run_step({"reset agent times"});
  end_with_recovery();
}

void World::planned_work_episode() {
  // Timers that the previous episode started must have ended.
  run_step({.action = "wait", .time = 15s});
  run_step({"settle"});
  run_step({rng_.chance(1, 3) ? "planned renewal" : "planned stop"});
  run_step({"wait for the administrator"});
  run_step({.action = "wait", .time = 5s});
  run_step({"settle"});
  run_step({"allow stops"});
}

/// The same fault comes back before anyone has looked for its cause.
void World::recurring_fault_episode() {
  auto& host = random_host();
  const auto step = rng_.chance(1, 4) ? Step{"switch outage", host.id.value} : draw_step(faults_of(host), host);
  for (auto left = rng_.between(3, 5); left > 0 && !failed(); --left) {
    run_step(step);
    run_step({.action = "wait", .time = between(10s, 150s)});
  }
  run_step({"reset agent times"});
  end_with_recovery();
}

/// The two nodes cannot reach each other, and only one at a time reaches the arbiter.
void World::arbiter_episode() {
  run_step({"long isolation", random_host().id.value});
  for (auto left = rng_.between(2, 5); left > 0 && !failed(); --left) {
    run_step({.action = "wait", .time = between(2s, 60s)});
    run_step({"loss of the arbiter", random_host().id.value});
  }
  run_step({.action = "wait", .time = 20s});
  end_with_recovery();
}

/// One host dies, often in the middle of an operation, and stays down. The others must take over without waiting for
/// the timeout of that operation, and must not count it as a failure.
void World::failover_episode() {
  const auto node = random_host().id.value;
  if (rng_.chance(1, 2) || !scenario_.has_fencing()) {
    run_step({"standby with slow agents", node});
    run_step({.action = "wait", .time = between(1200ms, 4s)});
  }
  run_step({"permanent host failure", node});
  run_step({"settle"});
}

void World::fail_permanently(Host& host) {
  record_fault("permanent host failure", &host);
  count("failovers");
  host.broken = true;
  if (rng_.chance(1, 2)) set_switch(host, host.switched_on, false);
  crash_host(host);
  const auto began = now_;
  wait_for([this] { return placement_obstacle(); });
  if (!scenario_.has_fencing()) {
    if (now_ > began + 15s) violation(Check::not_settled, "the failover waited for an operation of the dead host");
    advance(100s);  // longer than the operation's timeout plus cluster-delay
  }
  host.agent_time.reset();
}

void World::node_list_episode() {
  const auto& spare = hosts_.rbegin()->second;
  if (scenario_.administrator) {
    auto& host = *nodes_.back();
    run_step(draw_step(settings_of(host), host));
    run_step({.action = "wait", .time = between(0s, 2s)});
  }
  run_step({spare.in_node_list ? "remove node" : "add node", spare.id.value});
  run_step({"settle"});
}

/// As `pcs cluster node add`: the node list changes first, and the cluster starts on the new node later.
void World::add_node(Host& host) {
  record_fault("node added", &host);
  count("nodes added");
  host.switched_on = host.up = host.in_node_list = true;
  host.evidence = {};
  host.evidence.just_added = true;
  nodes_.push_back(&host);
  bus_.add_node(host.id);
  send_changes(2, 3s);
  advance(choose("down", outage_time()));
}

/// As `pcs cluster node remove`: the node stops, the node list changes, and the CIB forgets the node.
void World::remove_node(Host& host) {
  // The command refuses a node that would keep a resource running.
  if (scenario_.administrator && !host.unmanaged.empty()) return;
  record_fault("node removed", &host);
  count("nodes removed");
  host.evidence.just_added = false;
  host.broken = true;  // the cluster is not started there again
  request(host, controller::StopRequest{});
  wait_for([&host] { return host.process ? host.name + " does not finish its shutdown" : ""; });
  if (failed()) return;
  set_switch(host, host.switched_on, false);
  advance(2s);
  host.in_node_list = host.has_storage_key = host.broken = false;
  host.disk = {};
  std::erase(nodes_, &host);
  bus_.remove_node(host.id);
  advance(between(10ms, 500ms));
  configure(remove_node_entries(host.id.value));
  advance(30s);
}

void World::clone_restart_episode() {
  run_step({"restart the clone"});
  run_step({"settle"});
}

/// The instances often start at the same moment, so that their promotion scores arrive while the DC is planning.
void World::restart_clone() {
  log("the clone is disabled and enabled");
  count("clone starts");
  configure({set_clone_enabled(false)});
  wait_for([this]() -> std::string {
    for (auto* host : nodes_)
      if (host->services[database].active) return "the disabled clone is still active on " + host->name;
    return cluster_obstacle();
  });
  if (rng_.chance(3, 4)) {
    const auto time = choose("agent-time", between(0ms, 600ms));
    for (auto* host : nodes_) host->agent_time = time;
  }
}

void World::send_changes(std::uint64_t changes, Duration within) {
  for (std::uint64_t i = 0; i < changes; ++i)
    after(between(0s, within), [this] {
      auto& host = random_host();
      if (!host.process || std::exchange(host.process->change_pending, true)) return;
      const auto value = ++host.last_value;
      auto change = change_of({set_property(fmt::format("sim-{}", host.id), std::to_string(value))});
      request(host, controller::ApplyRequest{std::move(change)},
              [this, &host, value](const controller::Answer& answer) {
                host.process->change_pending = false;
                if (!std::holds_alternative<cib::Version>(answer)) return;
                log("  {}: change {} is acknowledged", host.name, value);
                count("acknowledged changes");
                host.acknowledged_value = value;
              });
    });
}

void World::configure(std::vector<cib::Operation> operations) {
  auto* host = quorate_host();
  if (host == nullptr) return;
  ++host->process->open_changes;
  request(*host, controller::ApplyRequest{change_of(std::move(operations))},
          [this, host, sent = now_](const controller::Answer& answer) {
            --host->process->open_changes;
            if (const auto* error = std::get_if<Error>(&answer)) {
              refusal_ = error->reason;
              refused_at_ = now_;
              log("the change was refused: {}", error->message);
            } else if (sent > refused_at_) {
              // The success of one change does not answer the refusal of another one that was sent with it.
              refusal_ = {};
            }
          });
}

void World::repair_hosts() {
  for (auto* host : nodes_) {
    host->disk.full = host->disk.run_full = host->board_dead = host->broken = false;
    host->stays_stopped = host->has_crash_loop = host->has_lost_power = false;
    if (host->is_hung) {
      record_fault("reset of a hung host", host);
      crash_host(*host);
    }
    // A node that a fence call has powered off must stay off until the call has ended.
    const auto is_being_fenced = [host](const auto& caller) {
      return std::ranges::any_of(caller.second.agents,
                                 [host](const auto& run) { return run.second.target == host->id; });
    };
    if (std::ranges::any_of(hosts_, is_being_fenced) && !host->has_power()) continue;
    // Storage fencing leaves a node running. The administrator reboots it, sooner or later.
    if (host->up && !host->has_storage_key && host->key_removed_since_boot && rng_.chance(1, 10)) {
      record_fault("reboot after storage fencing", host);
      crash_host(*host);
    }
    // Switching the first outlet on again before the second is off would defeat any fence.
    const auto has_pending_fence = [host](const Host* node) {
      return node->process &&
             std::ranges::any_of(node->process->controller.snapshot().fences, [host](const auto& fence) {
               return fence.target == host->name && fence.state == model::FenceState::pending;
             });
    };
    const bool is_half_off = host->has_power() && host->outlet_a != host->outlet_b;
    if (!is_half_off || std::ranges::none_of(nodes_, has_pending_fence))
      host->switched_on = host->outlet_a = host->outlet_b = true;
    if (host->has_power()) host->switched_off_at_fault.reset();
    begin_boot(*host);
    start_membership(*host);
    start_process(*host);
  }
}

/// Creates the configuration if it is missing, corrects the fence devices, and undoes standby and disable.
void World::repair_configuration() {
  const auto* host = quorate_host();
  if (host == nullptr) return;
  const auto cib = host->process->controller.snapshot().cib;
  const auto contains = [&](const std::string& text) { return cib.find(text) != std::string::npos; };
  // The history of a node that stays down keeps the ID of a deleted resource.
  if (!contains(is_recovering_ ? R"(<primitive id="r0")" : R"(id="r0")")) {
    configure(initial_configuration(scenario_));
    // That change may wait for a fence, which in turn needs one of the changes below.
    if (!is_recovering_) return;
  }
  if (!has_current_device_parameters(cib)) configure(update_power_devices(scenario_, device_revision_));
  if (scenario_.administrator) end_temporary_settings(cib);
  std::vector<cib::Operation> operations;
  for (const auto* node : nodes_)
    if (contains(fmt::format(R"(id="nodes-{}-standby" name="standby" value="on")", node->id)))
      operations.push_back(set_standby(node->id.value, false));
  if (contains(R"(value="Stopped")")) operations.push_back(set_clone_enabled(true));
  if (!operations.empty()) configure(std::move(operations));
}

void World::end_faults() {
  ++episode_;
  procedures_ = 0;
  agents_may_fail_ = fallback_devices_lie_ = are_power_devices_away_ = is_calm_ = false;
  race_loser_ = {};
  for (auto* host : nodes_) {
    host->disk.is_stalled = false;
    host->power_device = {};
  }
  reach_arbiter();
  heal_network();
  repair_watchdogs();
}

void World::settle() {
  if (failed()) return;
  log("all faults end");
  end_faults();
  repair_hosts();
  repair_configuration();
  advance(1s);
  auto next_cleanup = now_;
  wait_for([this, &next_cleanup]() -> std::string {
    repair_hosts();
    for (auto* host : nodes_) clear_reported_slots(*host);
    if (auto obstacle = cluster_obstacle(); !obstacle.empty()) return obstacle;
    repair_configuration();
    auto reason = unsettled_reason();
    if (scenario_.administrator && reason.empty()) reason = leftover();
    if (!failure_injected_ || scenario_.administrator) return reason;
    if (!reason.empty() && now_ < next_cleanup) return reason;
    next_cleanup = now_ + 40s;
    log("the administrator cleans up all failures");
    // While a service is down, its monitor may have yet to report that, and another cleanup has to follow.
    failure_injected_ = !reason.empty();
    request(*nodes_.front(), controller::CleanupRequest{"", "", true});
    return "the cleanup has not ended";
  });
  if (failed()) return;
  log("the cluster has settled");
  if (scenario_.administrator) failure_injected_ = false;
  check_no_false_failure();
  check_changes_kept(nodes_.front()->process->controller.snapshot().cib);
  for (auto* host : nodes_) {
    host->evidence.requested = host->evidence.left_resources = host->watchdog.fence_ordered = false;
    host->agent_time.reset();
  }
  may_discard_changes_ = have_both_won_ = counts_unmanaged_addresses_ = false;
  digests_.clear();
}

void World::wait_for(const std::function<std::string()>& obstacle) {
  const auto began = now_;
  const auto limit = (scenario_.has_fencing() ? settle_limit : settle_limit_without_fencing) +
                     (scenario_.witness ? scenario_.check_interval : 0s);
  while (!failed()) {
    const auto reason = obstacle();
    if (reason.empty()) return;
    if (now_ > began + limit) {
      violation(Check::not_settled, reason);
      // The episodes that follow need a settled cluster, so this violation cannot be ignored.
      if (!failed()) report_.violation = {Check::not_settled, now_, reason};
      return;
    }
    advance(std::clamp<Duration>((now_ - began) / 4, 1s, 10s));
  }
}

}  // namespace relevo::sim
