// Decides whether a drill can run, where the resource goes, and which constraints take it there. No I/O.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands/drill/constraints.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::drill {

/// How the drill causes the failover.
enum class Kind { move, fail, fence };
/// The values of --kind, in the order of the enum.
inline constexpr std::string_view kind_names[] = {"move", "fail", "fence"};

/// The command line of a drill.
struct Request {
  std::string resource{}, to{}, probe{}, root{};
  Kind kind = Kind::move;
  Duration max_gap{};  ///< 0 sets no limit
  Duration timeout = std::chrono::minutes(5);
};

/// What a drill will do.
struct Plan {
  explicit Plan(forecast::Conditions at_start) : conditions(std::move(at_start)) {}

  DrillConstraints constraints;
  forecast::Conditions conditions;  ///< as they were when the drill was planned
  std::string source, target;
  std::string observer;  ///< runs the probe; the target, if the cluster has no third node
  std::set<std::string> primitives;
  NodeScores scores;
  std::string failing_primitive;            ///< for Kind::fail
  std::int64_t monitor_interval_ms = 0;     ///< of `failing_primitive`
  std::vector<std::string> effects;         ///< one line for each resource that would move or stop
  std::vector<std::string> return_effects;  ///< the same for the steps that follow the failover
};

/// The faults that the drill causes itself.
struct ExpectedFaults {
  std::string fenced_node{}, failed_resource{}, failed_node{};
};

/// Fails if the cluster is degraded or in maintenance, apart from the expected faults.
Status check_health(const status::ClusterView& view, const ExpectedFaults& expected = {});
/// Returns the node on which all of the resource is started or promoted, or an empty string.
[[nodiscard]] std::string node_of(const status::ClusterStatus& status, const Plan& plan);
/// Plans a drill, or fails with the reason for refusing it.
Result<Plan> make_plan(const cib::Document& document, const resmgr::Snapshot& snapshot, const Request& request,
                       const std::string& drill_id, const forecast::Conditions& conditions);
/// Returns the scores that move the resource to `to`. They ban `from` only if a preference is not enough.
Result<NodeScores> scores_for_move(const cib::Document& document, const Plan& plan, const std::string& from,
                                   const std::string& to, LocalTime now);

}  // namespace relevo::cli::drill
