// Tracks which top-level resources have been placed, and moves primaries ahead of their dependents.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "resmgr/scheduler/placement/colocation_graph.hpp"

namespace relevo::scheduler {

/// Returns each top-level resource once, after all resources that it is colocated with.
///
/// The search keeps its own stack, because a chain of colocations can have any length.
class PlacementQueue {
 public:
  PlacementQueue(const ClusterState& cluster, const ColocationGraph& colocations)
      : cluster_(cluster), colocations_(colocations), stages_(cluster.resources.size(), Stage::waiting) {}

  /// Adds a top-level resource and its primaries. Does nothing if the resource has been added before.
  void add(ResourceIndex top);
  /// Returns the resource to place now, or nothing if all added resources have been returned.
  [[nodiscard]] std::optional<ResourceIndex> next();
  /// Records that the resource from next() has been placed.
  void mark_placed(ResourceIndex top) { stages_[top] = Stage::placed; }

  /// Returns true if the top-level resource has not been added yet, either directly or as a primary.
  [[nodiscard]] bool is_waiting(ResourceIndex top) const { return stages_[top] == Stage::waiting; }
  /// Returns true if the top-level resource has been placed.
  [[nodiscard]] bool is_placed(ResourceIndex top) const { return stages_[top] == Stage::placed; }
  /// Returns the priority of the resource that is being placed. Before the first one, it is the lowest possible value.
  [[nodiscard]] int current_priority() const { return current_priority_; }

 private:
  enum class Stage : std::uint8_t { waiting, added, placed };
  /// A resource on the stack.
  struct Entry {
    ResourceIndex resource;
    std::vector<ResourceIndex> primaries{};
    std::size_t next_primary = 0;
  };

  /// Appends the waiting top-level resources that `resource` or its members are colocated with.
  void collect_primaries(ResourceIndex resource, std::vector<ResourceIndex>& primaries) const;

  const ClusterState& cluster_;
  const ColocationGraph& colocations_;
  Table<ResourceIndex, Stage> stages_;
  std::vector<Entry> stack_;
  int current_priority_ = std::numeric_limits<int>::min();
};

}  // namespace relevo::scheduler
