// Says when a node without fencing must have removed its virtual IPs, even if its resource manager is dead or hangs.
// The controller derives the rule from the configuration, and the lease guard enforces it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "common/base/time.hpp"
#include "common/base/view.hpp"

namespace relevo {

/// What a node's membership daemon says about its contact with the cluster.
enum class ClusterContact : std::uint8_t { quorate, without_quorum, without_daemon };

/// A half that waits for the arbiter's decision still counts as quorate, because the other half starts nothing either.
[[nodiscard]] inline ClusterContact contact_of(const QuorumView& view) {
  return view.quorate || view.in_doubt ? ClusterContact::quorate : ClusterContact::without_quorum;
}

/// Which addresses a node gives up after it has lost contact, and when.
struct CutOffRule {
  std::optional<Duration>
      delay;  ///< from the loss of contact; none with fencing, because the others wait for the fence
  bool needs_quorum = false;
  std::set<std::string> exempt{};  ///< the primitives that run without quorum

  /// Returns whether the address of this primitive must be removed after `delay`.
  [[nodiscard]] bool applies(ClusterContact contact, const std::string& primitive) const {
    if (!delay || contact == ClusterContact::quorate) return false;
    return contact == ClusterContact::without_daemon || (needs_quorum && !exempt.contains(primitive));
  }
  bool operator==(const CutOffRule&) const = default;
};

}  // namespace relevo
