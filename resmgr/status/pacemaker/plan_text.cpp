// Formats the transition summary, the executed actions and the allocation scores for crm_simulate.
#include "resmgr/status/pacemaker/plan_text.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::status::pacemaker {
namespace {

using namespace scheduler;

std::string fence_line(const Plan& plan, const Action& action) {
  const auto& node = plan.nodes[action.node].name;
  const auto why = text_of(plan, action.because);
  if (action.because.why == Why::guest_unclean && action.because.subject != no_entry)
    return fmt::format("  * Fence ({}) {} (resource: {}) 'guest is unclean'\n", fence_action(plan, action), node,
                       plan.resources[action.because.subject].name);
  return fmt::format("  * Fence ({}) {} '{}'\n", fence_action(plan, action), node, why);
}

}  // namespace

std::string fence_action(const Plan& plan, const Action& action) {
  for (const auto& [name, value] : attributes_of(plan, action))
    if (name == "CRM_meta_stonith_action") return value;
  return action.task == Task::unfence ? "on" : "reboot";
}

std::string reason_of(const Plan& plan, const Placement& placement) {
  if (const Hold* hold = find_hold(plan, placement)) return "a hold: " + hold->reason.text();
  const bool needs_reason =
      placement.blocked || placement.verdict == Verdict::stop || placement.verdict == Verdict::restart;
  return needs_reason ? text_of(plan, placement.because) : std::string();
}

std::string summary_text(const Plan& plan) {
  std::string out;
  for (const auto& action : plan.actions)
    if (action.runnable && (action.task == Task::fence || action.task == Task::unfence))
      out += fence_line(plan, action);
  std::size_t name_width = 5, detail_width = 5;
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    name_width = std::max(name_width, plan.resources[placement.resource].instance.size());
    detail_width = std::max(detail_width, details(plan, placement).size());
  }
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    const auto why = reason_of(plan, placement);
    fmt::format_to(std::back_inserter(out), "  * {:<8}   {:<{}}   ( {:>{}} ){}{}\n", word(placement.verdict),
                   plan.resources[placement.resource].instance, name_width > 5 ? name_width + 2 : 5,
                   details(plan, placement), detail_width, why.empty() ? "" : "  due to " + why,
                   placement.blocked ? " (blocked)" : "");
  }
  return out;
}

std::string executed_text(const Plan& plan, const forecast::SimulatedPlan& simulated) {
  std::string out;
  auto to = std::back_inserter(out);
  for (const auto id : simulated.executed) {
    const auto& action = plan.actions[id];
    const auto* node = action.node == no_entry ? "" : plan.nodes[action.node].name.c_str();
    switch (action.task) {
      case Task::milestone:
        fmt::format_to(to, "  * Pseudo action:   {}\n", operation_key(plan, action));
        break;
      case Task::fence:
      case Task::unfence:
        if (action.because.why == Why::guest_unclean)
          fmt::format_to(to, "  * Pseudo action:   {} on {}\n", operation_key(plan, action), node);
        else
          fmt::format_to(to, "  * Fencing {} ({})\n", node, fence_action(plan, action));
        break;
      case Task::shutdown:
        fmt::format_to(to, "  * Cluster action:  do_shutdown on {}\n", node);
        break;
      case Task::clear_failures:
        fmt::format_to(to, "  * Cluster action:  clear_failcount for {} on {}\n", plan.resources[action.resource].name,
                       node);
        break;
      default:
        fmt::format_to(to, "  * Resource action: {:<15} {}{} on {}\n", plan.resources[action.resource].name,
                       operation_name(action.task),
                       action.interval.count() > 0 ? fmt::format("={}", action.interval.count()) : "", node);
    }
  }
  if (simulated.injected_rc)
    fmt::format_to(to, "Pretending action {} failed with rc={}\n", simulated.executed.back() + 1,
                   *simulated.injected_rc);
  return out;
}

namespace {

/// Builds the output of --show-scores and --show-utilization. The lines start with Pacemaker's function names,
/// because scripts search for them.
class ScoreText {
 public:
  ScoreText(const ClusterState& cluster, const PlacementResult& placement, const ScoreOptions& options)
      : cluster_(cluster), placement_(placement), options_(options) {}

  std::string all() {
    capacities("Original");
    for (std::uint32_t i = 0; i < cluster_.resources.size(); ++i) put(ResourceIndex(i));
    capacities("Remaining");
    return std::move(out_);
  }

 private:
  // The `pcmk__` labels are part of the output of `crm_simulate --show-scores`, which scripts parse.
  void put(ResourceIndex at) {
    const auto& resource = cluster_.resources[at];
    if (resource.kind == ResourceKind::primitive) {
      for (const auto instance : resource.instances) put_instance(at, instance);
      return;
    }
    const auto* function = resource.kind == ResourceKind::group   ? "pcmk__group_assign"
                           : resource.kind == ResourceKind::clone ? "pcmk__clone_allocate"
                                                                  : "pcmk__bundle_allocate";
    if (options_.scores) lines(function, resource.id, at, 0);
  }

  /// Writes the allocation scores, the utilization and the promotion score of one instance.
  void put_instance(ResourceIndex at, InstanceIndex instance) {
    const auto& copy = cluster_.instances[instance];
    if (options_.scores) lines("pcmk__primitive_assign", copy.name, at, copy.number);
    const auto& assignment = placement_.assignments[instance];
    if (options_.utilization && assignment.assigned) {
      fmt::format_to(std::back_inserter(out_), "pcmk__finalize_assignment: {} utilization on {}:", copy.name,
                     cluster_.nodes[*assignment.assigned].name);
      for (const auto& [name, value] : cluster_.resources[at].utilization)
        fmt::format_to(std::back_inserter(out_), " {}={}", name, value);
      out_ += '\n';
    }
    if (!options_.scores || !cluster_.resources[at].clone.promotable) return;
    if (!assignment.assigned)
      fmt::format_to(std::back_inserter(out_), "{} promotion score on none: 0\n", copy.name);
    else
      fmt::format_to(
          std::back_inserter(out_), "{} promotion score on {}: {}\n", copy.name,
          cluster_.nodes[*assignment.assigned].name,
          to_string(placement_.score_log.total(at, copy.number, *assignment.assigned, ScoreKind::promotion)));
  }

  /// Writes one allocation score line for each node on which the instance has a score.
  void lines(std::string_view function, std::string_view name, ResourceIndex at, std::uint32_t copy) {
    for (std::uint32_t n = 0; n < cluster_.nodes.size(); ++n)
      if (has_score(cluster_, placement_, at, copy, NodeIndex(n)))
        fmt::format_to(std::back_inserter(out_), "{}: {} allocation score on {}: {}\n", function, name,
                       cluster_.nodes[NodeIndex(n)].name,
                       to_string(placement_.score_log.total(at, copy, NodeIndex(n))));
  }

  /// Writes each node's capacity: in full if `when` is "Original", and otherwise what remains after placement.
  void capacities(std::string_view when) {
    if (!options_.utilization) return;
    for (std::uint32_t n = 0; n < cluster_.nodes.size(); ++n) {
      const auto& node = cluster_.nodes[NodeIndex(n)];
      fmt::format_to(std::back_inserter(out_), "{}: {} capacity:", when, node.name);
      for (const auto& [name, value] : node.capacity)
        fmt::format_to(std::back_inserter(out_), " {}={}", name,
                       when == "Original" ? value : value - used(NodeIndex(n), name));
      out_ += '\n';
    }
  }

  [[nodiscard]] int used(NodeIndex node, std::string_view capacity) const {
    int sum = 0;
    for (std::uint32_t i = 0; i < cluster_.instances.size(); ++i) {
      if (placement_.assignments[InstanceIndex(i)].assigned != node) continue;
      for (const auto& [name, value] : cluster_.resources[cluster_.instances[InstanceIndex(i)].resource].utilization)
        if (name == capacity) sum += value;
    }
    return sum;
  }

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const ScoreOptions& options_;
  std::string out_;
};

}  // namespace

bool has_score(const ClusterState& cluster, const PlacementResult& placement, ResourceIndex resource,
               std::uint32_t copy, NodeIndex node) {
  const auto all = placement.score_log.contributions(resource, copy, node);
  return std::none_of(all.begin(), all.end(), [&](const Contribution& one) {
    return one.because == ScoreCause::not_opted_in ||
           (one.because == ScoreCause::node_kind && cluster.nodes[node].kind == NodeKind::bundle);
  });
}

std::string scores_text(const ClusterState& cluster, const PlacementResult& placement, const ScoreOptions& options) {
  return ScoreText(cluster, placement, options).all();
}

}  // namespace relevo::status::pacemaker
