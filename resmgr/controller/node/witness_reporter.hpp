// Tells the membership daemon what it must know about the CIB. Most of that is for a witness; see
// docs/internals/witness.md.
#pragma once

#include <cstdint>
#include <optional>

#include "common/witness/manager_report.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/sync/disks.hpp"

namespace relevo::controller {

/// Derives the report after each step, and sends it when it has changed.
class WitnessReporter {
 public:
  /// What the other parts of the controller contribute.
  struct Conditions {
    bool is_leaving = false;
    bool has_changes = false;  ///< a change of this node waits for votes
    bool can_serve = true;     ///< see ServingCheck
  };

  void report(Conditions conditions, const Disks& disks, const NodeView& node, Turn& turn);
  /// Shows a problem of the witness in the status of every node.
  static void publish(const NodeView& node, OwnAttributes& own_attributes);
  /// Returns whether the peer could not claim yet, but is about to become able to.
  [[nodiscard]] bool awaits_open_record(const NodeView& node) const;

 private:
  void update_for_witness(Conditions conditions, const Disks& disks, const NodeView& node, Turn& turn);
  void confirm_sync(const Disks& disks, const NodeView& node);
  [[nodiscard]] bool needs_vote(Conditions conditions, const NodeView& node, Instant now);

  witness::ManagerReport report_;
  std::optional<witness::ManagerReport> sent_;
  std::uint64_t sync_request_ = 0;  ///< the request that `required_` belongs to
  cib::Version required_;
  std::optional<cib::Version> shared_;  ///< from the start of this process, or from the last ring with the peer
  std::optional<Instant> alone_since_;
  Instant next_count_{};
};

}  // namespace relevo::controller
