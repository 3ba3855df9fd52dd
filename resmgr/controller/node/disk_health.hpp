// Tracks whether this node's stored CIB can be trusted, and reports a disk that fails.
// docs/internals/controller.md, "Disk failures", describes the behavior.
#pragma once

#include <optional>
#include <string>

#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/sync/disks.hpp"

namespace relevo::controller {

/// What the other members must know about this node's disk.
class DiskHealth {
 public:
  /// Records what the daemon found on disk. A damaged copy is never proven.
  void start(bool is_proven, bool is_damaged) {
    was_proven_ = is_proven && !is_damaged;
    has_copy_ = !is_damaged;
  }
  /// Records that this node has received the CIB in a sync.
  void on_state_loaded() { has_copy_ = true; }
  /// Makes the next take_notice() compare the disk's state with the CIB again, where the notice may have been lost.
  void recheck_notice() { published_error_.reset(); }
  /// Returns the attribute write that publishes a new disk error or its end, and logs the change.
  /// The other members stop waiting for this node's OnDisk while the attribute is set. The node must be in sync.
  [[nodiscard]] std::optional<AttributeRequest> take_notice(const Disks& disks, const NodeView& node, Turn& turn);

  /// Returns false while this node has no usable CIB. Its state must then not be chosen in a sync.
  [[nodiscard]] bool has_copy() const { return has_copy_; }
  /// Returns whether this node has been in sync with a majority since its disk was new. See Details::proven.
  [[nodiscard]] bool is_proven(const NodeView& node) const { return was_proven_ || node.replica.is_proven(node.id()); }

 private:
  bool was_proven_ = false;
  bool has_copy_ = true;
  std::optional<std::string> published_error_;  ///< the attribute's value in the CIB, or on its way there
};

}  // namespace relevo::controller
