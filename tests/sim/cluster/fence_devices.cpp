// Fence agents and their devices: power switches, management boards, PDUs and shared storage.
//
// A call takes some time until the device acts and some more until the agent exits. It can fail before or after the
// device has acted, or hang. A device of the second fencing level can report "off" falsely. A device with a wrong port
// also reports success falsely.
//
// `off` and `on` are separate actions, and `reboot` does one after the other. A call that is killed keeps the effect
// that it has had until then, so a host can stay off.
#include "common/base/text.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

constexpr int exit_ok = 0, exit_failed = 1, exit_status_off = 2;

constexpr const char* power_metadata =
    R"(<resource-agent name="fence_sim_power"><parameters><parameter name="action"/><parameter name="port"/>)"
    R"(</parameters><actions><action name="on" automatic="0"/><action name="off"/><action name="reboot"/>)"
    R"(<action name="status"/><action name="list"/><action name="monitor"/><action name="metadata"/></actions>)"
    R"(</resource-agent>)";

/// Like fence_scsi, the agent has no reboot action, and only the target itself can run `on`.
constexpr const char* storage_metadata =
    R"(<resource-agent name="fence_sim_storage"><parameters><parameter name="action"/><parameter name="port"/>)"
    R"(</parameters><actions><action name="on" on_target="1" automatic="1"/><action name="off"/>)"
    R"(<action name="status"/><action name="monitor"/><action name="metadata"/></actions></resource-agent>)";

std::string parameter(const std::string& input, const std::string& name) {
  for (const auto& line : split(input, '\n'))
    if (line.starts_with(name + "=")) return std::string(line.substr(name.size() + 1));
  return {};
}

bool& switch_of(Host& host, const std::string& device) {
  return device == "storage" ? host.has_storage_key
         : device == "pdu-a" ? host.outlet_a
         : device == "pdu-b" ? host.outlet_b
                             : host.switched_on;
}

}  // namespace

void World::begin_fence_agent(Host& host, RunId id, const executor::Spawn& spawn) {
  auto& run = host.agents.at(id);
  if (!spawn.arguments.empty()) {
    const auto* metadata = spawn.type == "fence_sim_storage" ? storage_metadata : power_metadata;
    run.action = "metadata";
    return on_agent(host, id, between(1ms, 100ms),
                    [this, &host, id, metadata] { exit_agent(host, id, exit_ok, metadata); });
  }
  run.action = parameter(spawn.input, "action");
  const auto revision = planted(PlantedBug::updates_ignored) ? "" : parameter(spawn.input, "revision");
  run.has_wrong_parameters = parse_uint(revision).value_or(0) < device_revision_;
  const auto port = parameter(spawn.input, "port");
  for (const auto& [node, target] : hosts_)
    if (target.name == port) run.target = node;
  if (run.target && planted(PlantedBug::wrong_port))
    run.target = NodeId(run.target->value % static_cast<std::uint32_t>(scenario_.nodes) + 1);
  if (run.target && planted(PlantedBug::late_call))
    return on_agent(host, id, 2s, [this, &host, id] { call_device(host, id); });
  call_device(host, id);
}

void World::call_device(Host& host, RunId id) {
  const auto& run = host.agents.at(id);
  if (!run.recurring)
    log("  {}: calls {}: {} {}", host.name, run.resource, run.action, run.target ? hosts_.at(*run.target).name : "");
  const bool is_fence = run.target && (run.action == "off" || run.action == "reboot");
  if (is_fence) check_fence_call(host, run);

  enum class Failure { none, before_action, after_action, hang };
  const auto failure = fails(scenario_.agents.device_fails) ? static_cast<Failure>(rng_.between(1, 3)) : Failure::none;
  if (failure != Failure::none) count("failed fence agent calls");
  // Only these failures reach the status. They are noted again when they occur, which may be after a cleanup.
  const bool is_recorded = failure != Failure::none && (!run.target || run.action == "on");
  if (is_recorded) failure_injected_ = true;
  const Duration until_action = failure == Failure::hang ? 10min : draw_duration(scenario_.agents.device_slow, 100s);
  const auto until_exit = draw_duration(scenario_.agents.device_slow, std::max<Duration>(100s - until_action, 20ms));
  on_agent(host, id, until_action + switching_time(run), [=, this, &host, faults_at_call = faults_] {
    if (is_recorded) failure_injected_ = true;
    if (failure == Failure::before_action || failure == Failure::hang) return exit_agent(host, id, exit_failed);
    host.agents.at(id).device_acted = true;
    // A copy, because a node that fences itself loses its agents.
    const auto call = host.agents.at(id);
    const bool lies = is_miswired(call);
    const int result = operate_device(host, call);
    const auto on_time = call.action == "reboot" && result == exit_ok && !lies && call.resource != "storage"
                             ? hosts_.at(*call.target).power_device.on_time
                             : Duration(0);
    if (on_time > 0s)
      on_agent(host, id, on_time, [this, call] {
        auto& target = hosts_.at(*call.target);
        switch_on(target, switch_of(target, call.resource));
      });
    on_agent(host, id, on_time + until_exit, [=, this, &host] {
      // A slow call can report the outage of its device after the cluster has settled again.
      if (is_recorded || (result == exit_failed && !call.target)) failure_injected_ = true;
      if (failure == Failure::after_action) return exit_agent(host, id, exit_failed);
      if (lies && call.action != "on" && call.action != "list")
        record_wrong_off(host, hosts_.at(*call.target), call.action == "status");
      if (is_fence && !lies && result == exit_ok && call.generation == host.generation) {
        record_fence(host, call, faults_at_call);
        if (planted(PlantedBug::repeated_call)) return call_device(host, id);
      }
      std::string ports;
      if (call.action == "list")
        for (const auto& [node, listed] : hosts_) ports += listed.name + ",\n";
      exit_agent(host, id, result, std::move(ports));
    });
  });
}

bool World::is_miswired(const AgentRun& run) const {
  return run.has_wrong_parameters && miswired_node_ != nullptr && run.target == miswired_node_->id &&
         !run.resource.starts_with("pdu");
}

int World::operate_device(Host& caller, const AgentRun& run) {
  if (dead_devices_.contains(run.resource)) return exit_failed;
  if (is_miswired(run)) return run.action == "status" ? exit_status_off : exit_ok;
  if (run.resource != "storage" &&
      (are_power_devices_away_ || (run.has_wrong_parameters && miswired_node_ == nullptr))) {
    failure_injected_ = true;
    return exit_failed;
  }
  if (run.action == "monitor" || run.action == "list") return exit_ok;
  if (!run.target) return exit_failed;
  auto& target = hosts_.at(*run.target);
  const bool is_storage = run.resource == "storage";
  auto& state = switch_of(target, run.resource);
  if (&state == &target.switched_on && target.board_dead) return exit_failed;
  if (run.action == "status") {
    count("status queries");
    if (!state) ++target.evidence.fence_attempts;
    const bool is_fallback = run.resource.starts_with("pdu") || (scenario_.has_storage() && !is_storage);
    const bool lies = planted(PlantedBug::status_always_off) ||
                      (is_fallback && (fallback_devices_lie_ || scenario_.miswired_fallback));
    return state && !lies ? exit_ok : exit_status_off;
  }
  log("{} acts: {} {}", run.resource, run.action, target.name);
  if (planted(run.action == "on" ? PlantedBug::unfencing_does_nothing : PlantedBug::device_does_nothing))
    return exit_ok;
  if (!is_storage) {
    if (run.action == "on") return switch_on(target, state);
    // A node that fences itself cannot switch itself on afterward, so the device does that at once.
    const bool is_own = &caller == &target;
    if (target.has_power() && !is_own) target.switched_off_at_fault = faults_;
    set_switch(target, state, false);
    // Like real agents, a reboot succeeds once the host is off. call_device() completes a slow one.
    if (run.action == "reboot" && (is_own || target.power_device.on_time == 0s)) switch_on(target, state);
    return exit_ok;
  }
  if (run.action == "on" && &caller == &target) {
    count("unfencings");
    state = true;
    for (const auto& [resource, service] : target.services) check_limits(resource);
    return exit_ok;
  }
  // As with SCSI reservations, only a node whose own key is registered can remove a key.
  if (run.action != "off" || !caller.has_storage_key) return exit_failed;
  state = false;
  target.key_removed_since_boot = true;
  return exit_ok;
}

Duration World::switching_time(const AgentRun& run) const {
  if (!run.target || run.resource == "storage") return 0s;
  const auto& target = hosts_.at(*run.target);
  if (target.board_dead && !run.resource.starts_with("pdu")) return target.power_device.silence;
  if (run.action == "on") return target.power_device.on_time;
  return run.action == "off" || run.action == "reboot" ? target.power_device.off_time : 0s;
}

int World::switch_on(Host& target, bool& power_switch) {
  if (planted(PlantedBug::power_stays_off)) return exit_ok;
  if (target.power_device.refuses_on) {
    log("the device cannot switch {} on", target.name);
    count("refused power-ons");
    return exit_failed;
  }
  set_switch(target, power_switch, true);
  return exit_ok;
}

void World::set_switch(Host& host, bool& power_switch, bool on) {
  const bool had_power = host.has_power();
  power_switch = on;
  if (host.has_power()) host.switched_off_at_fault.reset();
  if (!host.has_power())
    crash_host(host);
  else if (!had_power)
    begin_boot(host);
}

}  // namespace relevo::sim
