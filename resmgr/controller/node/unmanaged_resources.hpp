// Keeps the list of this node's active resources that are unmanaged or in maintenance mode.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// The resources that a local stop and a shutdown leave running.
///
/// The search evaluates the configuration, so it is repeated only when one of its inputs changes, and once per second
/// while the active resources change.
class UnmanagedResources {
 public:
  /// Takes the list that the previous process saved.
  void restore(std::set<std::string> names) { names_ = std::move(names); }
  /// Makes the next update() repeat the search.
  void invalidate() { searched_in_.reset(); }
  /// Repeats the search if necessary. While this node is in sync, it passes a changed list to the daemon.
  void update(const ActiveChanges& changes, const NodeView& node, Turn& turn);
  /// Tells the other nodes which resources this node would keep running if it were cut off.
  void publish(const NodeView& node, OwnAttributes& own_attributes) const;
  /// Returns the IDs of the resources.
  [[nodiscard]] const std::set<std::string>& names() const { return names_; }
  /// Returns whether names() equals the result of a new search.
  [[nodiscard]] bool is_cache_current(const NodeView& node, WallTime now) const;

 private:
  /// The cache key. Changes of the time and of the active resources are checked separately.
  struct Inputs {
    std::uint64_t lineage = 0;
    cib::Version configuration;
    std::optional<std::string> maintenance;  ///< the value of this node's transient `maintenance` attribute
    std::chrono::seconds utc_offset{0};
    bool operator==(const Inputs&) const = default;
  };

  void search(const NodeView& node, WallTime now);
  /// Returns whether the cached result is out of date, because a date rule may have started or stopped applying.
  [[nodiscard]] bool has_expired(WallTime now) const;

  Management management_;
  std::optional<WallTime> evaluated_at_;  ///< the time for which `management_` is valid
  std::set<std::string> names_;
  bool is_reported_ = false;
  std::optional<Inputs> searched_in_;
};

}  // namespace relevo::controller
