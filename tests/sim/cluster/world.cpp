// Steps, virtual time, the event queue and the trace.
#include "tests/sim/cluster/world.hpp"

#include <bit>

#include "resmgr/controller/replica/digest.hpp"

namespace relevo::sim {

World::World(Scenario scenario)
    : scenario_(std::move(scenario)),
      rng_(scenario_.seed),
      bus_(scenario_.nodes, scenario_.arbiter && !scenario_.witness, Rng(scenario_.seed).fork(1)) {
  bus_.on_quorum([this](NodeId id) { report_contact(hosts_.at(id)); });
  bus_.on_witness_event([this](NodeId id) { drive_witness(hosts_.at(id)); });
  if (planted(PlantedBug::claims_overwrite)) store_.let_claims_overwrite();
  if (scenario_.checks_recovery) bus_.make_arbiter_realistic();
  for (std::uint32_t i = 1; i <= scenario_.nodes + 1; ++i) {
    auto& host = hosts_[NodeId(i)];
    host.id = NodeId(i);
    host.name = fmt::format("n{}", i);
    host.in_node_list = i <= scenario_.nodes;
    boot_kernel(host);
    if (host.in_node_list) nodes_.push_back(&host);
  }
}

Report World::run() {
  log("seed {}: {}", scenario_.seed, describe(scenario_));
  if (scenario_.has_watchdog()) report_.counters["resets of healthy nodes"] = 0;
  if (scenario_.witness) report_.counters[remaining_risks] = 0;
  if (scenario_.steps.empty())
    generate_steps();
  else
    for (const auto& step : scenario_.steps) {
      // The generator drew numbers between the steps. A replay skips them by restoring the state.
      rng_ = Rng(step.random);
      run_step(step);
    }
  report_.simulated = now_.time_since_epoch();
  return report_;
}

void World::generate_steps() {
  if (scenario_.workload == Workload::forecasts) return run_forecasts();
  run_step({"settle"});
  if (scenario_.workload == Workload::promotions) {
    for (std::uint64_t i = 0; i < scenario_.promotions && !failed(); ++i) clone_restart_episode();
  } else if (scenario_.duration == 0s) {
    fault_episode(16);
    if (!failed()) failover_episode();
    if (!failed() && scenario_.checks_recovery) recovery_episode();
  } else {
    const auto end = now_ + scenario_.duration;
    while (now_ < end && !failed()) run_episode();
  }
}

void World::run_step(Step step) {
  unused_choices_ = std::exchange(step.choices, {});
  step.random = std::bit_cast<std::uint64_t>(rng_);
  step.began = now_;
  // The steps after a violation are recorded too, so that the stored episode is complete when the bug is fixed.
  report_.steps.push_back(step);
  if (!failed()) find_action(step)();
}

Event World::find_action(const Step& step) {
  if (step.node > hosts_.size()) return {};
  auto& host = hosts_.at(NodeId(std::max(1U, static_cast<std::uint32_t>(step.node))));
  for (const auto& action : episode_actions(host, step))
    if (action.name == step.action) return action.run;
  for (const auto& action : recovery_actions(host, step))
    if (action.name == step.action) return action.run;
  for (const auto& action : witness_actions(host, step))
    if (action.name == step.action) return action.run;
  for (const auto& action : takeover_actions(host, step))
    if (action.name == step.action) return action.run;
  auto faults = faults_of(host);
  std::ranges::move(lone_faults_of(host, step.time), std::back_inserter(faults));
  for (const auto& fault : faults)
    if (fault.name == step.action)
      return [this, &host, fault] {
        record_fault(fault.name, &host);
        fault.inject();
      };
  for (const auto& command : commands_of(host))
    if (command.name == step.action)
      return [this, &host, command] {
        record_fault(command.name, &host);
        count("commands");
        command.inject();
      };
  for (const auto& disturbance : short_disturbances_of(host, step.time))
    if (disturbance.name == step.action)
      return [this, &host, disturbance, time = step.time] {
        harmless_fault_ = fmt::format("{} of {} ms", disturbance.name, to_ms(time));
        record_fault(harmless_fault_, &host);
        count("short disturbances");
        disturbance.run();
      };
  return {};
}

const Step* World::find_invalid_step() {
  const auto found = std::ranges::find_if(scenario_.steps, [this](const Step& step) { return !find_action(step); });
  return found == scenario_.steps.end() ? nullptr : &*found;
}

void World::after(Duration delay, Event event) { events_.emplace(now_ + delay, std::move(event)); }

void World::on_host(Host& host, Duration delay, Event event) {
  after(delay, [this, &host, boot = host.boot, event = std::move(event)]() mutable {
    if (host.boot != boot) return;
    if (!host.paused) return event();
    host.backlog.emplace_back([this, &host, event = std::move(event)] { on_host(host, 0s, event); });
  });
}

void World::on_process(Host& host, Duration delay, Event event) {
  after(delay, [this, &host, generation = host.generation, event = std::move(event)]() mutable {
    if (host.generation != generation || !host.process) return;
    if (!host.paused && !host.process->paused) return event();
    auto& backlog = host.paused ? host.backlog : host.process->backlog;
    backlog.emplace_back([this, &host, generation, event = std::move(event)] {
      if (host.generation == generation) on_process(host, 0s, event);
    });
  });
}

void World::in_episode(Duration delay, Event event) {
  after(delay, [this, episode = episode_, event = std::move(event)] {
    if (episode == episode_) event();
  });
}

void World::advance(Duration time) {
  const auto end = now_ + time;
  while (!failed()) {
    while (observed_ != bus_.changes()) {
      observe_membership();
      if (scenario_.has_watchdog()) observe_watchdogs();
    }
    if (bus_sleeps_ && !bus_.is_quiet()) wake_bus();
    if (events_.empty() || events_.begin()->first > end) {
      now_ = end;
      return;
    }
    auto event = events_.extract(events_.begin());
    now_ = event.key();
    event.mapped()();
  }
}

Duration World::between(Duration low, Duration high) {
  return std::chrono::microseconds(rng_.between(low.count() / 1000, high.count() / 1000));
}

Duration World::draw_duration(std::uint64_t slow_percent, Duration longest) {
  if (!rng_.chance(slow_percent, 100)) return between(0ms, 20ms);
  if (is_calm_) longest = std::min<Duration>(longest, 1s);
  const auto range = rng_.below(10);
  return between(20ms, std::min<Duration>(longest, range < 6 ? 3s : range < 9 ? 20s : 100s));
}

void World::write_trace(const std::string& text) {
  const auto line = fmt::format("{:9.3f} {}\n", std::chrono::duration<double>(now_.time_since_epoch()).count(), text);
  report_.trace_digest = controller::fingerprint(line, report_.trace_digest);
  if (scenario_.trace == Trace::print) fmt::print("{}", line);
}

void World::violation(Check check, const std::string& message) {
  if (failed()) return;
  if (have_both_won_ && (check == Check::active_twice || check == Check::two_primaries || check == Check::lost_change))
    return count("violations that the remaining risk of a witness excuses");
  log("VIOLATION {}: {}", name_of(check), message);
  if (scenario_.ignored.contains(check))
    ++report_.ignored[check];
  else
    report_.violation = {check, now_, message};
}

}  // namespace relevo::sim
