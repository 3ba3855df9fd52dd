// Detects that this member's replicated state differs from the DC's, and requests a new sync.
#pragma once

#include <optional>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Compares the DC's checksum with the local state, and limits the rate of Resync messages.
class DivergenceCheck {
 public:
  /// Allows comparisons, because the DC has reported that it is idle.
  void on_idle(Instant now) {
    is_comparable_ = true;
    idle_since_ = now;
  }
  /// Sends the DC's checksum once for each idle period. Every member then reads its whole CIB, so a large cluster must
  /// first have been idle for a multiple of Leader::batching_time().
  void send_checksum(Duration batching_time, const NodeView& node, Turn& turn);
  /// Suspends comparisons after a change of the Totem ring, the quorum or the group view.
  /// Such a change alters the state without a message, and the DC may have computed its checksum before it.
  void on_membership_change() { is_comparable_ = false; }
  /// Requests a new sync if the DC's state differs from the local one at the same position.
  void on_checksum(const groups::Member& from, const Checksum& checksum, const NodeView& node, Turn& turn);
  /// Sends Resync, unless this member has done so in the last 5 s.
  void request_resync(const NodeView& node, Turn& turn);

 private:
  bool is_comparable_ = false;
  std::optional<Instant> idle_since_;  ///< set until the checksum is sent
  std::optional<Instant> last_resync_;
};

}  // namespace relevo::controller
