// Stops this node's resources without a DC, and repeats the stop until they are known to be down.
// docs/internals/controller.md, "The local stop", describes the behavior.
#pragma once

#include <algorithm>
#include <optional>

#include "resmgr/controller/local/local_stop.hpp"
#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Runs the attempts of a local stop. Each attempt is one LocalStop. Unmanaged resources keep running.
class ResourceStopper {
 public:
  /// Starts or continues the local stop, and records its operations in `history`. `why` is logged at the start.
  /// `is_cut_off` means that the other nodes will start this node's virtual IPs without waiting for the stop.
  void advance(const UserMessage& why, bool is_cut_off, const NodeView& node, LocalHistory& history, Turn& turn);
  /// Ends the local stop, if there is one, because the node is no longer cut off.
  void cancel(const NodeView& node, Turn& turn);
  /// Stops counting the retries so far toward has_finished_attempts().
  void discount_retries() { attempts_ = std::min(attempts_, 1); }
  /// Processes a result from the local executor.
  void on_result(const executor::OperationResult& result) { attempt_.on_result(result); }

  /// Returns whether a local stop has begun and has not been canceled. It stays true after the last resource is down.
  [[nodiscard]] bool has_begun() const { return attempt_began_.has_value(); }
  /// Returns whether a local stop has begun and still has resources to stop.
  [[nodiscard]] bool is_stopping(const NodeView& node) const { return has_begun() && node.has_to_stop(); }
  /// Returns whether at least `count` attempts were made, and the last one has ended.
  [[nodiscard]] bool has_finished_attempts(int count) const { return attempts_ >= count && attempt_.is_finished(); }
  /// Returns when the virtual IPs must be removed.
  [[nodiscard]] std::optional<Instant> next_deadline(const NodeView& node) const {
    return is_stopping(node) ? attempt_.next_deadline() : std::nullopt;
  }
  /// Returns whether the DC has requested this monitor before it learned of the local stop. The monitor would fail.
  [[nodiscard]] bool is_obsolete_monitor(const executor::Operation& operation, const NodeView& node) const;

 private:
  LocalStop attempt_;
  std::optional<Instant> attempt_began_;
  int attempts_ = 0;
};

}  // namespace relevo::controller
