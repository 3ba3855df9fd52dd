// Reads the state of a node's DRBD resources, and converts it to and from the attribute that the node publishes.
//
// The attribute has one word for each resource: `NAME:ROLE:DISK:CONNECTION:PEER_DISK:PERCENT`, with DRBD's own terms.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace relevo::takeover {

/// One DRBD resource, as one node sees it. With several volumes it has the worst, and with several peers the best.
struct DrbdState {
  std::string role = "Secondary", disk = "UpToDate", connection = "Connecting", peer_disk = "DUnknown";
  int percent = 0;  ///< the progress of a synchronization, in steps of 5

  [[nodiscard]] bool is_primary() const { return role == "Primary"; }
  [[nodiscard]] bool is_connected() const { return connection == "Connected"; }
  /// DRBD does not try to connect. That is its answer to a split-brain.
  [[nodiscard]] bool is_alone() const { return connection == "StandAlone"; }
  [[nodiscard]] bool has_current_disk() const { return disk == "UpToDate"; }
  [[nodiscard]] bool has_failed_disk() const { return disk == "Diskless" || disk == "Failed"; }
  /// The data is complete, but can be old.
  [[nodiscard]] bool has_usable_disk() const {
    return has_current_disk() || disk == "Consistent" || disk == "Outdated";
  }
  /// Both nodes have each write.
  [[nodiscard]] bool is_replicating() const { return is_connected() && has_current_disk() && peer_disk == "UpToDate"; }
  bool operator==(const DrbdState&) const = default;
};
/// The states by the name of the DRBD resource.
using DrbdStates = std::map<std::string, DrbdState, std::less<>>;

/// Reads the output of `drbdsetup events2 --now --statistics all` of DRBD 8.4 and 9. Source: drbdsetup(8).
[[nodiscard]] DrbdStates parse_drbd_events(std::string_view text);
/// Returns the value of the attribute.
[[nodiscard]] std::string encode_drbd_states(const DrbdStates& states);
/// Reads the value of the attribute, and skips malformed words.
[[nodiscard]] DrbdStates decode_drbd_states(std::string_view text);

}  // namespace relevo::takeover
