// Decides which resource runs its next operation.
//
// A step visits only the resources that its input has changed, that are due, or that get a free slot. Two sorted sets
// hold all others, so the cost of a step does not depend on the number of resources.
#include <algorithm>
#include <utility>

#include "resmgr/executor/core.hpp"

namespace relevo::executor {

Core::Resource& Core::touch(const std::string& name) {
  touched_.insert(name);
  return resources_[name];
}

std::optional<Instant> Core::next_deadline() const {
  // The last step has reached RunLimits::starts_per_tick.
  if (has_free_slot()) return last_step_;
  auto next = deadlines_.empty() ? Instant::max() : deadlines_.begin()->first;
  // A fence call that was ready at the last step waits for a running call to end.
  for (const auto& [device, calls] : fence_calls_)
    for (const auto& job : calls.queue)
      if (job.ready_at > last_step_) next = std::min(next, job.ready_at);
  return next == Instant::max() ? std::nullopt : std::optional(next);
}

bool Core::has_free_slot() const {
  if (ready_.empty()) return false;
  // Some slots are reserved, so that agents that hang cannot delay a stop. A late stop would get the node fenced.
  const auto all = options_.limits.runs;
  const auto priority = ready_.begin()->priority;
  if (priority == Priority::batched) return true;
  const auto reserved = priority == Priority::stop ? 0 : all / (priority == Priority::awaited ? 8 : 4);
  return runs_.size() - batched_runs_ < all - reserved;
}

void Core::pump(Turn& turn) {
  for (auto& [device, calls] : fence_calls_) pump(calls, turn);
  std::erase_if(fence_calls_,
                [](const auto& entry) { return entry.second.queue.empty() && entry.second.runs.empty(); });
  for (auto due = deadlines_.begin(); due != deadlines_.end() && due->first <= turn.now; ++due)
    touched_.insert(due->second);
  for (const auto& name : std::exchange(touched_, {})) reschedule(name, turn);
  while (has_free_slot()) {
    if (ready_.begin()->priority != Priority::batched && starts_since_tick_++ >= options_.limits.starts_per_tick) break;
    const auto name = ready_.begin()->resource;
    auto& resource = resources_.at(name);
    const auto first = std::ranges::find_if(resource.queue, [&](const Job& job) { return job.ready_at <= turn.now; });
    if (first != resource.queue.end()) {
      auto job = std::move(*first);
      resource.queue.erase(first);
      start(resource, std::move(job), turn);
    }
    reschedule(name, turn);
  }
}

void Core::queue_due_recurring(Resource& resource, Turn& turn) {
  for (auto& [key, entry] : resource.recurring) {
    if (!entry.due || *entry.due > turn.now) continue;
    // Many fence devices accept only one session, so a periodic monitor is postponed while a fence call is pending.
    if (!entry.report && fence_calls_.contains(entry.operation.resource)) {
      entry.due = turn.now + key.interval;
      continue;
    }
    const bool has_spare = entry.spare && entry.spare->call_id == entry.call_id;
    resource.queue.push_back(has_spare ? std::move(*entry.spare) : Job{entry.operation, entry.call_id, key, {}});
    resource.queue.back().ready_at = *entry.due;
    entry.spare.reset();
    entry.due.reset();
  }
}

Core::Priority Core::priority_of(const Resource& resource, const Job& job) const {
  if (is_batched(resource, job.operation)) return Priority::batched;
  if (job.operation.task == "stop" || job.operation.task == "demote") return Priority::stop;
  if (!job.recurring) return Priority::awaited;
  const auto& entry = resource.recurring.at(*job.recurring);
  return entry.report || resource.trigger.is_pending() ? Priority::awaited : Priority::repeat;
}

void Core::reschedule(const std::string& name, Turn& turn) {
  auto& resource = resources_.at(name);
  deadlines_.erase({resource.deadline, name});
  if (resource.ready) ready_.erase(*resource.ready);
  resource.deadline = Instant::max();
  resource.ready.reset();
  apply_trigger(name, resource, turn);
  queue_due_recurring(resource, turn);
  if (!resource.run && resource.queue.empty() && resource.recurring.empty() && !resource.active) {
    // The rate limit must outlast a stop, because it also slows down a service that crashes after each start.
    resource.deadline = resource.trigger.refilled_at();
    if (resource.deadline <= turn.now) {
      resources_.erase(name);
      return;
    }
  }
  if (const auto due = resource.trigger.due(); due && *due > turn.now) resource.deadline = *due;
  for (const auto& [key, entry] : resource.recurring)
    if (entry.due) resource.deadline = std::min(resource.deadline, *entry.due);
  for (const auto& job : resource.queue) {
    if (resource.run) break;  // the queue moves when the run ends
    if (job.ready_at > turn.now) {
      resource.deadline = std::min(resource.deadline, job.ready_at);
    } else if (Ready ready{priority_of(resource, job), job.ready_at, name};
               !resource.ready || ready < *resource.ready) {
      resource.ready = std::move(ready);
    }
  }
  if (resource.deadline != Instant::max()) deadlines_.emplace(resource.deadline, name);
  if (resource.ready) ready_.insert(*resource.ready);
}

}  // namespace relevo::executor
