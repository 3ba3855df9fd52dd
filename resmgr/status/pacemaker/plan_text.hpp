// Renders a plan in the formats of crm_simulate: summary, executed actions, scores, and the transition graph as XML
// and dot. The formats follow the output of crm_simulate 2.1.5.
#pragma once

#include <string>

#include "resmgr/forecast/simulate_plan.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::status::pacemaker {

/// The lines of `Transition Summary:`.
[[nodiscard]] std::string summary_text(const scheduler::Plan& plan);
/// Returns the text after `due to`. It is empty unless the resource is stopped, restarted or blocked.
/// `relevo explain` gives the reasons for a placement.
[[nodiscard]] std::string reason_of(const scheduler::Plan& plan, const scheduler::Placement& placement);
/// The lines of `Executing Cluster Transition:`.
[[nodiscard]] std::string executed_text(const scheduler::Plan& plan, const forecast::SimulatedPlan& simulated);

struct ScoreOptions {
  bool scores = false;       ///< -s
  bool utilization = false;  ///< -U
};
/// Returns whether a score is shown for this instance on this node. There is none if no constraint enables the node
/// in an opt-in cluster, or if the node is a bundle node that cannot run this resource.
[[nodiscard]] bool has_score(const scheduler::ClusterState& cluster, const scheduler::PlacementResult& placement,
                             scheduler::ResourceIndex resource, std::uint32_t copy, scheduler::NodeIndex node);
/// Returns the score and utilization lines that `crm_simulate` prints.
/// Scripts parse these lines, so their format must not change.
[[nodiscard]] std::string scores_text(const scheduler::ClusterState& cluster,
                                      const scheduler::PlacementResult& placement, const ScoreOptions& options);

/// Returns the transition graph as XML, for --save-graph.
[[nodiscard]] std::string graph_xml(const scheduler::Plan& plan);
/// Returns the transition graph in dot format, for --save-dotfile.
/// `all` (--all-actions) also includes the pseudo-actions that are not runnable.
[[nodiscard]] std::string graph_dot(const scheduler::Plan& plan, bool all);

/// Returns the fencing operation of a fence or unfence action: `reboot`, `off` or `on`.
[[nodiscard]] std::string fence_action(const scheduler::Plan& plan, const scheduler::Action& action);

}  // namespace relevo::status::pacemaker
