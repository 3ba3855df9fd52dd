// Fence calls: list, status, off, on and reboot for one node.
//
// Each device has a queue for these calls that is separate from its queue as a resource. A fence can take minutes. If
// the device's stop waited behind it, the DC would count the stop as failed and fence the healthy node that runs it.
#include <algorithm>

#include "common/message/codes/fencing.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/power_status.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

bool is_power_check(const Operation& op) { return has_purpose(op, model::call_purpose::check_power); }

/// Returns whether both calls are attempts of one fence, and ask the device for the same `off` or `reboot`.
bool is_same_fence_step(const Operation& one, const Operation& other) {
  const auto same_meta = [&](const char* name) {
    return model::value_in(one.meta, name) == model::value_in(other.meta, name);
  };
  return is_off_or_reboot(one) && !one.transition_key.empty() && one.transition_key == other.transition_key &&
         one.task == other.task && one.type == other.type && one.parameters == other.parameters &&
         same_meta("target") && same_meta("port") && same_meta("purpose");
}

}  // namespace

void Core::on(const CancelFenceCalls& in, Turn& turn) {
  const auto is_selected = [&](const Job& job) {
    return in.transition_key.empty() || job.operation.transition_key == in.transition_key;
  };
  for (auto& [device, calls] : fence_calls_) {
    for (const auto& job : calls.queue)
      if (is_selected(job))
        answer(job, model::ocf_unknown, model::OpStatus::cancelled, msg::fencing::call_cancelled(), turn);
    std::erase_if(calls.queue, is_selected);
    // A call that is still reading the agent's metadata has not reached the device either.
    for (auto& run : calls.runs)
      if (is_selected(run.job) && (!run.agent || in.kill_running) && !std::exchange(run.killed, true))
        turn.out.effects.emplace_back(Kill{run.token});
  }
}

void Core::pump(FenceCalls& calls, Turn& turn) {
  while (true) {
    // Power checks go last: they only save time, and one to a dead management board runs until its timeout.
    const auto is_ready = [&](const Job& job) { return job.ready_at <= turn.now; };
    auto next = std::find_if(calls.queue.begin(), calls.queue.end(),
                             [&](const Job& job) { return is_ready(job) && !is_power_check(job.operation); });
    if (next == calls.queue.end()) next = std::find_if(calls.queue.begin(), calls.queue.end(), is_ready);
    if (next == calls.queue.end()) return;
    if (calls.runs.size() >= model::action_limit(next->operation.parameters)) {
      // The device is busy. Running power checks are killed, so that they never delay another call.
      if (is_power_check(next->operation)) return;
      for (auto& run : calls.runs)
        if (is_power_check(run.job.operation) && !std::exchange(run.killed, true))
          turn.out.effects.emplace_back(Kill{run.token});
      return;
    }
    Run run{RunToken{}, std::move(*next), turn.now, turn.wall};
    calls.queue.erase(next);
    run.agent = known_agent(run.job.operation.type);
    run_fence_call(calls, std::move(run), turn);
  }
}

void Core::run_fence_call(FenceCalls& calls, Run run, Turn& turn) {
  if (auto refusal = spawn_fence_agent(run, turn))
    return answer(run.job, refusal->rc, refusal->status, std::move(refusal->reason), turn);
  calls.runs.push_back(std::move(run));
}

/// A job that replaces a dropped one queues its calls behind the call that is still running. They would start before
/// the job learns of that call's success, and fence the target a second time.
void Core::answer_repeated_calls(FenceCalls& calls, const Operation& succeeded, Turn& turn) {
  const auto is_repeat = [&](const Job& job) { return is_same_fence_step(succeeded, job.operation); };
  for (const auto& job : calls.queue)
    if (is_repeat(job)) answer(job, model::ocf_ok, model::OpStatus::done, {}, turn);
  std::erase_if(calls.queue, is_repeat);
}

bool Core::end_fence_call(const ChildDone& done, Turn& turn) {
  for (auto& [device, calls] : fence_calls_) {
    const auto found =
        std::find_if(calls.runs.begin(), calls.runs.end(), [&](const Run& run) { return run.token == done.token; });
    if (found == calls.runs.end()) continue;
    auto run = std::move(*found);
    calls.runs.erase(found);
    const auto& op = run.job.operation;
    const auto masked = accept_output(run, op.task, done, turn);
    if (run.killed) {
      answer(run.job, model::ocf_unknown, model::OpStatus::cancelled, msg::fencing::call_cancelled(), turn);
    } else if (!run.agent && done.found && done.started && !done.timed_out) {
      // This run was the metadata query. The action itself follows.
      run.agent = remember_agent(op.type, done);
      run_fence_call(calls, std::move(run), turn);
    } else {
      auto result = result_of(run, done, outcome_of(fence_to_ocf_result(masked, op), op));
      if (is_power_check(op) && op.task == "status" && run.agent && reports_off(done)) mark_power_off(result);
      const bool has_succeeded = result.status == model::OpStatus::done && result.rc == model::ocf_ok;
      turn.out.effects.emplace_back(std::move(result));
      if (has_succeeded) answer_repeated_calls(calls, op, turn);
    }
    return true;
  }
  return false;
}

}  // namespace relevo::executor
