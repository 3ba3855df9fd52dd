// Operations on a fence device as a resource: probe, start, monitor and stop. Calls that fence a node are in
// fence_calls.cpp.
//
// A device is "started" when its monitor has succeeded on this node, which only this process knows. One operation may
// take several runs of the agent: the first one reads the metadata.
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::executor {
namespace {

/// The minimum timeout of a run. No retry is started if less time remains.
constexpr std::chrono::seconds shortest_attempt{1};
/// A probe's result does not depend on the metadata, so an agent that hangs must not delay it for long.
constexpr std::chrono::seconds probe_metadata_timeout{5};

bool is_probe(const Operation& op) { return op.task == "monitor" && op.interval.count() == 0; }

}  // namespace

std::optional<FenceAgent> Core::known_agent(const std::string& type) const {
  if (model::is_glue_plugin(type)) return glue_plugin_agent();
  const auto known = fence_agents_.find(type);
  return known == fence_agents_.end() ? std::nullopt : std::optional(known->second);
}

FenceAgent Core::remember_agent(const std::string& type, const ChildDone& done) {
  // If the output is not valid metadata, the cached copy stays. Without one, the agent may be asked for any action.
  if (auto agent = read_fence_agent(done.out)) fence_agents_[type] = std::move(*agent);
  return known_agent(type).value_or(FenceAgent{});
}

std::optional<Core::Refusal> Core::spawn_fence_agent(Run& run, Turn& turn) {
  auto op = run.job.operation;
  const auto decrypted = secrets::substitute(secret_keys_, op.resource, op.parameters);
  Spawn spawn{RunToken{next_token_++}, op.klass, op.provider, op.type, op.task, fence_environment(options_)};
  if (run.agent) {
    if (auto usable = check_action(op, *run.agent, options_.node_name); !usable)
      return Refusal{model::ocf_unimplemented, model::OpStatus::not_supported, usable.error().reason};
    if (auto prepared = prepare_call(op, *run.agent, spawn); !prepared)
      return Refusal{model::ocf_not_configured, model::OpStatus::done, prepared.error().reason};
    ++run.attempt;
  } else {
    spawn.arguments = {"-o", "metadata"};
  }
  // The metadata query and all attempts share the operation's timeout.
  spawn.timeout = std::max<milliseconds>(std::chrono::ceil<milliseconds>(run.started + timeout_of(op) - turn.now),
                                         shortest_attempt);
  if (is_probe(op)) spawn.timeout = std::min<milliseconds>(spawn.timeout, probe_metadata_timeout);
  spawn.output_limit = fence_output_limit;
  spawn.resource = op.resource;
  spawn.recurring = op.interval.count() > 0;
  run.mask = secrets::OutputMask(op.parameters, decrypted.values);
  run.token = spawn.token;
  turn.out.effects.emplace_back(std::move(spawn));
  return std::nullopt;
}

void Core::start_device(Resource& resource, Job job, Turn& turn) {
  auto& run = resource.run.emplace(Run{RunToken{}, std::move(job), turn.now, turn.wall});
  const auto& op = run.job.operation;
  if (op.task == "stop") return end_device(resource, model::ocf_ok, model::OpStatus::done, {}, turn);
  // fence_sbd without `devices` stands for the disks in SBD_DEVICE, which only the membership daemon uses.
  if (model::is_built_in_fence_agent(op.type) || (model::is_sbd_agent(op.type) && !op.parameters.contains("devices"))) {
    const int rc = is_probe(op) && !resource.active ? model::ocf_not_running : model::ocf_ok;
    return end_device(resource, rc, model::OpStatus::done, {}, turn);
  }
  // A start reads the metadata again, because the agent may have been upgraded. Fence calls use the old copy meanwhile.
  if (op.task != "start" || model::is_glue_plugin(op.type)) run.agent = known_agent(op.type);
  run_device(resource, turn);
}

void Core::run_device(Resource& resource, Turn& turn) {
  auto& run = *resource.run;
  // Every node probes every device. The probe only caches the metadata, so that a fence call need not wait for it.
  if (is_probe(run.job.operation) && run.agent)
    return end_device(resource, resource.active ? model::ocf_ok : model::ocf_not_running, model::OpStatus::done, {},
                      turn);
  if (auto refusal = spawn_fence_agent(run, turn))
    return end_device(resource, refusal->rc, refusal->status, std::move(refusal->reason), turn);
  runs_[run.token] = run.job.operation.resource;
}

bool Core::continue_device(Resource& resource, Run& run, const ChildDone& done, Turn& turn) {
  const auto& op = run.job.operation;
  const bool has_run = done.found && done.started && !done.timed_out;
  if (run.killed || (!has_run && !is_probe(op))) return false;
  // After the metadata query, the action runs. A failed action is retried while attempts and time remain.
  if (!run.agent) {
    run.agent = remember_agent(op.type, done);
  } else if (done.exit_code == 0 || run.attempt >= attempts_of(op) ||
             turn.now + shortest_attempt > run.started + timeout_of(op)) {
    return false;
  }
  resource.run = std::move(run);
  run_device(resource, turn);
  return true;
}

void Core::end_device(Resource& resource, int rc, model::OpStatus status, UserMessage reason, Turn& turn) {
  const auto run = std::move(*resource.run);
  resource.run.reset();
  OperationResult result;
  result.operation = run.job.operation;
  result.call_id = run.job.call_id;
  result.rc = rc;
  result.status = status;
  result.exit_reason = std::move(reason);
  result.last_run = result.last_rc_change = run.wall;
  finish(resource, run, std::move(result), turn);
}

void Core::note_automatic_unfencing(OperationResult& result) const {
  // The scheduler cannot read metadata, so the flag is passed to it in the operation history.
  const auto& op = result.operation;
  const bool succeeded =
      result.status == model::OpStatus::done && (result.rc == model::ocf_ok || result.rc == model::ocf_not_running);
  if (!is_fence_device(op) || !succeeded || op.interval.count() > 0) return;
  if (const auto agent = known_agent(op.type); agent && agent->automatic)
    result.exit_reason = verbatim(model::automatic_unfencing_reason);
}

}  // namespace relevo::executor
