// Translates the events of one connection into the callbacks of libquorum.
#pragma once

#include <deque>
#include <optional>
#include <variant>
#include <vector>

#include "membership/corosync/ring_tracker.hpp"

namespace relevo::corosync {

/// The quorum of a ring.
struct QuorumState {
  bool is_quorate = false;
  RingId ring;
  std::vector<NodeId> members;
  bool operator==(const QuorumState&) const = default;
};
using QuorumEvent = std::variant<NodeList, QuorumState>;

/// Each new ring gives a NodeList and then a QuorumState. A change of quorum within a ring gives only the latter.
class QuorumTranslator {
 public:
  void on_configuration(const Configuration& configuration) { rings_.on_configuration(configuration); }
  void on_quorum(const QuorumView& view);

  /// Reports the current state once. If no ring is complete yet, it reports the first one.
  void report_current();
  void set_tracking(bool is_tracking) { is_tracking_ = is_tracking; }
  [[nodiscard]] bool is_tracking() const { return is_tracking_; }
  [[nodiscard]] bool is_quorate() const { return rings_.is_quorate(); }

  [[nodiscard]] bool has_event() const { return !events_.empty(); }
  [[nodiscard]] std::optional<QuorumEvent> pop();

 private:
  RingTracker rings_;
  std::deque<QuorumEvent> events_;
  bool is_tracking_ = false;
  bool owes_current_ = false;
};

}  // namespace relevo::corosync
