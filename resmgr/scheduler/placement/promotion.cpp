// Selects the instances to promote. This is a second choice among the placed instances, by promotion score.
#include <algorithm>
#include <set>

#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {

bool Placer::lacks_ticket(ResourceIndex clone) const {
  return std::any_of(cluster_.ticket_constraints.begin(), cluster_.ticket_constraints.end(),
                     [&](const TicketConstraint& constraint) {
                       const auto& ticket = cluster_.tickets[constraint.ticket];
                       return top_of(cluster_, constraint.resource) == clone && (!ticket.granted || ticket.standby);
                     });
}

/// Returns true if promoted instances keep their role while new promotions are forbidden.
/// That requires no-quorum-policy=freeze if quorum is missing, and loss-policy=freeze for each missing ticket.
bool Placer::keeps_promoted(ResourceIndex clone) const {
  if (lacks_quorum(cluster_.resources[clone].options) && cluster_.options.no_quorum != QuorumPolicy::freeze)
    return false;
  return std::none_of(cluster_.ticket_constraints.begin(), cluster_.ticket_constraints.end(),
                      [&](const TicketConstraint& constraint) {
                        const auto& ticket = cluster_.tickets[constraint.ticket];
                        return top_of(cluster_, constraint.resource) == clone &&
                               (ticket.granted ? ticket.standby : constraint.loss != LossPolicy::freeze);
                      });
}

Placer::PromotionScores Placer::promotion_scores(ResourceIndex clone, ResourceIndex content) {
  const auto nodes = cluster_.nodes.size();
  PromotionScores parts{NodeScores(nodes), NodeScores(nodes), NodeScores(nodes)};
  Visited visited(cluster_.resources.size());
  visited[clone.value] = true;
  Contributions logged;
  for (std::optional at = content; at; at = cluster_.resources[*at].parent) {
    const auto& scores = base_scores_.promotion[*at];
    for (std::size_t n = 0; n < scores.size(); ++n) parts.of_role[n].add(scores[n]);
    for (const auto c : primaries_[at->value]) add_role_colocation(parts.of_role, c);
    for (const auto c : dependents_[at->value]) {
      const auto& colocation = cluster_.colocations[c];
      const auto dependent = top_of(cluster_, colocation.dependent);
      if (colocation.primary_role == Role::unpromoted || dependent == clone || stages_[dependent] == Stage::placed)
        continue;
      if (!colocation.influence && is_running(clone)) continue;
      // Each dependent is evaluated separately, so the last-node rule does not favor the first. If their preferences
      // cancel out, the tie-break keeps the promoted instance.
      NodeScores preference(nodes);
      add_dependent_scores(preference, colocation, c, visited, &logged);
      for (std::size_t n = 0; n < nodes; ++n) parts.of_dependents[n].add(preference[n]);
    }
  }
  // add_dependent_scores() has recorded allocation scores of the primary. Relabel them as promotion scores.
  for (auto& one : logged) {
    one.resource = content;
    one.kind = ScoreKind::promotion;
  }
  log_.insert(log_.end(), logged.begin(), logged.end());
  for (const auto& l : cluster_.locations)
    if (l.role == Role::started && top_of(cluster_, l.resource) == clone)
      for (const auto& [node, score] : l.scores) parts.of_clone[node.value].add(score);
  return parts;
}

void Placer::add_role_colocation(NodeScores& scores, ColocationIndex c) const {
  const auto& colocation = cluster_.colocations[c];
  if (stages_[top_of(cluster_, colocation.primary)] != Stage::placed) return;
  if (colocation.dependent_role == Role::promoted) add_primary_scores(scores, colocation, c, nullptr);
  // A mandatory colocation of the promoted role adds INFINITY beside the primary, so that instance needs no score from
  // its agent. A colocation of the unpromoted role counts against promotion there.
  const bool mandatory = colocation.dependent_role == Role::promoted && colocation.score.is_plus_infinity();
  if (!mandatory && colocation.dependent_role != Role::unpromoted) return;
  const auto there = primary_nodes(colocation);
  for (std::size_t n = 0; n < scores.size(); ++n)
    if (there[n]) scores[n].add(mandatory ? colocation.score : Score(-colocation.score.value));
}

std::optional<Placer::Candidate> Placer::candidate(InstanceIndex i, const std::vector<ResourceIndex>& primitives,
                                                   const PromotionScores& parts) {
  const auto& assignment = assignments_[i];
  const auto number = cluster_.instances[i].number;
  const auto first = primitives.front(), clone = top_of(cluster_, first);
  if (!assignment.assigned || assignment.is_held()) return std::nullopt;
  const auto node = *assignment.assigned;
  const auto container = cluster_.nodes[node].container;
  const bool is_bundled = cluster_.resources[clone].kind == ResourceKind::bundle && container;
  const auto host = is_bundled ? assignments_[*container].assigned.value_or(node) : node;
  const auto log_score = [&](ScoreCause because, Score score, ResourceIndex other) {
    if (score.value != 0) log_.push_back({first, node, ScoreKind::promotion, because, score, number, other, 0});
  };
  ScoreSum sum;
  bool has_agent_score = false, has_failed = false;
  // A cloned group can be promoted only if all its members are placed. Their promotion scores add up.
  for (const auto p : primitives) {
    const auto instance = cluster_.resources[p].instances[number];
    if (!assignments_[instance].assigned) return std::nullopt;
    for (const auto r : cluster_.instances[instance].active) {
      const auto& history = cluster_.histories[r];
      has_failed |= history.failed() && history.response != OnFail::demote;
      // After a failed promote, the instance cannot be promoted until it has been recovered.
      if (!history.failed() || cluster_.entries[*history.failure].task != AgentTask::promote) continue;
      log_score(ScoreCause::promote_failed, Score(-Score::infinity), first);
      return std::nullopt;
    }
    auto score = agent_score(cluster_, instance, node);
    // With container-attribute-target=host, the score is an attribute of the host. It applies only to a replica that
    // is already active.
    if (!score && host != node && assignment.current == node) score = agent_score(cluster_, instance, host);
    if (score) sum.add(*score);
    log_score(ScoreCause::agent, score.value_or(Score(0)), p);
    has_agent_score |= score.has_value();
  }
  // An unset score counts as -1, so the instance is promoted only if a constraint for the role raises it.
  if (!has_agent_score) {
    sum.add(Score(-1));
    log_score(ScoreCause::no_agent_score, Score(-1), first);
  }
  ScoreSum roles = parts.of_role[host.value];
  if (host != node) roles.add(parts.of_role[node.value]);  // A constraint can also name the bundle node.
  // compute_base_scores() has recorded the constraints that name the primitive itself. Record only the remainder.
  const auto& own = base_scores_.promotion[first];
  const auto logged = own.empty() ? Score(0) : own[host.value].score(), all = roles.score();
  if (!logged.is_plus_infinity() && !logged.is_minus_infinity())
    log_score(ScoreCause::parent,
              all.is_plus_infinity() || all.is_minus_infinity() ? all : Score(all.value - logged.value), clone);
  log_score(ScoreCause::parent, parts.of_clone[host.value].score(), clone);
  sum.add(roles);
  // Only the agent and constraints for a role decide eligibility. Other location scores and the preferences of
  // dependents only rank the eligible instances, so the result is at least 1.
  if (sum.score() < Score(0)) return std::nullopt;
  sum.add(parts.of_clone[host.value]);
  sum.add(parts.of_dependents[host.value]);
  return Candidate{number, host, std::max(Score(1), sum.score()), assignment.current_role == Role::promoted,
                   has_failed};
}

void Placer::promote(ResourceIndex clone) {
  // In a bundle, only the bundled primitive has roles.
  auto primitives = primitives_of(cluster_, clone);
  std::erase_if(primitives, [&](ResourceIndex p) {
    return cluster_.resources[p].part != BundlePart::none && cluster_.resources[p].part != BundlePart::content;
  });
  if (primitives.empty()) return;
  const auto parts = promotion_scores(clone, primitives.front());
  std::vector<Candidate> candidates;
  for (const auto i : cluster_.resources[primitives.front()].instances)
    if (const auto one = candidate(i, primitives, parts)) candidates.push_back(*one);
  std::stable_sort(candidates.begin(), candidates.end(), [](const Candidate& a, const Candidate& b) {
    if (a.score != b.score) return a.score > b.score;
    if (a.has_failed != b.has_failed) return b.has_failed;
    if (a.is_promoted != b.is_promoted) return a.is_promoted;
    return a.instance < b.instance;  // Instances are numbered in the order of their nodes in the status section.
  });
  const auto& row = cluster_.resources[clone];
  const auto role = row.options.target_role;
  std::uint32_t remaining = role == Role::unpromoted || role == Role::stopped ? 0 : row.clone.promoted_max;
  // An instance that may be promoted and cannot be touched counts against both limits.
  std::vector<std::uint32_t> at_node(cluster_.nodes.size());
  for (const auto i : cluster_.resources[primitives.front()].instances) {
    std::set<NodeIndex> nodes;
    for (const auto p : primitives) {
      const auto member = cluster_.resources[p].instances[cluster_.instances[i].number];
      for (const auto r : cluster_.instances[member].active)
        if (assignments_[member].is_held() && cluster_.histories[r].may_be_promoted())
          nodes.insert(cluster_.histories[r].node);
    }
    for (const auto node : nodes) {
      ++at_node[node.value];
      if (remaining > 0) --remaining;
    }
  }
  const bool no_new_promotions = lacks_quorum(row.options) || lacks_ticket(clone);
  for (const auto& c : candidates) {
    if (remaining == 0) break;
    if (no_new_promotions && !(c.is_promoted && keeps_promoted(clone))) continue;
    if (at_node[c.node.value]++ >= row.clone.promoted_node_max) continue;
    --remaining;
    for (const auto p : primitives) {
      auto& assignment = assignments_[cluster_.resources[p].instances[c.instance]];
      if (assignment.assigned && !assignment.is_held()) assignment.assigned_role = Role::promoted;
    }
  }
}

}  // namespace relevo::scheduler
