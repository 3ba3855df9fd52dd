// Turns the scheduler's scores into explanations. It makes no decisions: the score log has every contribution.
#include "resmgr/explain/explain.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "common/base/text.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;

/// Builds the explanation of one instance. Without a plan, it omits the verdict and the blocked actions.
class ExplanationBuilder {
 public:
  ExplanationBuilder(const ClusterState& cluster, const PlacementResult& placement, const Plan* plan)
      : cluster_(cluster), placement_(placement), plan_(plan) {}

  Explanation build(InstanceIndex at) const {
    const auto& instance = cluster_.instances[at];
    const auto& assignment = placement_.assignments[at];
    Explanation result;
    result.instance = at;
    result.resource = instance.name;
    result.outcome = assignment.outcome;
    const bool promotable = cluster_.resources[instance.resource].clone.promotable;
    result.role = display_role(assignment.current_role, promotable);
    result.next_role = assignment.assigned ? display_role(assignment.assigned_role, promotable) : "Stopped";
    for (std::uint32_t n = 0; n < cluster_.nodes.size(); ++n) result.nodes.push_back(node(at, NodeIndex(n)));
    std::stable_sort(result.nodes.begin(), result.nodes.end(), [](const auto& a, const auto& b) {
      if (a.chosen != b.chosen) return a.chosen;
      return a.unusable.empty() != b.unusable.empty() ? a.unusable.empty() : a.score > b.score;
    });
    add_decision(assignment, result);
    result.failures = failures(at);
    if (promotable && assignment.assigned) {
      result.promotion =
          placement_.score_log.total(instance.resource, instance.number, *assignment.assigned, ScoreKind::promotion);
      result.promotion_reasons = reasons(instance, *assignment.assigned, ScoreKind::promotion);
    }
    if (plan_ != nullptr) add_planned_actions(at, result);
    return result;
  }

 private:
  static std::string_view display_role(Role role, bool promotable) {
    return role_name(role == Role::started && promotable ? Role::unpromoted : role);
  }
  [[nodiscard]] std::string name(NodeIndex node) const { return std::string(cluster_.nodes[node].name); }
  [[nodiscard]] std::string name(std::optional<ResourceIndex> resource) const {
    return resource ? std::string(cluster_.resources[*resource].id) : std::string();
  }

  // ---- planned actions

  void add_planned_actions(InstanceIndex at, Explanation& result) const {
    for (const auto& placement : plan_->placements)
      if (placement.resource == at.value) result.verdict = verdict_text(*plan_, placement);
    for (const auto& action : plan_->actions)
      if (!action.runnable && action.resource == at.value && action.task != Task::milestone)
        result.blocked_actions.push_back(fmt::format("{}{}", action_name(*plan_, action), blocker(action)));
  }

  /// Returns `: REASON` for an action that cannot run, or an empty string if no reason is known.
  [[nodiscard]] std::string blocker(const Action& action) const {
    const auto own = text_of(*plan_, blocked_because(*plan_, action));
    return own.empty() ? "" : ": " + own;
  }

  // ---- the deciding factor

  /// Fills in `decided_by`, and `decision_details` with the scores of the chosen node and the runner-up.
  void add_decision(const Assignment& assignment, Explanation& result) const {
    result.decided_by = decision(assignment);
    result.decision_details = result.decided_by;
    if (assignment.outcome != Outcome::best || result.nodes.empty() || !result.nodes.front().chosen) return;
    const auto& chosen = result.nodes.front();
    result.decision_details = fmt::format("{}: {}", chosen.node, result.decided_by);
    if (assignment.decided_by == Decision::only_node || assignment.decided_by == Decision::none) return;
    const auto next = std::find_if(result.nodes.begin() + 1, result.nodes.end(),
                                   [](const auto& one) { return one.unusable.empty() && one.score.value >= 0; });
    // An enclosing clone or group may have chosen the node by other scores. Show them only if they fit the reason.
    const bool scores_agree =
        next != result.nodes.end() &&
        (assignment.decided_by == Decision::score ? next->score < chosen.score : next->score == chosen.score);
    if (scores_agree)
      fmt::format_to(std::back_inserter(result.decision_details), " ({}; next: {} with {})", to_string(chosen.score),
                     next->node, to_string(next->score));
  }

  [[nodiscard]] static std::string_view word(Decision decision) {
    switch (decision) {
      case Decision::none:
      case Decision::only_node:
        return "the only node that can run it";
      case Decision::score:
        return "the highest score";
      case Decision::capacity:
        return "equal scores, more free capacity";
      case Decision::load:
        return "equal scores, fewer resources";
      case Decision::runs_there:
        return "equal in everything else, and it runs there";
      case Decision::name:
        return "equal in everything: the first by name";
    }
    return "";
  }

  [[nodiscard]] std::string decision(const Assignment& assignment) const {
    switch (assignment.outcome) {
      case Outcome::best:
        return std::string(word(assignment.decided_by));
      case Outcome::held_unmanaged:
        return "it is not managed and stays where it is";
      case Outcome::held_blocked:
        return "a failure blocks it until it is cleaned up";
      case Outcome::held_pending:
        return "its node cannot be reached, and is not fenced now";
      case Outcome::disabled:
        return "it is disabled";
      case Outcome::orphan:
        return "it is not configured any more";
      case Outcome::surplus:
        return "there are more copies than nodes for them, or than wanted";
      case Outcome::no_quorum:
        return "this part of the cluster has no quorum";
      case Outcome::failed:
        return "it failed, and its configuration keeps it stopped after a failure";
      case Outcome::no_node:
        return "no node can run it";
      case Outcome::no_capacity:
        return "no node that could run it has enough free capacity";
      case Outcome::primary_stopped:
        return fmt::format("{} does not run, and it must be where that is", name(assignment.because_of));
      case Outcome::member_stopped:
        return fmt::format("{}, an earlier member of its group, is not running", name(assignment.because_of));
      case Outcome::undecided:
        return "nothing asks for it";
    }
    return {};
  }

  // ---- scores

  [[nodiscard]] NodeExplanation node(InstanceIndex at, NodeIndex index) const {
    const auto& instance = cluster_.instances[at];
    const auto& assignment = placement_.assignments[at];
    NodeExplanation result;
    result.node = name(index);
    result.score = placement_.score_log.total(instance.resource, instance.number, index);
    result.reasons = reasons(instance, index, ScoreKind::allocation);
    if (!placement_.nodes[index].available) result.unusable = unusable(cluster_.nodes[index]);
    result.chosen = assignment.assigned == index;
    result.runs_here = assignment.current == index;
    return result;
  }

  [[nodiscard]] std::vector<Reason> reasons(const Instance& instance, NodeIndex node, ScoreKind score_kind) const {
    std::vector<Reason> all;
    for (const auto& one : contributions(instance, node, score_kind)) {
      Reason reason{cause_name(one.because), one.score, constraint(one), {}, {}};
      reason.text = reason_text(one, instance, reason.constraint);
      reason.subject = one.because == ScoreCause::ticket ? ticket(one)
                       : reason.constraint.empty()       ? name(one.other)
                                                         : reason.constraint;
      all.push_back(std::move(reason));
    }
    std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.score < b.score; });
    return all;
  }

  /// Returns the contributions to a score. A contribution from the enclosing clone is replaced by its own parts, if
  /// they add up to the same score.
  [[nodiscard]] std::vector<Contribution> contributions(const Instance& instance, NodeIndex node,
                                                        ScoreKind score_kind) const {
    std::vector<Contribution> all;
    for (const auto& one : placement_.score_log.contributions(instance.resource, instance.number, node, score_kind)) {
      std::vector<Contribution> inner;
      if (one.because == ScoreCause::parent && one.other)
        inner = placement_.score_log.contributions(*one.other, instance.number, node, score_kind);
      ScoreSum sum;
      for (const auto& each : inner) sum.add(each.score);
      if (inner.empty() || sum.score() != one.score) inner = {one};
      all.insert(all.end(), inner.begin(), inner.end());
    }
    return all;
  }

  /// Returns whether a contribution comes from the implicit colocation between the members of a group.
  [[nodiscard]] bool is_within_group(const Contribution& one) const {
    if (!one.other) return false;
    const auto parent = cluster_.resources[one.resource].parent;
    return parent && parent == cluster_.resources[*one.other].parent &&
           cluster_.resources[*parent].kind == ResourceKind::group;
  }

  /// Returns the ID of the constraint that causes a contribution, or an empty string.
  [[nodiscard]] std::string constraint(const Contribution& one) const {
    if (is_within_group(one)) return {};
    switch (one.because) {
      case ScoreCause::location:
        return std::string(cluster_.locations[LocationIndex(one.cause)].id);
      case ScoreCause::primary:
      case ScoreCause::dependent:
        // The instances of a bundle are colocated implicitly, without a constraint.
        if (one.number || one.cause >= cluster_.colocations.size()) return {};
        return std::string(cluster_.colocations[ColocationIndex(one.cause)].id);
      case ScoreCause::ticket:
        return std::string(cluster_.ticket_constraints[TicketConstraintIndex(one.cause)].id);
      default:
        return {};
    }
  }

  [[nodiscard]] std::string ticket(const Contribution& one) const {
    return std::string(cluster_.tickets[cluster_.ticket_constraints[TicketConstraintIndex(one.cause)].ticket].id);
  }

  /// Describes a resource with its assigned nodes: `db, which is on n1` or `db, which has no node`.
  [[nodiscard]] std::string describe_resource(std::optional<ResourceIndex> resource) const {
    if (!resource) return "another resource";
    std::vector<std::string> nodes;
    for (const auto part : primitives_of(cluster_, *resource))
      for (const auto instance : cluster_.resources[part].instances)
        if (const auto wanted = placement_.assignments[instance].assigned;
            wanted && std::find(nodes.begin(), nodes.end(), name(*wanted)) == nodes.end())
          nodes.push_back(name(*wanted));
    return nodes.empty() ? fmt::format("{}, which has no node", name(resource))
                         : fmt::format("{}, which is on {}", name(resource), fmt::join(nodes, ", "));
  }

  [[nodiscard]] std::string reason_text(const Contribution& one, const Instance& instance,
                                        const std::string& constraint) const {
    const auto by = is_within_group(one) ? "within the group " : constraint.empty() ? "" : constraint + " ";
    switch (one.because) {
      case ScoreCause::location:
        return fmt::format("location constraint {}", constraint);
      case ScoreCause::not_opted_in:
        return "no constraint names this node, and the cluster is opt-in (symmetric-cluster=false)";
      case ScoreCause::exclusive_discovery:
        return "exclusive resource-discovery on other nodes";
      case ScoreCause::failures:
        return "migration-threshold reached: it failed here as often as that allows";
      case ScoreCause::cannot_run:
        return "failed operation: its agent says that it cannot run here";
      case ScoreCause::ticket:
        return fmt::format("ticket {} ({}), which is not granted", ticket(one), constraint);
      case ScoreCause::shutdown_lock:
        return "shutdown lock: it waits for the node that was shut down";
      case ScoreCause::node_kind:
        return "such resources do not run on this kind of node";
      case ScoreCause::primary:
        return fmt::format("colocation {}with {}", by, describe_resource(one.other));
      case ScoreCause::dependent:
        return fmt::format("wish of a colocated resource {}with {}", by, describe_resource(one.other));
      case ScoreCause::member:
        return fmt::format("wish of {}, which is a part of it", name(one.other));
      case ScoreCause::parent:
        return fmt::format("what holds for {} as a whole", name(one.other));
      case ScoreCause::agent:
        return fmt::format("promotion score {}", instance.name);
      case ScoreCause::held:
      case ScoreCause::unavailable:
        return decision(placement_.assignments[cluster_.resources[instance.resource].instances[instance.number]]);
      case ScoreCause::occupied:
        return "limit of the clone: another copy is here";
      default:
        return std::string(cause_name(one.because));
    }
  }

  /// Describes the recorded failures of an instance. Operation status 2 and exit code 124 both mean a timeout.
  [[nodiscard]] std::vector<std::string> failures(InstanceIndex at) const {
    std::vector<std::string> all;
    const auto& resource = cluster_.resources[cluster_.instances[at].resource];
    for (const auto index : resource.histories) {
      const auto& record = cluster_.histories[index];
      if (!record.failure || (record.instance && *record.instance != at)) continue;
      const auto& event = cluster_.entries[*record.failure];
      const auto reason = event.text("exit-reason");
      all.push_back(
          fmt::format("{} on {} said: {} ({}){}{}", event.operation, name(record.node),
                      event.status == 2 || event.result == 124 ? "timed out" : model::agent_result(event.result),
                      event.result, reason.empty() ? "" : ": ", reason));
    }
    return all;
  }

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const Plan* plan_;
};

std::vector<Explanation> explain_instances(const ClusterState& cluster, const PlacementResult& placement,
                                           const Plan* plan, ResourceIndex resource) {
  const ExplanationBuilder builder(cluster, placement, plan);
  std::vector<Explanation> all;
  for (const auto part : primitives_of(cluster, resource))
    for (const auto instance : cluster.resources[part].instances) all.push_back(builder.build(instance));
  return all;
}

}  // namespace

Result<SchedulerRun> run_scheduler(const cib::Document& document, LocalTime now, bool is_saved) {
  PlanOptions plan_options;
  plan_options.is_saved = is_saved;
  plan_options.utc_offset = now.utc_offset;
  auto plan = scheduler::plan(document, now.at, plan_options);
  if (!plan) return pass(plan.error());
  auto cluster = read_cluster_state(document, now.at, now.utc_offset);
  auto placement = place_resources(cluster);
  return SchedulerRun{document, now, is_saved, std::move(cluster), std::move(placement), std::move(*plan)};
}

Result<std::vector<Explanation>> explain(const SchedulerRun& scheduler_run, std::string_view resource) {
  const auto& cluster = scheduler_run.cluster;
  if (const auto found = find_resource(cluster, resource))
    return explain_instances(cluster, scheduler_run.placement, &scheduler_run.plan, *found);
  for (std::uint32_t i = 0; i < cluster.instances.size(); ++i)
    if (cluster.instances[InstanceIndex(i)].name == resource)
      return std::vector{
          ExplanationBuilder(cluster, scheduler_run.placement, &scheduler_run.plan).build(InstanceIndex(i))};
  std::vector<std::string> known;
  for (const auto& one : cluster.resources) known.emplace_back(one.id);
  const auto near = did_you_mean(resource, known);
  return fail(ErrorKind::not_found, "there is no resource '{}'{}", resource,
              near ? fmt::format("; did you mean '{}'?", *near) : "");
}

std::vector<Explanation> explain(const ClusterState& cluster, const PlacementResult& placement,
                                 ResourceIndex resource) {
  return explain_instances(cluster, placement, nullptr, resource);
}

}  // namespace relevo::explain
