// Judges the start of a unit that was reported before the settle time had passed, so that the next unit could start.
//
// The unit's monitor runs when the unit exits, and once more at the end of the settle time. If it finds the unit dead,
// the executor reports a second result for the start. The cluster then recovers as it does after any failed start.
#include <algorithm>
#include <utility>

#include "resmgr/executor/core.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {

void Core::judge_early_start(Resource& resource, const Run& run, const ChildDone& done, const UserMessage& reason,
                             Turn& turn) {
  auto& start = resource.early_start;
  if (!run.job.recurring) {
    // A probe that finds the unit running says nothing about the rest of the settle time.
    if (!is_monitor(run.job.operation.task) || done.exit_code != model::ocf_ok) start.reset();
    if (done.settles_at && !run.killed) start = EarlyStart{run.job.operation, *done.settles_at};
    return;
  }
  const auto monitor = resource.recurring.find(*run.job.recurring);
  if (!start || monitor == resource.recurring.end()) return;
  if (done.exit_code == model::ocf_ok && run.started < start->settles_at) {
    monitor->second.due = std::min(monitor->second.due.value_or(Instant::max()), start->settles_at);
    return;
  }
  Job job{std::move(start->operation), 0, {}, turn.now};
  start.reset();
  // The controller would take this result for that of a queued start, or record it after a queued stop had begun.
  if (!done.fails_start || run.killed || has(resource, "start") || has(resource, "stop")) return;
  // The transition of the start has ended. The new call ID makes this the latest entry of the history.
  job.operation.transition_key.clear();
  job.call_id = ++call_id_;
  resource.active = job.operation;
  answer(job, model::ocf_error, model::OpStatus::done, reason, turn);
}

}  // namespace relevo::executor
