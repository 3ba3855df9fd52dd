// Selects the operations of virtual IPs that the shell runs in batches, without a process.
#include "resmgr/executor/batched.hpp"

#include "resmgr/executor/core.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/batched_address.hpp"

namespace relevo::executor {

bool is_plain_address(const Operation& op) {
  return model::is_builtin_address_agent(op.klass, op.provider, op.type) && !op.meta.contains("clone_max") &&
         !op.meta.contains("clone-max") && model::are_batchable(op.parameters);
}

bool is_unit_or_check(const Operation& op) {
  return op.klass == "systemd" || (op.provider == "relevo" && op.type == "healthcheck");
}

Instant next_batch_time(Instant now, Duration interval) { return now + interval - now.time_since_epoch() % interval; }

namespace {

/// Returns the operation whose agent and parameters apply. A stop uses those of the start.
const Operation* effective_definition(const std::optional<Operation>& active, const Operation& op) {
  return active && op.task == "stop" ? &*active : &op;
}

}  // namespace

bool Core::is_batched(const Resource& resource, const Operation& op) const {
  return options_.batches_addresses && (is_monitor(op.task) || op.task == "start" || op.task == "stop") &&
         is_plain_address(*effective_definition(resource.active, op));
}

void Core::start_batched(Resource& resource, Job job, Turn& turn) {
  const auto& op = job.operation;
  const auto& definition = *effective_definition(resource.active, op);
  const RunToken token{next_token_++};
  runs_.emplace_hint(runs_.end(), token, op.resource);
  ++batched_runs_;
  Spawn spawn{token, definition.klass, definition.provider, definition.type, op.task, {}, op.timeout, op.resource};
  spawn.recurring = op.interval.count() > 0;
  spawn.is_batched = true;
  // IPaddr2 reads only this part of agent_environment().
  spawn.environment.emplace("OCF_RESOURCE_INSTANCE", op.resource);
  for (const auto& [name, value] : definition.parameters) spawn.environment.emplace("OCF_RESKEY_" + name, value);
  if (spawn.recurring) spawn.environment.emplace("OCF_RESKEY_CRM_meta_interval", std::to_string(op.interval.count()));
  turn.out.effects.emplace_back(std::move(spawn));
  auto& run = resource.run.emplace(Run{token, std::move(job), turn.now, turn.wall});
  run.is_batched = true;
  begin_trigger(resource, run, turn);
}

bool Core::finish_unchanged(Resource& resource, Run& run, const ChildDone& done, Turn& turn) {
  if (!run.is_batched || !run.job.recurring || run.killed || !run.event.empty() || done.exit_code != model::ocf_ok ||
      !resource.active)
    return false;
  const auto found = resource.recurring.find(*run.job.recurring);
  if (found == resource.recurring.end()) return false;
  auto& entry = found->second;
  if (entry.cancelled || entry.report || entry.last_rc != model::ocf_ok || entry.last_status != model::OpStatus::done)
    return false;
  entry.due = next_batch_time(turn.now, found->first.interval);
  const auto& op = run.job.operation;
  // An address has no process to search for, so nothing reads its parameters.
  turn.out.ended = RunEnded{
      {op.resource, op.klass, op.provider, op.type, op.task, op.interval, op.timeout, {}, {}, {}, op.expected_rc, {}},
      model::ocf_ok,
      run.started,
      {}};
  entry.spare = std::move(run.job);
  return true;
}

}  // namespace relevo::executor
