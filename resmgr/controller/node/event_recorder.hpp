// Turns the log notes of a step into events for the event history. Every node records its own copy of an event.
// Each event carries a hash of the ordered input that caused it, so that the copies can be matched when they are
// merged.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Fills Output::told from the notes of level `notice` and above.
class EventRecorder {
 public:
  /// Sets the random number of this process, which makes the marks of local events unique.
  void set_instance(std::uint64_t instance) { instance_ = instance; }
  /// Returns the hash of an input that all members receive at the same position, and nothing for any other input.
  /// Call it once for each input, before the input is handled.
  [[nodiscard]] std::optional<std::uint64_t> event_id_of(const Input& input, const Replica& replica);
  /// Records the notes that were added since the last call in this step.
  ///
  /// Without an `event_id`, no other node records the same events. `is_cluster_wide` means that the events describe
  /// the cluster, and not only this node.
  void record(std::optional<std::uint64_t> event_id, bool is_cluster_wide, const Replica& replica, Turn& turn) const;

 private:
  std::uint64_t instance_ = 0;
  int quorum_changes_ = 0;  ///< how often quorum was gained or lost in the current Totem ring
};

}  // namespace relevo::controller
