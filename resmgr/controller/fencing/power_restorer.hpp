// Switches a fenced node on again, so that the recovery of its resources need not wait for that (rule P14 in
// docs/internals/safety.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/fencing/fence_job.hpp"

namespace relevo::controller {

/// A node that a reboot has left off.
struct PowerCut {
  enum class Origin {
    power_fence,     ///< the node is known to be off
    watchdog_fence,  ///< the agent was killed, so its `off` may still take effect
    dropped_job,     ///< the fence has no outcome, and its agent may still run
  };
  NodeId node;
  std::uint64_t fence = 0;           ///< the number of its entry
  std::vector<std::string> outlets;  ///< see fencer::JobRequest::outlets; empty if the node was found off
  Origin origin = Origin::power_fence;
};

/// Returns whether the cluster or the node is in maintenance mode. An administrator may then be working on it.
[[nodiscard]] bool is_in_maintenance(const Replica& replica, NodeId node, WallTime wall);

/// Repeats the `on` until it succeeds, the node is back, or a later fence or confirmation replaces the duty.
///
/// Transient attributes record the duty. Another member or a restarted process continues from them.
class PowerRestorer {
 public:
  struct Output {
    std::vector<Message> messages;
    std::vector<AttributeRequest> attributes;
    Notes notes;
  };

  /// Sets the local identity. The instance number is part of each call's key, so results match the right process.
  void set_self(const groups::Member& self, std::uint64_t instance) { self_ = self, instance_ = instance; }
  /// Takes on the duty for a node.
  void begin(PowerCut cut);
  /// Starts and advances the attempts.
  [[nodiscard]] Output perform(const Replica& replica, const JobContext& context, Instant now, WallTime wall);
  /// Records that a call was ordered and accepted.
  void on_request(const OpRequest& request);
  /// Passes the result of a fence agent call to the jobs.
  void on_result(const OpResult& result, Instant now);
  /// Informs the jobs that `node` can no longer run agents. That node may have had duties.
  void on_departure(const std::string& node, Instant now);
  /// Called after a sync, which discards unordered calls.
  void send_again();
  /// Returns whether a node that this process may have switched off still awaits its first `on`.
  [[nodiscard]] bool owes_first_attempt() const;
  /// Returns the first deadline after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  struct Duty {
    PowerCut cut;
    bool is_own = true;  ///< this process has fenced the node
    bool is_recorded = false;
    int attempts = 0, failures = 0;  ///< that have ended
    Instant next_attempt{};
    Instant late_off_ends{};  ///< until then, the `off` of a killed agent can still take effect
    std::optional<FenceJob> job{};
    [[nodiscard]] bool awaits_first_attempt() const { return is_own && attempts == 0 && !cut.outlets.empty(); }
  };
  /// Takes on the recorded duties for which this node has become responsible.
  void adopt(const Replica& replica, Output& out);
  /// Returns false when the duty has ended.
  bool advance(Duty& duty, const Replica& replica, const JobContext& context, Instant now, WallTime wall, Output& out);

  groups::Member self_;
  std::uint64_t instance_ = 0, jobs_made_ = 0;
  std::map<NodeId, Duty> duties_;
  bool may_have_new_duties_ = false;
};

}  // namespace relevo::controller
