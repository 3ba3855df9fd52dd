// Turns the scheduler's scores into explanations. It makes no decisions: the score log has every contribution.
#include "resmgr/explain/explain.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/monitoring.hpp"
#include "common/message/codes/run.hpp"
#include "common/message/codes/scheduler.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/forecast/positions.hpp"
#include "resmgr/forecast/unknown_name.hpp"
#include "resmgr/history/parsed_entry.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/secret.hpp"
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
    return forecast::role_name(role == Role::started && promotable ? Role::unpromoted : role);
  }
  [[nodiscard]] std::string name(NodeIndex node) const { return std::string(cluster_.nodes[node].name); }
  [[nodiscard]] std::string name(std::optional<ResourceIndex> resource) const {
    return resource ? std::string(cluster_.resources[*resource].id) : std::string();
  }

  // ---- planned actions

  void add_planned_actions(InstanceIndex at, Explanation& result) const {
    for (const auto& placement : plan_->placements)
      if (placement.resource == at.value) result.verdict = describe_change(*plan_, placement);
    for (const auto& action : plan_->actions) {
      if (action.runnable || action.resource != at.value || action.task == Task::milestone) continue;
      result.blocked_actions.push_back(describe_blocked(action));
      if (const Hold* hold = find_hold(*plan_, action); hold != nullptr && result.hold_remedy.empty())
        result.hold_remedy = hold->remedy;
    }
  }

  /// Returns the name of an action that cannot run, with the reason if one is known.
  [[nodiscard]] UserMessage describe_blocked(const Action& action) const {
    const auto key = action_name(*plan_, action), why = blocked_reason(*plan_, action);
    return why.empty() ? key : msg::explain::blocked_action(key, why);
  }

  // ---- the deciding factor

  /// Fills in `decided_by`, and `decision_details` with the scores of the chosen node and the runner-up.
  void add_decision(const Assignment& assignment, Explanation& result) const {
    result.decided_by = decision(assignment);
    result.decision_details = result.decided_by;
    if (assignment.outcome != Outcome::best || result.nodes.empty() || !result.nodes.front().chosen) return;
    const auto& chosen = result.nodes.front();
    const bool is_only_node = assignment.decided_by == Decision::only_node || assignment.decided_by == Decision::none;
    if (const auto colocation = deciding_colocation(result.nodes); is_only_node && !colocation.empty())
      result.decided_by = colocation;
    result.decision_details = msg::explain::chosen_node(chosen.node, result.decided_by);
    if (is_only_node) return;
    const auto next = std::find_if(result.nodes.begin() + 1, result.nodes.end(),
                                   [](const auto& one) { return one.unusable.empty() && one.score.value >= 0; });
    // An enclosing clone or group may have chosen the node by other scores. Show them only if they fit the reason.
    const bool scores_agree =
        next != result.nodes.end() &&
        (assignment.decided_by == Decision::score ? next->score < chosen.score : next->score == chosen.score);
    if (scores_agree)
      result.decision_details = msg::explain::chosen_node_with_scores(
          chosen.node, result.decided_by, to_string(chosen.score), next->node, to_string(next->score));
  }

  /// Returns a colocation that is all that excludes one of the other nodes, or an empty message. Such a node can run
  /// the resource as soon as the primary of the colocation moves there.
  [[nodiscard]] static UserMessage deciding_colocation(const std::vector<NodeExplanation>& nodes) {
    const auto is_other_ban = [](const Reason& reason) {
      return reason.score.is_minus_infinity() && reason.cause != cause_name(ScoreCause::primary);
    };
    // The reasons are sorted by score, so a ban comes first.
    for (const auto& one : nodes)
      if (!one.chosen && one.unusable.empty() && !one.reasons.empty() &&
          one.reasons.front().score.is_minus_infinity() && std::ranges::none_of(one.reasons, is_other_ban))
        return one.reasons.front().message;
    return {};
  }

  [[nodiscard]] static UserMessage criterion(Decision decision) {
    switch (decision) {
      case Decision::none:
      case Decision::only_node:
        return msg::explain::by_only_node();
      case Decision::score:
        return msg::explain::by_score();
      case Decision::capacity:
        return msg::explain::by_capacity();
      case Decision::load:
        return msg::explain::by_load();
      case Decision::runs_there:
        return msg::explain::by_current_node();
      case Decision::name:
        return msg::explain::by_name();
    }
    return {};
  }

  [[nodiscard]] UserMessage decision(const Assignment& assignment) const {
    switch (assignment.outcome) {
      case Outcome::best:
        return criterion(assignment.decided_by);
      case Outcome::held_unmanaged:
        return msg::explain::resource_unmanaged();
      case Outcome::held_blocked:
        return msg::explain::resource_blocked();
      case Outcome::held_pending:
        return msg::explain::node_unreachable();
      case Outcome::disabled:
        return msg::explain::resource_disabled();
      case Outcome::orphan:
        return msg::explain::resource_orphaned();
      case Outcome::surplus:
        return msg::explain::surplus_instance();
      case Outcome::no_quorum:
        return msg::explain::no_quorum();
      case Outcome::failed:
        return msg::explain::stopped_after_failure();
      case Outcome::no_node:
        return msg::explain::no_eligible_node();
      case Outcome::no_capacity:
        return msg::explain::no_capacity();
      case Outcome::primary_stopped:
        return msg::explain::primary_stopped(name(assignment.because_of));
      case Outcome::member_stopped:
        return msg::explain::group_member_stopped(name(assignment.because_of));
      case Outcome::undecided:
        return msg::explain::undecided();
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
      reason.message = describe_contribution(one, instance, reason.constraint);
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
  [[nodiscard]] UserMessage describe_resource(std::optional<ResourceIndex> resource) const {
    if (!resource) return msg::scheduler::another_resource();
    std::vector<std::string> nodes;
    for (const auto part : primitives_of(cluster_, *resource))
      for (const auto instance : cluster_.resources[part].instances)
        if (const auto wanted = placement_.assignments[instance].assigned;
            wanted && std::find(nodes.begin(), nodes.end(), name(*wanted)) == nodes.end())
          nodes.push_back(name(*wanted));
    return nodes.empty() ? msg::explain::resource_unassigned(name(resource))
                         : msg::explain::resource_assigned(name(resource), join(nodes, ", "));
  }

  [[nodiscard]] UserMessage describe_contribution(const Contribution& one, const Instance& instance,
                                                  const std::string& constraint) const {
    switch (one.because) {
      case ScoreCause::location:
        return msg::explain::score_location(constraint);
      case ScoreCause::not_opted_in:
        return msg::explain::score_not_opted_in();
      case ScoreCause::exclusive_discovery:
        return msg::explain::score_exclusive_discovery();
      case ScoreCause::failures:
        return msg::explain::score_migration_threshold();
      case ScoreCause::cannot_run:
        return msg::explain::score_cannot_run();
      case ScoreCause::ticket:
        return msg::explain::score_ticket(ticket(one), constraint);
      case ScoreCause::shutdown_lock:
        return msg::explain::score_shutdown_lock();
      case ScoreCause::taken:
        return msg::run::score_taken();
      case ScoreCause::failed_unfencing:
        return msg::explain::score_failed_unfencing();
      case ScoreCause::provider_route:
        return msg::explain::score_provider_route();
      case ScoreCause::provider_access:
        return msg::explain::score_provider_access();
      case ScoreCause::node_kind:
        return msg::explain::score_node_type();
      case ScoreCause::primary:
        if (is_within_group(one)) return msg::explain::score_group_colocation(describe_resource(one.other));
        if (constraint.empty()) return msg::explain::score_implicit_colocation(describe_resource(one.other));
        return msg::explain::score_colocation(constraint, describe_resource(one.other));
      case ScoreCause::dependent:
        if (is_within_group(one)) return msg::explain::score_group_dependent(describe_resource(one.other));
        if (constraint.empty()) return msg::explain::score_implicit_dependent(describe_resource(one.other));
        return msg::explain::score_dependent(constraint, describe_resource(one.other));
      case ScoreCause::member:
        return msg::explain::score_member(name(one.other));
      case ScoreCause::parent:
        return msg::explain::score_parent(name(one.other));
      case ScoreCause::agent:
        return msg::explain::score_promotion(instance.name);
      case ScoreCause::held:
      case ScoreCause::unavailable:
        return decision(placement_.assignments[cluster_.resources[instance.resource].instances[instance.number]]);
      case ScoreCause::occupied:
        return msg::explain::score_node_occupied();
      case ScoreCause::base_score:
        return msg::explain::score_node_base();
      case ScoreCause::health:
        return msg::explain::score_node_health();
      case ScoreCause::stickiness:
        return msg::explain::score_stickiness();
      case ScoreCause::no_agent_score:
        return msg::explain::score_no_promotion_score();
      case ScoreCause::promote_failed:
        return msg::explain::score_promotion_failed();
    }
    return {};
  }

  /// Describes the recorded failures of an instance. Those that still have an effect come first, and then the latest.
  [[nodiscard]] std::vector<UserMessage> failures(InstanceIndex at) const {
    const auto& instance = cluster_.instances[at];
    std::vector<std::pair<std::tuple<bool, std::int64_t, bool>, UserMessage>> ranked;
    for (const auto index : cluster_.resources[instance.resource].histories) {
      const auto& record = cluster_.histories[index];
      if (record.instance && *record.instance != at) continue;
      const auto add = [&](const op_history::ParsedEntry& entry, bool has_effect) {
        const auto text = describe_failure(entry, record.node);
        // Within one second, a failed recovery follows the failed monitor.
        ranked.emplace_back(std::tuple(has_effect, entry.changed_at.seconds, entry.interval.count() == 0),
                            has_effect ? text : msg::monitoring::earlier_failure(text));
      };
      if (record.failure) {
        add(cluster_.entries[*record.failure], true);
        continue;
      }
      if (const auto* probe = find_refused_probe(record)) add(*probe, true);
      // A stop resolves a failure, but the fail count can still ban the node. The entry remains until cleanup.
      for (const auto entry : record.entries) {
        const auto& event = cluster_.entries[entry];
        const bool is_monitor = event.task == AgentTask::monitor;
        if ((!is_monitor || event.interval.count() > 0) && event.has_failure_id() && !event.is_cancelled() &&
            !op_history::outcome_of(event, is_monitor).success)
          add(event, is_banned_by_failure(instance, record));
      }
    }
    std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
    std::vector<UserMessage> all;
    all.reserve(ranked.size());
    for (auto& one : ranked) all.push_back(std::move(one.second));
    return all;
  }

  [[nodiscard]] bool is_banned_by_failure(const Instance& instance, const ResourceHistory& record) const {
    return record.banned_here || record.banned_everywhere || record.keep_stopped || record.standby ||
           std::ranges::count(contributions(instance, record.node, ScoreKind::allocation), ScoreCause::failures,
                              &Contribution::because) > 0;
  }

  /// Returns the probe that bans the resource from the node, or null. Such a probe needs no recovery, so the scheduler
  /// does not record it as a failure.
  [[nodiscard]] const op_history::ParsedEntry* find_refused_probe(const ResourceHistory& record) const {
    if (!record.banned_here) return nullptr;
    for (const auto index : record.entries) {
      const auto& entry = cluster_.entries[index];
      if (entry.operation != "monitor" || entry.interval.count() > 0 || entry.expired) continue;
      if (entry.result == model::ocf_not_installed || entry.result == model::ocf_invalid_parameter) return &entry;
    }
    return nullptr;
  }

  [[nodiscard]] UserMessage describe_failure(const op_history::ParsedEntry& event, NodeIndex on) const {
    const auto reason = model::without_embedded_secrets(event.text("exit-reason"));
    constexpr int timeout_command_rc = 124;  // An agent that uses timeout(1) can pass on this exit code.
    const bool timed_out = event.status == model::OpStatus::timeout || event.result == timeout_command_rc;
    const auto result = timed_out ? msg::explain::timed_out() : verbatim(model::agent_result(event.result));
    return reason.empty()
               ? msg::explain::operation_failed(event.operation, name(on), result, event.result)
               : msg::explain::operation_failed_with_reason(event.operation, name(on), result, event.result, reason);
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

Result<SchedulerRun> run_scheduler(const cib::Document& document, const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  PlanOptions plan_options;
  plan_options.holds = conditions.holds;
  plan_options.is_saved = conditions.is_saved;
  plan_options.utc_offset = now.utc_offset;
  auto cluster = read_cluster_state(document, now.at, now.utc_offset);
  auto plan = scheduler::plan(document, cluster, plan_options);
  auto placement = place_resources(cluster);
  return SchedulerRun{document, conditions, std::move(cluster), std::move(placement), std::move(plan)};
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
  return forecast::unknown_name_error(msg::explain::resource_not_found(resource), resource, known);
}

std::vector<Explanation> explain(const ClusterState& cluster, const PlacementResult& placement,
                                 ResourceIndex resource) {
  return explain_instances(cluster, placement, nullptr, resource);
}

}  // namespace relevo::explain
