// Ranks the placed instances of a promotable clone by promotion score, and applies the limits on promotions.
#include "resmgr/scheduler/placement/promotion.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {
namespace {

/// Returns true if a ticket that the clone depends on is not granted or is in standby.
bool lacks_ticket(const ClusterState& cluster, ResourceIndex clone) {
  return std::any_of(cluster.ticket_constraints.begin(), cluster.ticket_constraints.end(),
                     [&](const TicketConstraint& constraint) {
                       const auto& ticket = cluster.tickets[constraint.ticket];
                       return top_of(cluster, constraint.resource) == clone && (!ticket.granted || ticket.standby);
                     });
}

/// Returns true if promoted instances keep their role while new promotions are forbidden.
/// That requires no-quorum-policy=freeze if quorum is missing, and loss-policy=freeze for each missing ticket.
bool keeps_promoted(const ClusterState& cluster, ResourceIndex clone) {
  if (lacks_quorum(cluster, cluster.resources[clone].options) && cluster.options.no_quorum != QuorumPolicy::freeze)
    return false;
  return std::none_of(cluster.ticket_constraints.begin(), cluster.ticket_constraints.end(),
                      [&](const TicketConstraint& constraint) {
                        const auto& ticket = cluster.tickets[constraint.ticket];
                        return top_of(cluster, constraint.resource) == clone &&
                               (ticket.granted ? ticket.standby : constraint.loss != LossPolicy::freeze);
                      });
}

/// Selects the instances to promote in one clone or bundle.
class PromotionSelector {
 public:
  /// `primitives` are those of one instance that have roles. There must be at least one.
  PromotionSelector(const PlacementContext& ctx, ResourceIndex clone, std::vector<ResourceIndex> primitives)
      : ctx_(ctx),
        clone_(clone),
        primitives_(std::move(primitives)),
        role_scores_(ctx.cluster.nodes.size()),
        location_scores_(ctx.cluster.nodes.size()),
        dependent_scores_(ctx.cluster.nodes.size()) {}

  void run() {
    add_constraint_scores();
    promote_within_limits(ranked_candidates());
  }

 private:
  /// An instance that can be promoted.
  struct Candidate {
    std::uint32_t instance;  ///< The instance number.
    NodeIndex node;          ///< The assigned node. For a bundle replica, it is the host of the container.
    Score score;             ///< The promotion score.
    bool is_promoted;        ///< The instance is promoted now.
    bool has_failed;         ///< The instance needs a restart after a failure.
  };

  void add_constraint_scores();
  void add_role_colocation(ColocationIndex c);
  [[nodiscard]] std::optional<Candidate> candidate(InstanceIndex i);
  [[nodiscard]] std::vector<Candidate> ranked_candidates();
  void promote_within_limits(const std::vector<Candidate>& candidates);

  const PlacementContext& ctx_;
  ResourceIndex clone_;
  std::vector<ResourceIndex> primitives_;
  NodeScores role_scores_;       ///< From location and colocation constraints for a role of the clone.
  NodeScores location_scores_;   ///< From location constraints without a role.
  NodeScores dependent_scores_;  ///< From the preferences of dependents.
};

/// Computes the parts of the promotion score that come from constraints.
void PromotionSelector::add_constraint_scores() {
  const auto content = primitives_.front();
  const auto nodes = ctx_.cluster.nodes.size();
  ScoreCalculator::Visited visited(ctx_.cluster.resources.size());
  visited[clone_.value] = true;
  ScoreRecorder logged(ctx_.cluster);
  for (std::optional at = content; at; at = ctx_.cluster.resources[*at].parent) {
    const auto& scores = ctx_.base_scores.promotion[*at];
    for (std::size_t n = 0; n < scores.size(); ++n) role_scores_[n].add(scores[n]);
    for (const auto c : ctx_.colocations.primaries_of(*at)) add_role_colocation(c);
    for (const auto c : ctx_.colocations.dependents_of(*at)) {
      const auto& colocation = ctx_.cluster.colocations[c];
      const auto dependent = top_of(ctx_.cluster, colocation.dependent);
      if (colocation.primary_role == Role::unpromoted || dependent == clone_ || ctx_.queue.is_placed(dependent))
        continue;
      if (!colocation.influence && is_running(ctx_.cluster, clone_)) continue;
      // Each dependent is evaluated separately, so the last-node rule does not favor the first. If their preferences
      // cancel out, the tie-break keeps the promoted instance.
      const auto preference = ctx_.calculator.dependent_scores(c, visited, logged);
      for (std::size_t n = 0; n < nodes; ++n) dependent_scores_[n].add(preference[n]);
    }
  }
  // dependent_scores() has recorded allocation scores of the primary. Relabel them as promotion scores.
  for (auto& one : std::move(logged).finish()) {
    one.resource = content;
    one.kind = ScoreKind::promotion;
    ctx_.log.add(one);
  }
  for (const auto& l : ctx_.cluster.locations)
    if (l.role == Role::started && top_of(ctx_.cluster, l.resource) == clone_)
      for (const auto& [node, score] : l.scores) location_scores_[node.value].add(score);
}

/// Adds the effect of a colocation in which a role of the clone is the dependent.
void PromotionSelector::add_role_colocation(ColocationIndex c) {
  const auto& colocation = ctx_.cluster.colocations[c];
  if (!ctx_.queue.is_placed(top_of(ctx_.cluster, colocation.primary))) return;
  if (colocation.dependent_role == Role::promoted) ctx_.primary_scores.apply(role_scores_, c, nullptr);
  // A mandatory colocation of the promoted role adds INFINITY beside the primary, so that instance needs no score from
  // its agent. A colocation of the unpromoted role counts against promotion there.
  const bool mandatory = colocation.dependent_role == Role::promoted && colocation.score.is_plus_infinity();
  if (!mandatory && colocation.dependent_role != Role::unpromoted) return;
  const auto there = ctx_.primary_scores.primary_nodes(colocation);
  for (std::size_t n = 0; n < role_scores_.size(); ++n)
    if (there[n]) role_scores_[n].add(mandatory ? colocation.score : Score(-colocation.score.value));
}

/// Returns the instance with its promotion score, or nothing if it cannot be promoted. It also records the score.
std::optional<PromotionSelector::Candidate> PromotionSelector::candidate(InstanceIndex i) {
  const auto& assignment = ctx_.assignments[i];
  const auto number = ctx_.cluster.instances[i].number;
  const auto first = primitives_.front();
  if (!assignment.assigned || assignment.is_held()) return std::nullopt;
  const auto node = *assignment.assigned;
  const auto container = ctx_.cluster.nodes[node].container;
  const bool is_bundled = ctx_.cluster.resources[clone_].kind == ResourceKind::bundle && container;
  const auto host = is_bundled ? ctx_.assignments[*container].assigned.value_or(node) : node;
  const auto log_score = [&](ScoreCause because, Score score, ResourceIndex other) {
    ctx_.log.add({first, node, ScoreKind::promotion, because, score, number, other, 0});
  };
  ScoreSum sum;
  bool has_agent_score = false, has_failed = false;
  // A cloned group can be promoted only if all its members are placed. Their promotion scores add up.
  for (const auto p : primitives_) {
    const auto instance = ctx_.cluster.resources[p].instances[number];
    if (!ctx_.assignments[instance].assigned) return std::nullopt;
    for (const auto r : ctx_.cluster.instances[instance].active) {
      const auto& history = ctx_.cluster.histories[r];
      has_failed |= history.failed() && history.response != OnFail::demote;
      // After a failed promote, the instance cannot be promoted until it has been recovered.
      if (!history.failed() || ctx_.cluster.entries[*history.failure].task != AgentTask::promote) continue;
      log_score(ScoreCause::promote_failed, Score(-Score::infinity), first);
      return std::nullopt;
    }
    // With container-attribute-target=host, the score is an attribute of the host.
    const bool is_on_host =
        is_bundled && value_of(meta_attributes(ctx_.cluster, p), "container-attribute-target") == "host";
    const auto score = agent_score(ctx_.cluster, instance, is_on_host ? host : node);
    if (score) sum.add(*score);
    log_score(ScoreCause::agent, score.value_or(Score(0)), p);
    has_agent_score |= score.has_value();
  }
  // An unset score counts as -1, so the instance is promoted only if a constraint for the role raises it.
  if (!has_agent_score) {
    sum.add(Score(-1));
    log_score(ScoreCause::no_agent_score, Score(-1), first);
  }
  ScoreSum roles = role_scores_[host.value];
  // A location constraint can also name the bundle node. A colocation always refers to the host.
  for (std::optional at = first; at && host != node; at = ctx_.cluster.resources[*at].parent)
    if (const auto& scores = ctx_.base_scores.promotion[*at]; !scores.empty()) roles.add(scores[node.value]);
  // compute_base_scores() has recorded the constraints that name the primitive itself. Record only the remainder.
  const auto& own = ctx_.base_scores.promotion[first];
  const auto logged = own.empty() ? Score(0) : own[host.value].score(), all = roles.score();
  if (!logged.is_plus_infinity() && !logged.is_minus_infinity())
    log_score(ScoreCause::parent,
              all.is_plus_infinity() || all.is_minus_infinity() ? all : Score(all.value - logged.value), clone_);
  log_score(ScoreCause::parent, location_scores_[host.value].score(), clone_);
  sum.add(roles);
  // Only the agent and constraints for a role decide eligibility. Other location scores and the preferences of
  // dependents only rank the eligible instances, so the result is at least 1.
  if (sum.score() < Score(0)) return std::nullopt;
  sum.add(location_scores_[host.value]);
  sum.add(dependent_scores_[host.value]);
  return Candidate{number, host, std::max(Score(1), sum.score()), assignment.current_role == Role::promoted,
                   has_failed};
}

/// Returns the instances that can be promoted, with the best one first.
std::vector<PromotionSelector::Candidate> PromotionSelector::ranked_candidates() {
  std::vector<Candidate> candidates;
  for (const auto i : ctx_.cluster.resources[primitives_.front()].instances)
    if (const auto one = candidate(i)) candidates.push_back(*one);
  std::stable_sort(candidates.begin(), candidates.end(), [](const Candidate& a, const Candidate& b) {
    if (a.score != b.score) return a.score > b.score;
    if (a.has_failed != b.has_failed) return b.has_failed;
    if (a.is_promoted != b.is_promoted) return a.is_promoted;
    return a.instance < b.instance;  // Instances are numbered in the order of their nodes in the status section.
  });
  return candidates;
}

/// Promotes the candidates in order, as far as promoted-max, promoted-node-max, quorum and tickets allow.
void PromotionSelector::promote_within_limits(const std::vector<Candidate>& candidates) {
  const auto& row = ctx_.cluster.resources[clone_];
  const auto role = row.options.target_role;
  std::uint32_t remaining = role == Role::unpromoted || role == Role::stopped ? 0 : row.clone.promoted_max;
  // A held instance that may be promoted counts against both limits.
  std::vector<std::uint32_t> at_node(ctx_.cluster.nodes.size());
  std::ptrdiff_t unknown = 0;  // Held instances whose role is unknown.
  for (const auto i : ctx_.cluster.resources[primitives_.front()].instances) {
    std::set<NodeIndex> nodes;
    bool is_unknown = false;
    for (const auto p : primitives_) {
      const auto member = ctx_.cluster.resources[p].instances[ctx_.cluster.instances[i].number];
      if (!ctx_.assignments[member].is_held()) continue;
      for (const auto r : ctx_.cluster.instances[member].active) {
        const ResourceHistory& history = ctx_.cluster.histories[r];
        if (history.may_be_promoted()) nodes.insert(history.node);
        is_unknown |= has_unknown_role(ctx_.cluster, history);
      }
    }
    if (is_unknown && nodes.empty()) ++unknown;
    for (const auto node : nodes) {
      ++at_node[node.value];
      if (remaining > 0) --remaining;
    }
  }
  const bool no_new_promotions = lacks_quorum(ctx_.cluster, row.options) || lacks_ticket(ctx_.cluster, clone_);
  // An unknown role prevents new promotions only. An instance that is promoted stays so, because none could replace it.
  auto free_places = remaining - unknown - std::ranges::count(candidates, true, &Candidate::is_promoted);
  for (const auto& c : candidates) {
    if (remaining == 0) break;
    if (unknown > 0 && !c.is_promoted && free_places-- <= 0) continue;
    if (no_new_promotions && !(c.is_promoted && keeps_promoted(ctx_.cluster, clone_))) continue;
    if (at_node[c.node.value]++ >= row.clone.promoted_node_max) continue;
    --remaining;
    for (const auto p : primitives_) ctx_.assignments.promote(ctx_.cluster.resources[p].instances[c.instance]);
  }
}

}  // namespace

void promote_instances(const PlacementContext& ctx, ResourceIndex clone) {
  // In a bundle, only the bundled primitive has roles.
  auto primitives = primitives_of(ctx.cluster, clone);
  std::erase_if(primitives, [&](ResourceIndex p) {
    return ctx.cluster.resources[p].part != BundlePart::none && ctx.cluster.resources[p].part != BundlePart::content;
  });
  if (primitives.empty()) return;
  PromotionSelector(ctx, clone, std::move(primitives)).run();
}

}  // namespace relevo::scheduler
