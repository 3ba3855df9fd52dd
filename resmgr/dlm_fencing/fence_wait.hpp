// Decides when to report to DLM that a node has been fenced. docs/internals/corosync-libraries.md gives the reasons.
//
// After that report, DLM releases the node's locks and the file system replays its journal. A fence does not cover the
// locks that the node takes after it rejoins. The rules therefore order fences and joins by Totem ring, not by clock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/ipc/library_report.hpp"
#include "resmgr/model/fence.hpp"

namespace relevo::dlm_fencing {

/// What the two local daemons report at one time.
struct Facts {
  NodeId node;
  std::string name;
  ipc::LibraryReport membership;
  std::vector<model::Fence> fences;  ///< of all nodes, newest first
  bool has_priority_delay = false;   ///< `priority-fencing-delay` is set
  bool keeps_off = false;            ///< `stonith-action` is not `reboot`
};

/// Returns the time of the last successful fence, for comparison with the time of a failure.
/// The result is never later than the next time that a node joined, whatever clock has dated the fence.
[[nodiscard]] std::optional<WallTime> last_fence_time(const Facts& facts, WallTime now);
/// Returns whether a fence of the node is in progress.
[[nodiscard]] bool is_being_fenced(const Facts& facts);

/// One request of DLM, which lasts until the node has been fenced.
class FenceWait {
 public:
  enum class Step : std::uint8_t { wait, request, done };

  /// `timeout` is that of each attempt.
  FenceWait(const Facts& facts, Duration timeout, Instant now);

  /// Returns the value for FenceOrder::since_ring.
  [[nodiscard]] std::uint64_t since_ring() const { return since_ring_; }
  [[nodiscard]] Step next(const Facts& facts, Instant now) const;
  /// Records that an attempt has failed, or was canceled because the node returned.
  void on_failure(Instant now);

 private:
  std::uint64_t since_ring_;
  std::uint64_t last_old_success_ = 0;  ///< the number of the last fence that had succeeded before this request
  std::optional<std::uint64_t>
      failed_incarnation_;  ///< of the node's membership daemon; unset if it has restarted since
  Duration timeout_;
  Instant plan_expected_until_;
  Instant next_attempt_;
};

}  // namespace relevo::dlm_fencing
