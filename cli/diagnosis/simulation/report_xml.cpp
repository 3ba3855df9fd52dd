// Writes the sections of crm_simulate's XML output: status, scores, planned actions and executed actions.
#include "cli/diagnosis/simulation/report_xml.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/status/pacemaker/status_xml.hpp"

namespace relevo::cli::simulation {

using namespace scheduler;

void put_status(xml::Writer& out, std::string_view element, const status::ClusterStatus& cluster,
                const status::pacemaker::StatusOptions& options) {
  out.open(element);
  status::pacemaker::write_status_xml(out, cluster,
                                      {.format = status::OutputFormat::crm_simulate, .attributes = options.attributes});
  out.close();
}

void put_scores(xml::Writer& out, const ClusterState& cluster, const PlacementResult& placement,
                const status::pacemaker::ScoreOptions& options) {
  if (!options.scores && !options.utilization) return;
  out.open(options.scores && options.utilization ? "allocations_utilizations"
           : options.scores                      ? "allocations"
                                                 : "utilizations");
  for (std::uint32_t i = 0; options.scores && i < cluster.instances.size(); ++i) {
    const auto& instance = cluster.instances[InstanceIndex(i)];
    for (std::uint32_t n = 0; n < cluster.nodes.size(); ++n) {
      if (!status::pacemaker::has_score(cluster, placement, instance.resource, instance.number, NodeIndex(n))) continue;
      out.open("node_weight");
      out.attribute("function", "pcmk__primitive_assign");
      out.attribute("node", cluster.nodes[NodeIndex(n)].name);
      out.attribute("score", to_string(placement.score_log.total(instance.resource, instance.number, NodeIndex(n))));
      out.attribute("id", instance.name);
      out.close();
    }
  }
  for (std::uint32_t i = 0; options.utilization && i < cluster.instances.size(); ++i) {
    const auto& assignment = placement.assignments[InstanceIndex(i)];
    if (!assignment.assigned) continue;
    out.open("utilization");
    out.attribute("resource", cluster.instances[InstanceIndex(i)].name);
    out.attribute("node", cluster.nodes[*assignment.assigned].name);
    out.attribute("function", "pcmk__finalize_assignment");
    for (const auto& [name, value] : cluster.resources[cluster.instances[InstanceIndex(i)].resource].utilization)
      out.attribute(name, value);
    out.close();
  }
  out.close();
}

void put_actions(xml::Writer& out, const Plan& plan) {
  out.open("actions");
  for (const auto& action : plan.actions) {
    if (!action.runnable || (action.task != Task::fence && action.task != Task::unfence)) continue;
    out.open("node_action");
    out.attribute("task", fmt::format("Fence ({})", status::pacemaker::fence_action(plan, action)));
    out.attribute("node", plan.nodes[action.node].name);
    out.attribute("reason", text_of(plan, action.because));
    out.close();
  }
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    const auto name = [&](std::uint32_t node) -> std::string_view {
      return node == no_entry ? std::string_view{} : plan.nodes[node].name;
    };
    const auto role = [](bool promoted) { return promoted ? "Promoted" : "Unpromoted"; };
    out.open("rsc_action");
    out.attribute("action", to_lower(word(placement.verdict)));
    out.attribute("resource", plan.resources[placement.resource].instance);
    if (placement.promotable && placement.from != no_entry) out.attribute("role", role(placement.was_promoted));
    if (placement.promotable && placement.to != no_entry) out.attribute("next-role", role(placement.promoted));
    if (placement.from != no_entry && placement.to != no_entry && placement.from != placement.to) {
      out.attribute("source", name(placement.from));
      out.attribute("dest", name(placement.to));
    } else {
      out.attribute("node", name(placement.to != no_entry ? placement.to : placement.from));
    }
    if (const auto why = status::pacemaker::reason_of(plan, placement); !why.empty()) out.attribute("reason", why);
    if (placement.blocked) out.attribute("blocked", "true");
    out.close();
  }
  out.close();
}

void put_transition(xml::Writer& out, const Plan& plan, const forecast::SimulatedPlan& simulated) {
  out.open("transition");
  for (const auto id : simulated.executed) {
    const auto& action = plan.actions[id];
    const auto node = action.node == no_entry ? std::string_view{} : std::string_view(plan.nodes[action.node].name);
    if (action.task == Task::milestone) {
      out.open("pseudo_action");
      out.attribute("task", operation_key(plan, action));
    } else if (action.task == Task::fence || action.task == Task::unfence) {
      out.open("fencing_action");
      out.attribute("target", node);
      out.attribute("op", status::pacemaker::fence_action(plan, action));
    } else if (action.task == Task::shutdown || action.task == Task::clear_failures) {
      out.open("cluster_action");
      out.attribute("task", operation_name(action.task));
      out.attribute("node", node);
      if (action.resource != no_entry) out.attribute("id", plan.resources[action.resource].name);
    } else {
      out.open("rsc_action");
      out.attribute("resource", plan.resources[action.resource].name);
      out.attribute("op", operation_name(action.task));
      out.attribute("node", node);
      if (action.interval.count() > 0) out.attribute("interval", action.interval.count());
    }
    out.close();
  }
  out.close();
}

}  // namespace relevo::cli::simulation
