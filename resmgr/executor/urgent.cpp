// What cannot wait for its turn: urgent operations, and states seen from outside.
#include <algorithm>

#include "common/message/codes/executor.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {

void Core::make_way(Resource& resource, const std::string& task, Turn& turn) {
  cancel_all_recurring(resource, turn);
  drop_queue(resource, turn);
  if (!resource.run || resource.run->killed) return;
  // A stop is never ended for anything; it copes with a start of which only half was done.
  const auto& running = resource.run->job.operation.task;
  if (running == "stop" || running == task) return;
  resource.run->killed = true;
  turn.out.effects.emplace_back(Kill{resource.run->token});
}

void Core::drop_queue(Resource& resource, Turn& turn) {
  std::deque<Job> kept;
  for (auto& job : resource.queue) {
    if (job.operation.task == "stop") {
      job.ready_at = std::min(job.ready_at, turn.now);
      kept.push_back(std::move(job));
    } else if (!job.recurring) {
      answer(job, model::ocf_unknown, model::OpStatus::cancelled, msg::executor::dropped_for_urgent_stop(), turn);
    }
  }
  resource.queue = std::move(kept);
}

void Core::on(const AbortMigration& in, Turn& turn) {
  if (!resources_.contains(in.resource)) return;
  auto& resource = touch(in.resource);
  const auto is_migration = [](const Job& job) { return job.operation.task == "migrate_to"; };
  for (const auto& job : resource.queue)
    if (is_migration(job))
      answer(job, model::ocf_error, model::OpStatus::error, msg::executor::migration_target_fenced(), turn);
  std::erase_if(resource.queue, is_migration);
  if (!resource.run || !is_migration(resource.run->job) || resource.run->killed || resource.run->aborted) return;
  resource.run->aborted = true;
  turn.out.effects.emplace_back(Kill{resource.run->token});
}

void Core::on(const Observe& in, Turn& turn) {
  const auto it = resources_.find(in.resource);
  if (it == resources_.end() || !it->second.active || has(it->second, "stop")) return;
  auto& resource = touch(in.resource);
  OperationResult result;
  result.rc = in.rc;
  result.status = model::OpStatus::done;
  result.exit_reason = in.reason;
  result.last_run = result.last_rc_change = turn.wall;
  for (auto& [key, entry] : resource.recurring) {
    if (key.task != "monitor" || entry.cancelled) continue;
    result.operation = entry.operation;
    result.call_id = entry.call_id;
    entry.last_rc = in.rc;
    entry.last_status = model::OpStatus::done;
    entry.last_change = turn.wall;
    break;
  }
  if (result.operation.task.empty()) {
    result.operation = *resource.active;
    result.operation.task = "monitor";
    result.operation.interval = milliseconds(0);
    result.operation.transition_key.clear();
    result.call_id = ++call_id_;
  }
  learn(resource, result);
  turn.out.effects.emplace_back(std::move(result));
}

}  // namespace relevo::executor
