// Keeps track of whether this node could serve alone, which decides a split (rule P16 in docs/internals/safety.md).
#pragma once

#include <optional>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Caches takeover::can_serve() for this node. A vote follows a split at once, so the answer must be known before.
class ServingCheck {
 public:
  /// Reads the CIB again if it has changed, but at a limited rate while the cluster is busy.
  void update(const NodeView& node, Instant now, WallTime wall);
  [[nodiscard]] bool can_serve() const { return can_serve_; }
  /// Returns the first deadline after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const {
    return is_stale_ && next_reading_ > last_step ? std::optional(next_reading_) : std::nullopt;
  }

 private:
  bool can_serve_ = true, is_stale_ = false;
  std::optional<cib::Version> version_;  ///< of the last reading
  std::optional<WallTime> changes_at_;   ///< when a date rule or a timeout can change the answer
  Instant next_reading_{};
};

}  // namespace relevo::controller
