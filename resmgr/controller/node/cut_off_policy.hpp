// Decides whether this node may run resources, may renew their leases, and may act as the DC without quorum.
// docs/internals/controller.md, "A node that is cut off", lists the cases.
#pragma once

#include <optional>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// The rules for a node that has no contact with a quorate partition.
///
/// A process that has just started gets a short *startup wait*. It may have found resources that the cluster still
/// wants on this node, so it keeps them while it looks for the other members.
class CutOffPolicy {
 public:
  /// `unsynced_limit` is the longest startup wait. The wait also ends after `no_quorum_limit` without quorum.
  CutOffPolicy(Duration unsynced_limit, Duration no_quorum_limit)
      : unsynced_limit_(unsynced_limit), no_quorum_limit_(no_quorum_limit) {}

  /// Records the start of the process.
  void start(Instant now) { started_at_ = now; }
  /// Keeps the whole startup wait even without quorum, because no other node can take over without a fence.
  void wait_for_quorum() { no_quorum_limit_ = unsynced_limit_; }
  /// Records a quorum report of the membership daemon.
  void on_quorum(bool is_quorate, Instant now);
  /// Ends the startup wait at once, because the other nodes begin their guard time when the connection closes.
  void on_membership_lost(Instant now) { without_quorum_since_ = now - no_quorum_limit_; }
  /// Ends the startup phase once this node is in sync with a partition that may run resources.
  void observe(const NodeView& node, Instant now);

  /// Returns whether this node must stop its resources without a DC.
  [[nodiscard]] bool is_cut_off(const NodeView& node, Instant now) const;
  /// Returns why is_cut_off() is true, for the log.
  [[nodiscard]] static UserMessage reason(const NodeView& node);
  /// Returns whether this node's place in the cluster allows it to renew the leases of its virtual IPs.
  [[nodiscard]] bool may_renew_leases(const NodeView& node, Instant now) const;
  /// Returns the rule for the lease guard if it has changed since the last call.
  [[nodiscard]] std::optional<CutOffRule> take_changed_rule(const NodeView& node);
  /// Returns until when a partition without quorum must not plan or fence. Returns nothing if it need not wait.
  [[nodiscard]] std::optional<Instant> waits_for_others(const NodeView& node, Instant now) const;
  /// Returns the end of the startup wait, if that is after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  [[nodiscard]] Instant startup_wait_end() const;

  Duration unsynced_limit_, no_quorum_limit_;
  Instant started_at_;
  std::optional<Instant> without_quorum_since_;
  CutOffRule rule_;
  bool has_acted_ = false;  ///< this process has been in sync with a partition that may run resources
};

}  // namespace relevo::controller
