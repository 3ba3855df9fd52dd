// Shuts this node down: has its resources moved or stopped, and decides when the process may exit.
// docs/internals/shutdown.md describes the phases.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/node/resource_stopper.hpp"
#include "resmgr/controller/node/stop_duty.hpp"

namespace relevo::controller {

/// The progress of a shutdown. A shutdown cannot be canceled.
class Shutdown {
 public:
  /// What the other parts of the controller contribute to the decisions of advance().
  struct Conditions {
    bool is_cut_off = false;         ///< see CutOffPolicy::is_cut_off()
    bool has_fence_calls = false;    ///< this node has called a fence device, and that fence has not ended
    bool owes_power_on = false;      ///< see PowerRestorer::owes_first_attempt()
    bool has_arrivals = false;       ///< see Arrivals::has_any()
    bool awaits_withdrawal = false;  ///< see WatchdogGuard::awaits_withdrawal()
    bool is_waiting_dc = false;  ///< this node is the DC, and does not plan yet; see CutOffPolicy::waits_for_others()
    bool awaits_lost_node = false;  ///< a node in its grace period may continue without this partition
    bool awaits_witness = false;    ///< see WitnessReporter::awaits_open_record()
    bool has_watchdog = false;      ///< watchdog fencing is enabled
  };

  /// Begins the shutdown. Does nothing if it has already begun.
  void begin(Instant now) { began_ = began_.value_or(now); }
  /// Makes advance() send NodeShutdown again if the replicated state does not show it. A sync can lose the message.
  void announce_again() { has_sent_announcement_ = false; }
  /// Records the call ID of a result that this node has sent. The node does not leave before it is delivered.
  void on_result_sent(int call_id) { undelivered_result_ = call_id; }
  /// Records the delivery of one of this node's results. They are delivered in the order in which they were sent.
  void on_result_delivered(int call_id) {
    if (undelivered_result_ == call_id) undelivered_result_.reset();
  }
  /// Records that this node has sent a Hello, which contains all its earlier results.
  void on_hello_sent() { undelivered_result_.reset(); }
  /// Continues a shutdown that is in progress. Uses `stopper` and `history` if the DC cannot move the resources.
  void advance(Conditions conditions, const NodeView& node, ResourceStopper& stopper, LocalHistory& history,
               Turn& turn);

  /// Returns whether begin() has been called.
  [[nodiscard]] bool has_begun() const { return began_.has_value(); }
  /// Returns whether the daemon has been told to exit.
  [[nodiscard]] bool is_finished() const { return is_finished_; }
  /// Returns whether advance() must be called.
  [[nodiscard]] bool is_in_progress() const { return has_begun() && !is_finished_; }

 private:
  /// What the node waits for. A new event can return it to an earlier phase.
  enum class Phase : std::uint8_t {
    stopping,     ///< a managed resource is active, or an operation is running
    recording,    ///< the other members do not know the final state of this node yet
    fencing,      ///< a fence that this node carries out has not ended
    unobserved,   ///< a lost node would not see the departure
    withdrawing,  ///< the other nodes have not stored the withdrawal of the watchdog promise
    witness,      ///< the peer could not claim the witness's vote yet, or still needs this node's
    ready,
  };
  /// How far the DC has come with this node's resources.
  struct DcProgress {
    bool is_announced = false;  ///< the DC knows of the shutdown
    bool is_finished = false;   ///< the DC will do nothing more
    bool is_stuck = false;      ///< the DC has waited too long for the fence of another node
  };

  /// Sends NodeShutdown if the DC does not know of the shutdown, and returns the DC's progress.
  DcProgress follow_dc(bool can_hand_over, const NodeView& node, Turn& turn);
  [[nodiscard]] bool is_recorded(const ShutdownFacts& facts, DcProgress dc, const NodeView& node,
                                 LocalHistory& history) const;
  /// Returns the first phase whose wait has not ended.
  Phase current_phase(const ShutdownFacts& facts, DcProgress dc, const Conditions& conditions, const NodeView& node,
                      LocalHistory& history, Instant now);
  void finish(bool timed_out, const NodeView& node, Turn& turn);

  std::optional<Instant> began_;
  std::optional<Instant> drained_at_;
  std::optional<int> undelivered_result_;
  std::size_t unmanaged_count_ = 0;    ///< at the last step
  Instant replan_ends_{};              ///< until then, the DC may not have noticed that a resource is managed again
  Instant stuck_at_ = Instant::max();  ///< when the node stops waiting for the fence of another node
  bool has_sent_announcement_ = false;
  bool is_finished_ = false;
  Instant peer_stops_until_{};
};

}  // namespace relevo::controller
