// The end of a run: its result, what is reported, what is known to be active afterwards.
#include "common/message/codes/executor.hpp"
#include "resmgr/executor/batched.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/services.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::executor {
namespace {

milliseconds between(Instant from, Instant to) {
  return to <= from ? milliseconds(0) : std::chrono::duration_cast<milliseconds>(to - from);
}

}  // namespace

OperationResult Core::result_of(const Run& run, const ChildDone& done, Outcome outcome) {
  OperationResult result;
  result.operation = run.job.operation;
  result.call_id = run.job.call_id;
  result.rc = outcome.rc;
  result.status = outcome.status;
  result.exit_reason = std::move(outcome.reason);
  result.exec_time = std::chrono::duration_cast<milliseconds>(done.run_time);
  result.queue_time = between(run.job.ready_at, run.started);
  result.last_run = result.last_rc_change = run.wall;
  return result;
}

void Core::on(const ChildDone& child, Turn& turn) {
  if (end_fence_call(child, turn)) return;
  const auto owner = runs_.find(child.token);
  if (owner == runs_.end()) {
    turn.out.notes.push_back({Level::warning, msg::executor::unknown_agent_run()});
    return;
  }
  auto& resource = touch(owner->second);
  runs_.erase(owner);
  auto run = std::move(*resource.run);
  resource.run.reset();
  if (run.is_batched) --batched_runs_;
  if (finish_unchanged(resource, run, child, turn)) return;
  // The output waits for the metadata, which names the private parameters.
  if (!run.held_outcome && query_metadata(resource, run, child, turn)) return;
  const auto called = agent_action(run.job.operation);
  if (run.held_outcome) remember_metadata(run, accept_output(run, "meta-data", child, turn), turn);
  const auto in = accept_output(run, called, run.held_outcome.value_or(child), turn);
  // The agent was upgraded. The action of its earlier version may have applied nothing.
  if (called != agent_action(run.job.operation)) return start(resource, std::move(run.job), turn);
  if (is_fence_device(run.job.operation) && continue_device(resource, run, in, turn)) return;

  const auto& op = run.job.operation;
  auto outcome = outcome_of(is_service(op)        ? to_ocf_result(in, op)
                            : is_fence_device(op) ? fence_to_ocf_result(in, op)
                                                  : in,
                            op);
  // The resource may have moved before the agent was killed, so this is a failure and not a cancellation.
  if (run.aborted) outcome = {model::ocf_error, model::OpStatus::error, msg::executor::migration_target_fenced()};
  if (run.killed) outcome = {model::ocf_unknown, model::OpStatus::cancelled, msg::executor::killed_for_urgent_stop()};
  if (!is_fence_device(op)) turn.out.ended = RunEnded{op, outcome.rc, run.started, in.unit};
  finish(resource, run, result_of(run, in, outcome), turn);
  judge_early_start(resource, run, in, outcome.reason, turn);
}

void Core::finish(Resource& resource, const Run& run, OperationResult result, Turn& turn) {
  learn(resource, result);
  note_automatic_unfencing(result);
  note_reload_support(result);
  finish_trigger(resource, run, result, turn);
  if (run.job.recurring) return finish_recurring(resource, *run.job.recurring, std::move(result), turn);
  turn.out.effects.emplace_back(std::move(result));
}

void Core::finish_recurring(Resource& resource, const Key& key, OperationResult result, Turn& turn) {
  const auto it = resource.recurring.find(key);
  if (it == resource.recurring.end()) return;
  auto& entry = it->second;
  if (entry.cancelled) {
    const auto waiting = std::move(entry.waiting_cancels);
    resource.recurring.erase(it);
    for (const auto& job : waiting) answer(job, model::ocf_ok, model::OpStatus::done, {}, turn);
    return;
  }
  const bool changed = result.rc != entry.last_rc || result.status != entry.last_status;
  if (changed) entry.last_change = turn.wall;
  entry.last_rc = result.rc;
  entry.last_status = result.status;
  // A repeat that came during the run has another call id and wants a run of its own.
  const bool repeated = entry.call_id != result.call_id;
  entry.due = repeated ? turn.now : turn.now + key.interval;
  if (!repeated && result.rc == model::ocf_ok && (is_batched(resource, entry.operation) || is_unit_or_check(entry.operation)))
    entry.due = next_batch_time(turn.now, key.interval);
  if (!repeated && (changed || entry.report)) {
    entry.report = false;
    result.last_rc_change = entry.last_change;
    turn.out.effects.emplace_back(std::move(result));
  }
}

void Core::learn(Resource& resource, const OperationResult& result) {
  const auto& op = result.operation;
  const bool had = resource.active.has_value();
  const bool nothing_there = result.status == model::OpStatus::not_installed || result.rc == model::ocf_not_installed;
  if (op.task == "stop" || op.task == "migrate_to") {
    if (result.status == model::OpStatus::done && result.rc == model::ocf_ok) resource.active.reset();
  } else if (is_monitor(op.task)) {
    if (result.status == model::OpStatus::done && result.rc == model::ocf_not_running) {
      resource.active.reset();
    } else if (model::means_running(result.rc) || result.rc == model::ocf_error || result.rc == model::ocf_failed_promoted) {
      // A monitor that cannot tell leaves the doubt: it may run, so an emergency stop must not pass it by.
      // What it was started with stays known: a stop needs it.
      if (!nothing_there && result.status != model::OpStatus::cancelled && !had) resource.active = op;
      if (op.interval.count() == 0 && result.status == model::OpStatus::done && model::means_running(result.rc)) {
        // A probe does not show that a changed secret works, so the stop keeps the one of the start.
        auto found = op;
        for (auto& [name, value] : found.parameters)
          if (model::needs_decryption(value) && resource.active->parameters.contains(name))
            value = resource.active->parameters.at(name);
        adopt_definition(*resource.active, found);
      }
    }
  } else if (op.task == "start" || op.task == "migrate_from") {
    // A start that has failed with any exit code may have left a part of the service running.
    if (result.status != model::OpStatus::not_installed) resource.active = op;
  } else if (model::is_reload(op.task) && result.status == model::OpStatus::done && result.rc == model::ocf_ok) {
    resource.active = op;
  }
}

void Core::answer(const Job& job, int rc, model::OpStatus status, UserMessage reason, Turn& turn) {
  OperationResult result;
  result.operation = job.operation;
  result.call_id = job.call_id;
  result.rc = rc;
  result.status = status;
  result.exit_reason = std::move(reason);
  result.last_run = result.last_rc_change = turn.wall;
  turn.out.effects.emplace_back(std::move(result));
}

}  // namespace relevo::executor
