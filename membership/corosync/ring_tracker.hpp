// Follows the Totem rings and the quorum as Corosync's libraries report them.
#pragma once

#include <optional>
#include <vector>

#include "common/base/view.hpp"

namespace relevo::corosync {

/// A ring whose sync has completed, compared with the previous one. A node that has restarted is in both differences.
struct NodeList {
  RingId ring;
  std::vector<NodeId> members, joined, left;
  bool operator==(const NodeList&) const = default;
};

/// Reports only the rings whose sync completes. libcpg and libquorum both use this class, so they report the same
/// rings.
class RingTracker {
 public:
  void on_configuration(const Configuration& configuration);
  /// Returns true if the view completes a new ring.
  [[nodiscard]] bool on_quorum(const QuorumView& view);

  /// Returns the last complete ring. There is none while the first sync of the connection runs.
  [[nodiscard]] const std::optional<NodeList>& ring() const { return ring_; }
  /// Returns whether that ring has quorum now.
  [[nodiscard]] bool is_quorate() const { return is_quorate_; }

 private:
  std::optional<NodeList> ring_;
  std::optional<Configuration> syncing_;
  std::vector<NodeId> stayed_;  ///< the members of `ring_` that were in every configuration since
  bool is_quorate_ = false;
};

}  // namespace relevo::corosync
