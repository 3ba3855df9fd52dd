// A model of keepalived's priority calculation and of the resulting placement. The import uses it to predict which
// node holds an address. In the running cluster, the tracker computes the scores.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/import/keepalived/configuration.hpp"
#include "common/base/address.hpp"

namespace relevo::cli::keepalived {

/// A check with the weight that it has for one service on one node.
struct WeightedCheck {
  CheckId check;
  Weight weight;
  SourceLocation at;  ///< the line that refers to the check
};

/// A node that is configured to hold a service.
struct Candidate {
  std::string node_name;
  int base_priority = 100;  ///< the configured priority; 255 is not changed by weights
  bool nopreempt = false;
  Address source;  ///< the node's own address, which breaks ties for an unassigned service
  std::vector<WeightedCheck> checks;
};

/// The simulated failures of one node.
struct SimulatedFailures {
  bool is_down = false;
  std::set<CheckId> failed;
  std::map<std::string, std::int64_t> file_values;  ///< the values of tracked files by check name; the default is 0
};

/// The eligibility and the effective priority of a node.
struct EffectivePriority {
  bool is_eligible = true;
  int priority = 0;
  bool is_degraded = false;  ///< a weighted check is in its unhealthy state
};
/// Applies the check results in `simulated` to the candidate's configured priority.
/// The effective priority is limited to the range 1 to 254, unless the configured priority is 255.
[[nodiscard]] EffectivePriority effective_priority(const Candidate& candidate, const SimulatedFailures& simulated);

/// Returns the score that the tracker would publish for the node, or nothing if the node is ineligible.
/// The node with the highest score holds the address. With `checks_decide`, a failed check outweighs every priority.
[[nodiscard]] std::optional<int> node_score(const Candidate& candidate, const SimulatedFailures& simulated,
                                            bool checks_decide);

/// Returns whether `one` wins a tie against `other` for an address that neither holds.
/// The node with the higher IP address wins. If the addresses are equal, the node whose name sorts first wins.
[[nodiscard]] bool wins_tie(const Candidate& one, const Candidate& other);

/// Returns the index of the candidate that holds the address next, or nothing if no candidate is eligible.
/// `holder` is the index of the current holder. `simulated` must have one entry for each candidate.
[[nodiscard]] std::optional<std::size_t> next_holder(const std::vector<Candidate>& candidates,
                                                     const std::vector<SimulatedFailures>& simulated,
                                                     std::optional<std::size_t> holder, bool checks_decide);

}  // namespace relevo::cli::keepalived
