// Agent processes, and the resource agents: what each operation does to the true state of a service.
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

using model::ocf_error;
using model::ocf_not_running;
using model::ocf_ok;
using model::ocf_promoted;

/// An agent that hangs gives up after this time, unless it has been killed.
constexpr Duration hang_time = 10min;

}  // namespace

void World::spawn_agent(Host& host, const executor::Spawn& spawn) {
  const auto id = ++last_id_;
  auto& run = host.agents[id];
  run.token = spawn.token;
  run.generation = host.generation;
  run.resource = spawn.resource.substr(0, spawn.resource.find(':'));
  run.action = spawn.task;
  run.is_fence_agent = spawn.klass == "stonith";
  run.recurring = spawn.recurring;
  run.started = now_;
  if (run.action == "migrate_to")
    for (const auto& [node, target] : hosts_)
      if (target.name == spawn.environment.at("OCF_RESKEY_CRM_meta_migrate_target")) run.migration_target = node;
  // The daemon enforces the timeout, so an agent that outlives the daemon has none.
  on_process(host, spawn.timeout, [this, &host, id] { kill_agent(host, id, true); });
  if (run.is_fence_agent)
    begin_fence_agent(host, id, spawn);
  else if (run.migration_target)
    begin_migration(host, id);
  else
    begin_operation(host, id);
}

void World::on_agent(Host& host, RunId id, Duration delay, Event event) {
  on_host(host, delay, [&host, id, event = std::move(event)] {
    if (host.agents.contains(id)) event();
  });
}

void World::exit_agent(Host& host, RunId id, executor::ChildDone done) {
  const auto run = std::move(host.agents.extract(id).mapped());
  if (run.generation != host.generation) return;
  done.token = run.token;
  done.run_time = now_ - run.started;
  on_process(host, 0s, [this, &host, done = std::move(done)] { feed_executor(host, done); });
}

void World::exit_agent(Host& host, RunId id, int exit_code, std::string output) {
  executor::ChildDone done;
  done.exit_code = exit_code;
  done.out = std::move(output);
  exit_agent(host, id, std::move(done));
}

void World::kill_agent(Host& host, RunId id, bool timed_out) {
  const auto found = host.agents.find(id);
  if (found == host.agents.end()) return;
  const auto& run = found->second;
  log("  {}: {} {} is killed{}", host.name, run.action, run.resource, timed_out ? " after its timeout" : "");
  if (!run.target && (timed_out || !run.recurring)) failure_injected_ = true;
  if (!run.is_fence_agent) apply_operation(host, run, rng_.chance(1, 2));
  if (timed_out && run.action == "stop") host.evidence.stop_failed = true;
  executor::ChildDone done;
  done.timed_out = timed_out;
  done.signal = 9;
  exit_agent(host, id, std::move(done));
}

void World::begin_operation(Host& host, RunId id) {
  const auto& run = host.agents.at(id);
  if (!run.recurring) log("  {}: {} {} begins", host.name, run.action, run.resource);
  const auto& behavior = scenario_.agents;
  const bool activates = run.action == "start" || run.action == "promote";
  const bool deactivates = run.action == "stop" || run.action == "demote";
  if (activates || deactivates) check_operation(host, run);
  // A virtual IP counts from the moment that it is on the interface. Any other service counts from now.
  if (activates && scenario_.has_fencing()) {
    auto& service = host.services[run.resource];
    (run.action == "start" ? service.active : service.primary) = true;
    check_limits(run.resource);
  }
  const bool succeeds = !(activates && fails(behavior.start_fails)) && !(deactivates && fails(behavior.stop_fails));
  auto time = host.agent_time ? *host.agent_time + between(0ms, 3ms)
                              : draw_duration(behavior.slow, scenario_.has_fencing() ? 100s : 3s);
  if (!succeeds && scenario_.has_fencing() && rng_.chance(1, 4)) time = hang_time;
  // This bug shows only if an isolated node stops more slowly than the others take over.
  if (planted(PlantedBug::holdings_ignored) && deactivates && !bus_.at(host.id).quorum.quorate) time = 100s;
  on_agent(host, id, time, [this, &host, id, succeeds] { end_operation(host, id, succeeds); });
}

void World::end_operation(Host& host, RunId id, bool succeeds) {
  const auto& run = host.agents.at(id);
  const bool is_database = run.resource == database;
  if (run.action == "monitor") {
    const int result = monitor_result(host, run.resource);
    if (is_database && model::means_running(result) && host.services.at(run.resource).score_missing)
      return set_promotion_score(host, id, false, result);
    return exit_agent(host, id, result);
  }
  const bool activates = run.action == "start" || run.action == "promote";
  const bool possible = (!activates || (has_storage_access(host) && !host.unstartable.contains(run.resource))) &&
                        (run.action == "start" || run.action == "stop" || host.services[run.resource].running);
  succeeds = succeeds && possible;
  // A start or promote that fails may still have taken effect.
  apply_operation(host, run, succeeds || (activates && possible && rng_.chance(1, 2)));
  // No cluster can cope with a stop that falsely reports success, so only a start reports that.
  const bool misreports = (succeeds || run.action == "start") && fails(scenario_.agents.wrong_result);
  if (!succeeds || misreports) failure_injected_ = true;
  if (succeeds == misreports) {
    count("failed operations");
    if (run.action == "stop") host.evidence.stop_failed = true;
    return exit_agent(host, id, ocf_error);
  }
  if (is_database && (run.action == "start" || run.action == "stop"))
    return set_promotion_score(host, id, run.action == "stop", ocf_ok);
  exit_agent(host, id, ocf_ok);
}

void World::apply_operation(Host& host, const AgentRun& run, bool takes_effect) {
  auto& service = host.services[run.resource];
  if (run.action == "start") {
    if (takes_effect) {
      count("starts");
      service.running = true;
      service.score_missing = run.resource == database;
      if (host.kernel) host.kernel->start(run.resource);
    }
    service.active = service.running;
    check_limits(run.resource);
  } else if (run.action == "promote") {
    if (takes_effect && service.running) {
      count("promotions");
      service.promoted = true;
    }
    service.primary = service.promoted;
    check_limits(run.resource);
  } else if (run.action == "demote" && takes_effect) {
    service.primary = service.promoted = false;
  } else if (run.action == "stop" && takes_effect) {
    if (host.kernel) host.kernel->stop(run.resource);
    service = {};
    if (run.resource == guest) host.incoming_from.reset();
  } else if (run.migration_target && takes_effect) {
    hand_over(host, run);
  }
}

/// The agent calls crm_attribute and waits for the answer, as real agents do in their start and stop actions.
void World::set_promotion_score(Host& host, RunId id, bool remove, int exit_code) {
  controller::AttributeRequest attribute;
  attribute.name = fmt::format("master-{}", database);
  if (!remove) attribute.value = std::to_string(scenario_.ranked_scores ? 10 * host.id.value : 5);
  const auto finish = [this, &host, id, exit_code](Duration delay) {
    on_agent(host, id, delay, [this, &host, id, exit_code] { exit_agent(host, id, exit_code); });
  };
  // The command fails at once without a daemon. It has its own timeout in case the daemon dies or does not answer.
  finish(host.process ? 10s : 0s);
  request(host, std::move(attribute), [this, &host, id, finish](const controller::Answer& answer) {
    if (!host.agents.contains(id)) return;
    if (!std::holds_alternative<Error>(answer)) host.services[database].score_missing = false;
    finish(between(0ms, 2ms));
  });
}

int World::monitor_result(Host& host, const std::string& resource) {
  expire_leases(host);
  const auto found = host.services.find(resource);
  if (found == host.services.end() || !found->second.running) return ocf_not_running;
  if (found->second.is_faulty) return ocf_error;
  if (planted(PlantedBug::monitor_misreports) && rng_.chance(1, 50)) return ocf_error;
  if (has_storage_access(host)) return found->second.promoted ? ocf_promoted : ocf_ok;
  failure_injected_ = true;
  return ocf_error;
}

bool World::has_storage_access(const Host& host) const { return !scenario_.has_storage() || host.has_storage_key; }

}  // namespace relevo::sim
