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
///
/// A resource can become unmanaged on a node that is already cut off, for example through a date rule. Without fencing,
/// it is therefore *unconfirmed* until the other nodes have received this node's list. A local stop still stops it.
class UnmanagedResources {
 public:
  /// Takes the list that the previous process saved.
  void restore(const RestartState& previous, bool has_crashed);
  /// Makes the next update() repeat the search.
  void invalidate() { searched_in_.reset(); }
  /// Repeats the search if necessary. While this node is in sync, it passes a changed list to the daemon.
  void update(const ActiveChanges& changes, const NodeView& node, Turn& turn);
  /// Tells the other nodes which resources this node would keep running if it were cut off.
  void publish(const NodeView& node, OwnAttributes& own_attributes) const;
  /// Returns the IDs of the resources.
  [[nodiscard]] const std::set<std::string>& names() const { return names_; }
  /// Returns whether a resource is unconfirmed.
  [[nodiscard]] bool has_unconfirmed() const { return !unconfirmed_.empty(); }
  /// Returns whether a new search would find the same resources.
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
  /// `was_managed` is true if the other nodes may still expect this node to stop the resource.
  void add(const std::string& name, bool was_managed, const NodeView& node);
  void keep(const std::string& name);
  void remove(const std::string& name);
  /// Keeps each unconfirmed resource that the cluster has received, or that runs without quorum anyway.
  void confirm(const NodeView& node);
  /// Returns the confirmed and the unconfirmed resources.
  [[nodiscard]] std::set<std::string> all_names() const;
  /// Returns the value that the node attribute should have.
  [[nodiscard]] std::optional<std::string> list(const Replica& replica) const;
  /// Returns whether the cached result is out of date, because a date rule may have started or stopped applying.
  [[nodiscard]] bool has_expired(WallTime now) const;

  Management management_;
  std::optional<WallTime> evaluated_at_;  ///< the time for which `management_` is valid
  std::set<std::string> names_;
  std::set<std::string> unconfirmed_;
  bool is_restored_ = false;  ///< `names_` is the complete list of the previous process
  /// The previous process had the transient attribute `maintenance`. The CIB lacks it until the first sync.
  bool was_in_maintenance_ = false;
  bool is_reported_ = false;
  std::optional<Inputs> searched_in_;
};

}  // namespace relevo::controller
