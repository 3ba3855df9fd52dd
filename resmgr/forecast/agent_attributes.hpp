// Simulates the transient node attributes that known agents write, and records which values are not known.
#pragma once

#include <map>
#include <set>
#include <string>

#include "resmgr/forecast/forecast.hpp"

namespace relevo::forecast {

/// Follows the attributes through the transitions of one forecast.
class AgentAttributes {
 public:
  /// Writes what the agents of the executed actions would write.
  void apply(const SimulatedTransition& transition, cib::Document& document, WallTime now);
  /// Records that a node has joined or left. Any program can react to that.
  void note_membership_change() { has_unknown_writer_ = true; }
  /// Returns the value of Forecast::open_rules for the final state. `before` is the CIB before the events.
  [[nodiscard]] std::map<std::string, std::set<std::string>> open_rules(const cib::Document& before,
                                                                        const scheduler::ClusterState& cluster) const;

 private:
  std::map<std::pair<std::string, std::string>, std::string> last_values_;  ///< by node and name; a stop keeps them
  std::set<std::string> guessed_;    ///< the attributes whose simulated value is an assumption
  std::set<std::string> rescored_;   ///< the promoted primitives whose scores need not favor the new primary
  bool has_unknown_writer_ = false;  ///< something has happened that could change any transient attribute
};

}  // namespace relevo::forecast
