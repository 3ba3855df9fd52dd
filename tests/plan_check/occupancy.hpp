// When each resource may be active on each node while a plan runs, in any order that the plan's graph allows.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tests/plan_check/cluster.hpp"
#include "tests/plan_check/graph.hpp"

namespace relevo::plan_check {

/// A period in which an instance may be active, or may be promoted, on one node.
struct Period {
  std::string name, resource, node;   ///< as in Presence
  std::optional<StepId> begins;       ///< empty: the period began before the plan
  std::vector<StepId> ends;           ///< the completion of any one of these ends the period
  const Presence* history = nullptr;  ///< set if the period began before the plan
  std::string migration_source;       ///< set if a live migration begins the period
  std::int64_t weight = 1;            ///< what the period counts against a limit
};

struct Occupancy {
  std::vector<Period> active, promoted;
};

/// Considers runnable actions only. The result points into `cluster`.
[[nodiscard]] Occupancy find_occupancy(const Cluster& cluster, const Graph& graph);

/// Returns true if the period has always ended when the step begins.
[[nodiscard]] bool ends_before(const Graph& graph, const Period& period, StepId step);

/// Searches for an execution order in which a step begins a period and the periods then weigh more than `limit`.
/// Returns a description of that moment. An excess that the plan inherits and does not add to is not reported.
[[nodiscard]] std::optional<std::string> find_excess(const Graph& graph, const std::vector<Period>& periods,
                                                     std::int64_t limit);

}  // namespace relevo::plan_check
