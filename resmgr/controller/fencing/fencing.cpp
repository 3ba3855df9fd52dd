// Starts a job for each pending fence that this node is responsible for, and reports its outcome.
#include "resmgr/controller/fencing/fencing.hpp"

#include <utility>

#include "common/message/codes/controller.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/fencer/delays.hpp"
#include "resmgr/model/feature_level.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// Returns whether an `on` could undo a fence. The plan may be older than the node's doubt, so that is checked again.
bool forbids_unfencing(const Replica& replica, NodeId node) {
  const auto value = [&](std::string_view name) {
    return attributes::transient(replica.cib(), replica.uuid_of(node), name);
  };
  const auto doubt = value(model::storage_doubt_attribute);
  return doubt == model::storage_doubt::provisional || doubt == model::storage_doubt::contested ||
         (doubt == model::storage_doubt::unknown && !value(model::revoked_unfencing_attribute));
}

}  // namespace

bool Fencing::is_responsible(const Replica& replica, const FenceEntry& entry) const {
  return entry.record.state == model::FenceState::pending && replica.fencer_of(entry.record.target) == self_;
}

bool Fencing::has_called_device(const Replica& replica) const {
  return std::ranges::any_of(replica.fences().entries(), [this](const FenceEntry& entry) {
    return entry.is_pending_fence() && entry.dispatched && tasks_.contains(entry.number);
  });
}

bool Fencing::has_sent_fence_call() const {
  return std::ranges::any_of(tasks_, [](const auto& task) { return task.second.job.has_sent_fence_call(); });
}

Fencing::Task& Fencing::begin(const Replica& replica, const JobContext& context, const FenceEntry& entry, Instant now,
                              WallTime wall) {
  fencer::JobRequest job_request{entry.record.target, entry.record.action, entry.delay, entry.timeout, wall};
  job_request.self_fencing_timeout = self_fencing_timeout_;
  if (const auto* failed = replica.failed_unfencing(entry.record.target)) {
    const auto usual_timeout = std::chrono::ceil<std::chrono::milliseconds>(replica.option("stonith-timeout"));
    job_request.failed_unfencing = {
        std::chrono::seconds(std::max<std::int64_t>(0, wall.seconds - failed->record.at.seconds)),
        failed->timeout.count() > 0 ? failed->timeout : usual_timeout};
  }
  if (const auto call = unfencing_calls_.interrupted(entry.record.target, now)) {
    const auto failed = job_request.failed_unfencing.value_or(*call);
    job_request.failed_unfencing = {std::min(failed.age, call->age), std::max(failed.timeout, call->timeout)};
  }
  const auto target = replica.node_of(entry.record.target);
  job_request.tests_devices = !entry.planned && target && replica.is_member(*target);
  job_request.must_stop_target =
      entry.planned && entry.record.action != "on" && context.targets_to_stop.contains(entry.record.target);
  // Rule P13. A node that still has its access needs no `on`, and any other must not get one yet.
  if (entry.record.action == "on" && entry.planned && target && forbids_unfencing(replica, *target))
    job_request.purpose = fencer::Purpose::check_access;
  job_request.owner_restores_power = replica.level() >= model::level_of_0_5;
  job_request.needs_target_back = target && !replica.has_quorum_without(*target);
  if (entry.planned && entry.record.action != "on" && replica.quorum().two_node) {
    const auto race = fencer::race_between(context.configuration, replica.name_of(self_.node), entry.record.target,
                                           disk_delay_, wall);
    // Rule P16. Both of two nodes keep quorum. If one won the race that has no network or can run nothing, the service
    // would be on neither. It still fences in the end: the peer may have failed, and taken a direct cable's carrier.
    job_request.extra_delay = race.yielding_delay * (int{!context.has_carrier} + int{!context.can_serve});
    job_request.is_race_decided = race.is_decided;
  }
  FenceJob job(replica, context, std::move(job_request), fence_key(entry.number, instance_ + generation_),
               instance_ ^ entry.number, now);
  return tasks_.emplace(entry.number, Task{std::move(job), entry.record.target, entry.record.action}).first->second;
}

std::vector<Message> Fencing::perform(const Replica& replica, const JobContext& context, Instant now, WallTime wall) {
  can_minority_act_ = replica.can_minority_act();
  // A job ends when its entry has ended or another node has become responsible. Two nodes must not drive one fence.
  std::erase_if(tasks_, [&](const auto& task) {
    const auto* entry = replica.fences().find(task.first);
    // After a merge, the number can belong to another fence. The outcome of this job would prove nothing about that.
    const bool is_lost =
        entry == nullptr || entry->record.target != task.second.target || entry->record.action != task.second.action;
    if (is_lost) interrupt(task.first, task.second);
    return is_lost || !is_responsible(replica, *entry);
  });
  if (!replica.may_fence()) {
    // A partition without the right to fence sends nothing, or a minority could power off the majority.
    // The jobs are kept, because a device that was called may still answer. With an arbiter, quorum is lost briefly
    // when the fence takes effect. Starting again would then power the target off twice.
    for (auto& [number, task] : tasks_) {
      task.suspended = true;
      // Rule P14. The job must reach its outcome, because the node that it has switched off may be the missing vote.
      if (task.job.has_fenced()) task.job.on_time(now);
    }
    return {};
  }
  std::vector<Message> messages;
  for (const auto& entry : replica.fences().entries()) {
    if (!is_responsible(replica, entry)) continue;
    const auto known = tasks_.find(entry.number);
    if (known == tasks_.end() && entry.returned) {
      // The target has rejoined, and this node has no job for the entry. Another node may have begun the fence, but
      // its progress is unknown. A new job could power off a healthy member, so the fence is reported as failed.
      // That is safe, because a failed fence releases no resources.
      messages.emplace_back(Fenced{entry.number, false, "", "", msg::controller::fence_target_returned(), wall});
      continue;
    }
    auto& task = known == tasks_.end() ? begin(replica, context, entry, now, wall) : known->second;
    const auto target = replica.node_of(entry.record.target);
    if (target && replica.has_rebooted(entry, *target)) task.job.on_target_rebooted(now);
    advance(task, entry, target && replica.is_member(*target), now, wall, messages);
    task.job.send_verdicts(replica, entry.fenced_incarnation.boot, messages);
  }
  return messages;
}

void Fencing::advance(Task& task, const FenceEntry& entry, bool is_target_member, Instant now, WallTime wall,
                      std::vector<Message>& messages) const {
  auto& job = task.job;
  if (std::exchange(task.suspended, false)) {
    // Members reject calls while the partition may not fence, and an outcome that was sent may not have been applied.
    // Repeating an outcome is harmless, because only the first one finds the entry pending.
    task.reported = false;
    job.send_again();
  }
  if (task.reported) return;
  // The checks below assume that no other call is running while one is about to be sent.
  if (entry.planned && entry.returned) job.forbid_overlap();
  job.on_time(now);
  const auto& outcome = job.outcome();
  // A planned fence makes no further `off` or `reboot` call once its target has rejoined: no retry, no next device and
  // no next level. The target has reported its resources in the sync, so their state is known again. If one of its
  // power supplies is already off, that one is switched on again. An administrator's fence continues.
  if (entry.planned && entry.returned && job.has_fenced() && job.is_about_to_fence()) job.withdraw(now);
  // A call that has already been sent may still take effect, so the entry stays pending until that call has ended.
  // The fence then counts as canceled, unless a device has failed. That failure stays in the history.
  const bool is_obsolete = entry.planned && entry.returned && !job.has_fenced();
  if (is_obsolete && (outcome || job.is_about_to_fence())) {
    const auto reason = outcome ? outcome->reason : msg::controller::fence_target_returned();
    messages.emplace_back(Fenced{entry.number, false, "", "", reason, wall, !job.has_failed_call()});
    task.reported = true;
  } else if (outcome && outcome->success && job.is_outdated() && !is_target_member) {
    // The target may have booted, taken the arbiter's vote and started resources. The DC requests another fence.
    messages.emplace_back(Fenced{entry.number, false, "", "", msg::controller::fence_outdated(), wall});
    task.reported = true;
  } else if (outcome) {
    messages.emplace_back(Fenced{entry.number, outcome->success, outcome->node, outcome->devices, outcome->reason, wall,
                                 false, outcome->self_fenced});
    task.reported = true;
  } else if ((!entry.dispatched && !entry.planned) || now >= resume_at_ || !job.is_about_to_fence()) {
    // The condition holds back an `off` or `reboot` just after quorum has returned or a long pause has ended. The
    // target then gets a full grace period to rejoin. The first call of an administrator's fence does not wait.
    job.send(messages, wall);
  }
}

void Fencing::interrupt(std::uint64_t number, const Task& task) {
  const auto& job = task.job;
  if (task.has_handed_over || job.begun_reboots().empty()) return;
  interrupted_reboots_.push_back(
      {.node = job.target(), .fence = number, .outlets = job.begun_reboots(), .origin = PowerCut::Origin::dropped_job});
}

void Fencing::on_cluster_lost(Instant now) {
  if (can_minority_act_ && !tasks_.empty()) ++generation_;
  for (const auto& [number, task] : tasks_) interrupt(number, task);
  tasks_.clear();
  unfencing_calls_.on_cluster_lost(now);
}

std::vector<PowerCut> Fencing::take_power_cuts(const Replica& replica) {
  auto cuts = std::exchange(interrupted_reboots_, {});
  for (auto& [number, task] : tasks_) {
    const auto& outcome = task.job.outcome();
    const auto node = replica.node_of(task.target);
    if (outcome && !outcome->outlets.empty() && node && !std::exchange(task.has_handed_over, true))
      cuts.push_back({*node, number, outcome->outlets,
                      outcome->self_fenced ? PowerCut::Origin::watchdog_fence : PowerCut::Origin::power_fence});
  }
  return cuts;
}

void Fencing::on_request(const OpRequest& request, const Replica& replica) {
  unfencing_calls_.on_request(request, replica);
  for (auto& [number, task] : tasks_) task.job.on_request(request);
}

void Fencing::on_result(const OpResult& result, Instant now) {
  unfencing_calls_.on_result(result, now);
  for (auto& [number, task] : tasks_) task.job.on_result(result, now);
}

void Fencing::on_sign(const SignOfLife& sign, Instant now) {
  for (auto& [number, task] : tasks_) task.job.on_sign(sign, now);
}

void Fencing::on_departure(const std::string& node, Instant now) {
  unfencing_calls_.on_departure(node, now);
  for (auto& [number, task] : tasks_) task.job.on_departure(node, now);
}

void Fencing::send_again() {
  for (auto& [number, task] : tasks_) {
    task.reported = false;
    task.job.send_again();
  }
}

std::optional<Instant> Fencing::next_deadline(Instant last_step) const {
  std::optional<Instant> next;
  for (const auto& [number, task] : tasks_)
    for (const auto due : {task.job.next_deadline(), std::optional(resume_at_)})
      if (due && *due > last_step && (!next || *due < *next)) next = due;
  return next;
}

}  // namespace relevo::controller
