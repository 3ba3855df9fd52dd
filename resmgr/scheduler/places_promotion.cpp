// Selects the instances to promote. This is a second choice among the placed instances, by promotion score.
#include <algorithm>
#include <set>

#include "resmgr/scheduler/choosing.hpp"

namespace relevo::scheduler {

bool Choosing::lacks_ticket(ResourceIndex clone) const {
  return std::any_of(facts_.ticket_needs.begin(), facts_.ticket_needs.end(), [&](const TicketNeed& need) {
    const auto& ticket = facts_.tickets[need.ticket];
    return top_of(facts_, need.resource) == clone && (!ticket.granted || ticket.standby);
  });
}

/// Returns true if promoted instances keep their role while new promotions are forbidden.
/// That requires no-quorum-policy=freeze if quorum is missing, and loss-policy=freeze for each missing ticket.
bool Choosing::keeps_promoted(ResourceIndex clone) const {
  if (lacks_quorum(facts_.resources[clone].options) && facts_.options.no_quorum != QuorumPolicy::freeze) return false;
  return std::none_of(facts_.ticket_needs.begin(), facts_.ticket_needs.end(), [&](const TicketNeed& need) {
    const auto& ticket = facts_.tickets[need.ticket];
    return top_of(facts_, need.resource) == clone &&
           (ticket.granted ? ticket.standby : need.loss != LossPolicy::freeze);
  });
}

Choosing::RoleWishes Choosing::wishes_for_role(ResourceIndex clone, ResourceIndex content) {
  const auto nodes = facts_.nodes.size();
  RoleWishes wishes{Line(nodes), Line(nodes), Line(nodes)};
  Counted counted(facts_.resources.size());
  counted[clone.value] = true;
  Journal told;
  for (std::optional at = content; at; at = facts_.resources[*at].parent) {
    const auto& line = wishes_.promotion[*at];
    for (std::size_t n = 0; n < line.size(); ++n) wishes.of_role[n].add(line[n]);
    for (const auto c : leaders_[at->value]) add_role_leader(wishes.of_role, c);
    for (const auto c : followers_[at->value]) {
      const auto& colocation = facts_.colocations[c];
      const auto follower = top_of(facts_, colocation.follower);
      if (colocation.leader_role == Role::unpromoted || follower == clone || stages_[follower] == Stage::placed)
        continue;
      if (!colocation.influence && is_running(clone)) continue;
      // Each dependent is evaluated separately, so the last-node rule does not favor the first. If their preferences
      // cancel out, the tie-break keeps the promoted instance.
      Line wish(nodes);
      add_follower(wish, colocation, c, counted, &told);
      for (std::size_t n = 0; n < nodes; ++n) wishes.of_followers[n].add(wish[n]);
    }
  }
  // add_follower() has recorded allocation scores of the primary. Relabel them as promotion scores.
  for (auto& one : told) {
    one.resource = content;
    one.question = Question::promotion;
  }
  journal_.insert(journal_.end(), told.begin(), told.end());
  for (const auto& l : facts_.locations)
    if (l.role == Role::started && top_of(facts_, l.resource) == clone)
      for (const auto& [node, score] : l.scores) wishes.of_clone[node.value].add(score);
  return wishes;
}

void Choosing::add_role_leader(Line& line, ColocationIndex c) const {
  const auto& colocation = facts_.colocations[c];
  if (stages_[top_of(facts_, colocation.leader)] != Stage::placed) return;
  if (colocation.follower_role == Role::promoted) add_leader(line, colocation, c, nullptr);
  // A mandatory colocation of the promoted role adds INFINITY beside the primary, so that instance needs no score from
  // its agent. A colocation of the unpromoted role counts against promotion there.
  const bool must = colocation.follower_role == Role::promoted && colocation.score.is_plus_infinity();
  if (!must && colocation.follower_role != Role::unpromoted) return;
  const auto there = whereabouts(colocation);
  for (std::size_t n = 0; n < line.size(); ++n)
    if (there[n]) line[n].add(must ? colocation.score : Score(-colocation.score.value));
}

std::optional<Choosing::Candidate> Choosing::candidate(InstanceIndex i, const std::vector<ResourceIndex>& primitives,
                                                       const RoleWishes& wishes) {
  const auto& place = places_[i];
  const auto copy = facts_.instances[i].copy;
  const auto first = primitives.front(), clone = top_of(facts_, first);
  if (!place.wanted || place.is_held()) return std::nullopt;
  const auto node = *place.wanted;
  const auto container = facts_.nodes[node].container;
  const bool is_inside = facts_.resources[clone].kind == ResourceKind::bundle && container;
  const auto host = is_inside ? places_[*container].wanted.value_or(node) : node;
  const auto tell = [&](ScoreCause because, Score score, ResourceIndex other) {
    if (score.value != 0) journal_.push_back({first, node, Question::promotion, because, score, copy, other, 0});
  };
  Sum sum;
  bool has_agent_score = false, fails = false;
  // A cloned group can be promoted only if all its members are placed. Their promotion scores add up.
  for (const auto p : primitives) {
    const auto instance = facts_.resources[p].instances[copy];
    if (!places_[instance].wanted) return std::nullopt;
    for (const auto r : facts_.instances[instance].active) {
      const auto& record = facts_.records[r];
      fails |= record.failed() && record.response != OnFail::demote;
      // After a failed promote, the instance cannot be promoted until it has been recovered.
      if (!record.failed() || facts_.events[*record.failure].task != AgentTask::promote) continue;
      tell(ScoreCause::not_promoted, Score(-Score::infinity), first);
      return std::nullopt;
    }
    auto score = agent_score(facts_, instance, node);
    // With container-attribute-target=host, the score is an attribute of the host. It applies only to a replica that
    // is already active.
    if (!score && host != node && place.now == node) score = agent_score(facts_, instance, host);
    if (score) sum.add(*score);
    tell(ScoreCause::agent, score.value_or(Score(0)), p);
    has_agent_score |= score.has_value();
  }
  // An unset score counts as -1, so the instance is promoted only if a constraint for the role raises it.
  if (!has_agent_score) {
    sum.add(Score(-1));
    tell(ScoreCause::no_agent_score, Score(-1), first);
  }
  Sum roles = wishes.of_role[host.value];
  if (host != node) roles.add(wishes.of_role[node.value]);  // A constraint can also name the bundle node.
  // find_wishes() has recorded the constraints that name the primitive itself. Record only the remainder.
  const auto& own = wishes_.promotion[first];
  const auto told = own.empty() ? Score(0) : own[host.value].score(), all = roles.score();
  if (!told.is_plus_infinity() && !told.is_minus_infinity())
    tell(ScoreCause::whole, all.is_plus_infinity() || all.is_minus_infinity() ? all : Score(all.value - told.value),
         clone);
  tell(ScoreCause::whole, wishes.of_clone[host.value].score(), clone);
  sum.add(roles);
  // Only the agent and constraints for a role decide eligibility. Other location scores and the preferences of
  // dependents only rank the eligible instances, so the result is at least 1.
  if (sum.score() < Score(0)) return std::nullopt;
  sum.add(wishes.of_clone[host.value]);
  sum.add(wishes.of_followers[host.value]);
  return Candidate{copy, host, std::max(Score(1), sum.score()), place.role_now == Role::promoted, fails};
}

void Choosing::promote(ResourceIndex clone) {
  // In a bundle, only the bundled primitive has roles.
  auto primitives = primitives_of(facts_, clone);
  std::erase_if(primitives, [&](ResourceIndex p) {
    return facts_.resources[p].part != Part::none && facts_.resources[p].part != Part::content;
  });
  if (primitives.empty()) return;
  const auto wishes = wishes_for_role(clone, primitives.front());
  std::vector<Candidate> candidates;
  for (const auto i : facts_.resources[primitives.front()].instances)
    if (const auto one = candidate(i, primitives, wishes)) candidates.push_back(*one);
  std::stable_sort(candidates.begin(), candidates.end(), [](const Candidate& a, const Candidate& b) {
    if (a.score != b.score) return a.score > b.score;
    if (a.fails != b.fails) return b.fails;
    if (a.is_promoted != b.is_promoted) return a.is_promoted;
    return a.copy < b.copy;  // Instances are numbered in the order of their nodes in the status section.
  });
  const auto& row = facts_.resources[clone];
  const auto role = row.options.target_role;
  std::uint32_t left = role == Role::unpromoted || role == Role::stopped ? 0 : row.copies.promoted_max;
  // An instance that may be promoted and cannot be touched counts against both limits.
  std::vector<std::uint32_t> at_node(facts_.nodes.size());
  for (const auto i : facts_.resources[primitives.front()].instances) {
    std::set<NodeIndex> nodes;
    for (const auto p : primitives) {
      const auto member = facts_.resources[p].instances[facts_.instances[i].copy];
      for (const auto r : facts_.instances[member].active)
        if (places_[member].is_held() && facts_.records[r].may_be_promoted()) nodes.insert(facts_.records[r].node);
    }
    for (const auto node : nodes) {
      ++at_node[node.value];
      if (left > 0) --left;
    }
  }
  const bool no_new_ones = lacks_quorum(row.options) || lacks_ticket(clone);
  for (const auto& c : candidates) {
    if (left == 0) break;
    if (no_new_ones && !(c.is_promoted && keeps_promoted(clone))) continue;
    if (at_node[c.node.value]++ >= row.copies.promoted_node_max) continue;
    --left;
    for (const auto p : primitives) {
      auto& place = places_[facts_.resources[p].instances[c.copy]];
      if (place.wanted && !place.is_held()) place.role_wanted = Role::promoted;
    }
  }
}

}  // namespace relevo::scheduler
