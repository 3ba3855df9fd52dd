// Asks the fence devices whether an unclean node has lost power, until that node has been fenced or has returned.
//
// A node that is off runs nothing, so its resources are recovered without a grace period, and without a fence that its
// device may be unable to complete.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/fencing/fence_job.hpp"

namespace relevo::controller {

/// Runs the power status queries of the DC.
///
/// A failed query has no effect. The node is then fenced as usual when the wait ends.
class PowerChecks {
 public:
  /// Sets the local identity. The instance number is part of each call's key, so results match the right process.
  void set_self(NodeId self, std::uint64_t instance) { self_ = self, instance_ = instance; }

  /// Starts and advances the queries. Returns the messages to send: OpRequest for a call, and PoweredOff for a proof.
  /// Only the DC starts queries. `suspects` maps each lost node that it is waiting for to the end of that wait.
  [[nodiscard]] std::vector<Message> perform(const Replica& replica, const JobContext& context, bool is_dc,
                                             const std::map<NodeId, Instant>& suspects, Instant now, WallTime wall);
  /// Returns whether the node's last query began during its grace period.
  [[nodiscard]] bool has_asked_early(NodeId node) const { return checks_.contains(node) && checks_.at(node).is_early; }
  /// Drops the node's query, so that the next one begins at once and uses the current devices.
  void ask_again(NodeId node) { checks_.erase(node); }
  /// Returns whether the node's last query has ended without replacing its fence.
  [[nodiscard]] bool has_asked_in_vain(NodeId node, Instant now) const;
  /// Passes a sign of life to the queries.
  void on_sign(const SignOfLife& sign, Instant now);
  /// Records that a call was ordered and accepted.
  void on_request(const OpRequest& request);
  /// Passes the result of a fence agent call to the jobs.
  void on_result(const OpResult& result, Instant now);
  /// Informs the jobs that `node` can no longer run agents.
  void on_departure(const std::string& node, Instant now);
  /// Drops the queries, after a sync or the loss of the cluster. See also Fencing::on_absences_expired().
  void clear() { checks_.clear(); }
  /// Returns the first deadline after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  struct Check {
    FenceJob job;
    RingId ring;  ///< the answer is valid only while this ring lasts
    Instant began;
    bool is_early = false;  ///< it began during the grace period
    bool reported = false;  ///< PoweredOff has been sent
  };
  [[nodiscard]] FenceJob make_job(const Replica& replica, const JobContext& context, fencer::JobRequest job_request,
                                  Instant now);
  /// Returns whether a new query for the node is due. `wait_ends` is set during its grace period.
  [[nodiscard]] bool is_due(NodeId node, std::optional<Instant> wait_ends, Instant now) const;
  [[nodiscard]] PoweredOff proof_of(const Replica& replica, NodeId node, const Check& check, WallTime wall) const;
  /// Runs the timers of the check, and appends its calls, its proof and its verdicts.
  void advance(const Replica& replica, NodeId node, Check& check, Instant now, WallTime wall,
               std::vector<Message>& messages) const;

  NodeId self_;
  std::uint64_t instance_ = 0, jobs_made_ = 0;
  std::map<NodeId, Check> checks_;
};

}  // namespace relevo::controller
