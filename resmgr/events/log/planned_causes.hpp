// Finds the cause of a stop that belongs to no incident: a configuration change, a shutdown or a join.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/events/log/incidents.hpp"

namespace relevo::events {

/// An item of the history that explains why a resource left its node.
struct CauseRecord {
  Cause cause = Cause::unknown;
  UserMessage message{};
  std::optional<std::size_t> entry{};
};

/// Collects the possible causes while the history is read in order.
class PlannedCauses {
 public:
  /// Reads the entry with that index. `entry` must outlive this object.
  void add(const Entry& entry, std::size_t index);
  /// Returns the cause of the operation that was added last. `active_since` is the index of the resource's start.
  [[nodiscard]] CauseRecord find(const std::string& resource, const std::string& node, std::size_t active_since) const;

 private:
  struct Candidate {
    const Entry* entry;
    std::size_t index;
  };
  void track_plans(const Entry& entry, std::size_t index);

  std::vector<Candidate> candidates_;
  std::map<std::string, Candidate> plans_;  ///< by resource, the first plan to take it off its node since its start
  std::int64_t operation_began_ms_ = 0, operation_ended_ms_ = 0;
};

}  // namespace relevo::events
