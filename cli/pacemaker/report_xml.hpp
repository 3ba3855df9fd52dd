// The XML output of crm_simulate (`--output-as=xml`). Each function writes the counterpart of one text section.
// The format follows the output of crm_simulate 2.1.5 and Pacemaker's api-result schema.
#pragma once

#include <string>
#include <string_view>

#include "cli/pacemaker/plan_text.hpp"
#include "cli/pacemaker/status_text.hpp"
#include "common/xml/writer.hpp"

namespace relevo::cli::pacemaker {

/// Writes the cluster status. `element` is `cluster_status` or `revised_cluster_status`.
void put_status(xml::Writer& out, std::string_view element, const scheduler::Facts& facts,
                const StatusOptions& options);
/// Writes the allocation scores and the utilization, as far as `options` selects them.
void put_scores(xml::Writer& out, const scheduler::Facts& facts, const scheduler::Places& places,
                const ScoreOptions& options);
/// Writes the `actions` element, which is the transition summary.
void put_actions(xml::Writer& out, const scheduler::Plan& plan);
/// Writes the `transition` element, which lists the simulated actions in the order of execution.
void put_transition(xml::Writer& out, const scheduler::Plan& plan, const relevo::advice::Enacted& enacted);

}  // namespace relevo::cli::pacemaker
