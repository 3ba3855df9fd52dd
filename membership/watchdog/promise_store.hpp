// Keeps the promises of all nodes, and tracks which of them are on disk.
#pragma once

#include <optional>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// At most one write is under way. A failed write is repeated.
class PromiseStore {
 public:
  explicit PromiseStore(const Promises& stored) : current_(stored), stored_(stored) {}

  [[nodiscard]] Promise of(NodeId node) const;
  /// Returns whether of(node) would be the same after a crash.
  [[nodiscard]] bool is_stored(NodeId node) const;
  [[nodiscard]] const UserMessage& error() const { return error_; }

  void set(NodeId node, const Promise& promise);
  /// Forgets the nodes that are no longer configured, because their IDs can be reused.
  void keep_only(const std::map<NodeId, std::uint32_t>& nodes);
  void on_stored(const Stored& result, Instant now, Output& out);
  /// Starts a write if one is needed.
  void advance(Instant now, Output& out, Deadline& next);

 private:
  Promises current_, stored_;
  std::optional<Promises> writing_;
  std::set<NodeId> uncertain_;  ///< the entries that an unfinished or failed write may have changed
  UserMessage error_;
  Instant retry_at_ = long_ago;
};

}  // namespace relevo::watchdog
