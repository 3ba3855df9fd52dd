// Carries out the pending fences. The oldest member that is not the target does it, whether or not it is the DC,
// because the DC may be the target.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/failure_grace.hpp"
#include "resmgr/controller/fencing/fence_job.hpp"
#include "resmgr/controller/fencing/power_restorer.hpp"
#include "resmgr/controller/fencing/unfencing_calls.hpp"

namespace relevo::controller {

/// Runs a FenceJob for each pending fence that this node is responsible for.
///
/// The jobs are local state. All members derive the responsible node from the replicated state, so a partition has
/// one such node for each fence. If that node fails, the next one starts the fence from the beginning.
class Fencing {
 public:
  /// Sets the local identity. The instance number is part of each call's key, so results match the right process.
  void set_self(const groups::Member& self, std::uint64_t instance) { self_ = self, instance_ = instance; }
  /// Sets how long a partition that has regained quorum waits before it continues a dispatched fence.
  void set_grace(Duration grace) { grace_ = grace; }
  /// Starts that wait. The target may be about to rejoin, because the fault that cost quorum has just ended.
  void on_quorum(Instant now) { resume_at_ = now + grace_; }
  /// Records that the targets can now get quorum without this partition (rule P2 in docs/internals/safety.md).
  /// A device that has been called already no longer proves that its target runs nothing.
  void on_absences_expired() {
    for (auto& [number, task] : tasks_)
      if (task.action != "on") task.job.mark_outdated();
  }
  /// A paused host hears no node. After a long pause, the target gets another grace period to show that it is back.
  /// Short pauses are ignored, so that an overloaded node still fences.
  void on_pause(Duration length, Instant now) {
    if (2 * length > grace_) resume_at_ = now + grace_;
  }
  /// Sets the least timeout of a call for watchdog fencing. Returns whether it has changed.
  bool set_self_fencing_timeout(std::chrono::seconds timeout) {
    return std::exchange(self_fencing_timeout_, timeout) != timeout;
  }

  /// Sets how long the one of two nodes with the higher ID waits before it writes to the SBD disks.
  void set_disk_delay(std::chrono::seconds delay) { disk_delay_ = delay; }

  /// Starts and advances the jobs. Returns the messages to send: OpRequest for a call, and Fenced for an outcome.
  [[nodiscard]] std::vector<Message> perform(const Replica& replica, const JobContext& context, Instant now,
                                             WallTime wall);
  /// Returns the outlets that the jobs have left off since the last call.
  [[nodiscard]] std::vector<PowerCut> take_power_cuts(const Replica& replica);
  /// Records that a call was ordered and accepted.
  void on_request(const OpRequest& request, const Replica& replica);
  /// Passes the result of a fence agent call to the jobs.
  void on_result(const OpResult& result, Instant now);
  /// Passes a sign of life to the jobs.
  void on_sign(const SignOfLife& sign, Instant now);
  /// Informs the jobs that `node` can no longer run agents.
  void on_departure(const std::string& node, Instant now);
  /// Repeats the unordered calls and the outcomes after a sync, because members discard them during the sync.
  void send_again();
  /// Returns whether this node carries out a fence for which a device has been called.
  [[nodiscard]] bool has_called_device(const Replica& replica) const;
  /// Returns whether a job has sent a call to fence its target, even if that call has not been ordered yet.
  [[nodiscard]] bool has_sent_fence_call() const;
  /// Drops all jobs, and counts the unfencing calls as interrupted. The entries stay pending in the replicated state.
  void on_cluster_lost(Instant now);
  /// Returns the unfencing calls for which a fence may have to wait.
  [[nodiscard]] UnfencingCalls& unfencing_calls() { return unfencing_calls_; }
  [[nodiscard]] const UnfencingCalls& unfencing_calls() const { return unfencing_calls_; }
  /// Returns the first deadline after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  struct Task {
    FenceJob job;
    std::string target, action;
    bool reported = false;         ///< its outcome was sent
    bool has_handed_over = false;  ///< take_power_cuts() has returned its outlets
    bool suspended = false;        ///< the partition lost the right to fence while the job ran
  };
  [[nodiscard]] bool is_responsible(const Replica& replica, const FenceEntry& entry) const;
  Task& begin(const Replica& replica, const JobContext& context, const FenceEntry& entry, Instant now, WallTime wall);
  /// Notes the reboot that a job has begun, before the job is dropped without an outcome.
  void interrupt(std::uint64_t number, const Task& task);
  void advance(Task& task, const FenceEntry& entry, bool is_target_member, Instant now, WallTime wall,
               std::vector<Message>& messages) const;

  groups::Member self_;
  std::uint64_t instance_ = 0;
  /// Changes the keys of new calls, so that a job cannot take over the outdated result of a dropped one.
  std::uint64_t generation_ = 0;
  bool can_minority_act_ = false;  ///< at the last call of perform()
  Duration grace_ = default_failure_grace;
  std::chrono::seconds self_fencing_timeout_{0}, disk_delay_{0};
  Instant resume_at_;                    ///< an interrupted fence makes no fencing call before this
  std::map<std::uint64_t, Task> tasks_;  ///< by entry number
  std::vector<PowerCut> interrupted_reboots_;
  UnfencingCalls unfencing_calls_;
};

}  // namespace relevo::controller
