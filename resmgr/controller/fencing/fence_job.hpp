// Runs one fencer::Job in the cluster. Each fence agent call is multicast as an OpRequest, so every member sees it at
// the same position in the total order, and the named node executes it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/fencing/target_watch.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/fencer/fencer.hpp"

namespace relevo::controller {

/// Keeps each call of a fencer::Job until it has been ordered, so that the owner can delay it or send it again.
class FenceJob {
 public:
  /// Starts the job. The synced members may run its agents. `key` becomes the transition key of every call.
  FenceJob(const Replica& replica, const JobContext& context, fencer::JobRequest job_request, const std::string& key,
           std::uint64_t seed, Instant now);

  /// Advances the job's delays and timeouts.
  void on_time(Instant now) { queue(job_.on_time(now)); }
  /// Processes a sign of life. Ignores the signs of other nodes.
  void on_sign(const SignOfLife& sign, Instant now) {
    if (sign.node == target_) queue(job_.on_sign(sign, now));
  }
  /// See fencer::Job::on_target_rebooted().
  void on_target_rebooted(Instant now) { queue(job_.on_target_rebooted(now)); }
  /// Appends what the job has learned about its devices since the last call. `boot` is the one that it fences.
  void send_verdicts(const Replica& replica, const std::string& boot, std::vector<Message>& messages);
  /// Records that a call was ordered and accepted. Its node executes it, so it is never sent again.
  void on_request(const OpRequest& request);
  /// Processes the result of a call. Ignores the results of other jobs.
  void on_result(const OpResult& message, Instant now);
  /// Drops the calls for a node that has left. The job chooses another node for them.
  void on_departure(const std::string& node, Instant now);
  /// Aborts the fence and restores the power that the current level has cut. Does nothing once a storage device has
  /// acted.
  void withdraw(Instant now) {
    if (job_.can_withdraw()) queue(job_.withdraw(now));
  }
  /// Records that the calls so far prove nothing any more. That ends when a level begins again with its first device.
  void mark_outdated() {
    is_outdated_ = true;
    forbid_overlap();
  }
  /// See fencer::Job::forbid_overlap().
  void forbid_overlap() {
    job_.forbid_overlap();
    queue({});
  }
  [[nodiscard]] bool is_outdated() const { return is_outdated_; }
  /// Marks the unordered calls as unsent. Members discard a call that arrives during a sync or without quorum.
  void send_again();
  /// Appends the calls that have not been sent yet.
  void send(std::vector<Message>& messages, WallTime wall);

  /// Returns whether an `off` or `reboot` is waiting to be sent.
  [[nodiscard]] bool is_about_to_fence() const;
  /// See fencer::Job::has_sent_fence_call().
  [[nodiscard]] bool has_sent_fence_call() const { return job_.has_sent_fence_call(); }
  /// Returns whether any `off` or `reboot` has succeeded. Its level may still be incomplete.
  [[nodiscard]] bool has_fenced() const { return has_fenced_; }
  /// Returns whether any `off` or `reboot` has failed. A canceled call does not count.
  [[nodiscard]] bool has_failed_call() const { return has_failed_call_; }
  /// Returns the devices that have been given an `off` in place of a `reboot`.
  [[nodiscard]] const std::vector<std::string>& begun_reboots() const { return begun_reboots_; }
  [[nodiscard]] NodeId target() const { return target_; }
  /// Returns the result, or nothing while the job is running.
  [[nodiscard]] const std::optional<fencer::Outcome>& outcome() const { return job_.outcome(); }
  [[nodiscard]] std::optional<Instant> next_deadline() const;

 private:
  struct QueuedCall {
    fencer::Call call;
    bool sent = false;
  };
  void queue(std::vector<fencer::Call> calls);

  std::string key_;
  NodeId target_;
  bool is_test_ = false;  ///< see fencer::JobRequest::tests_devices
  fencer::Job job_;
  std::vector<QueuedCall> calls_;  ///< the calls that have not been ordered yet
  std::vector<std::string> begun_reboots_;
  bool has_fenced_ = false, has_failed_call_ = false, is_outdated_ = false;
};

}  // namespace relevo::controller
