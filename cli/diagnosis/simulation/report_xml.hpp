// The XML output of crm_simulate (`--output-as=xml`). Each function writes the counterpart of one text section.
// The format follows the output of crm_simulate 2.1.5 and Pacemaker's api-result schema.
#pragma once

#include <string>
#include <string_view>

#include "common/xml/writer.hpp"
#include "resmgr/status/pacemaker/plan_text.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::cli::simulation {

/// Writes the cluster status. `element` is `cluster_status` or `revised_cluster_status`.
void put_status(xml::Writer& out, std::string_view element, const status::ClusterStatus& cluster,
                const status::pacemaker::StatusOptions& options);
/// Writes the allocation scores and the utilization, as far as `options` selects them.
void put_scores(xml::Writer& out, const scheduler::ClusterState& cluster, const scheduler::PlacementResult& placement,
                const status::pacemaker::ScoreOptions& options);
/// Writes the `actions` element, which is the transition summary.
void put_actions(xml::Writer& out, const scheduler::Plan& plan);
/// Writes the `transition` element, which lists the simulated actions in the order of execution.
void put_transition(xml::Writer& out, const scheduler::Plan& plan, const forecast::SimulatedPlan& simulated);

}  // namespace relevo::cli::simulation
