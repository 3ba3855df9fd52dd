// Computes the scores of single clone instances. Placement decides for a clone as a whole, but users and scripts read
// scores per instance, so this file records them in the ledger afterwards.
#include <algorithm>
#include <numeric>

#include "resmgr/scheduler/choosing.hpp"

namespace relevo::scheduler {

std::optional<Score> agent_score(const Facts& facts, InstanceIndex instance, NodeIndex node) {
  const auto& attributes = facts.nodes[node].attributes;
  const auto name = "master-" + std::string(facts.instances[instance].history_name);
  for (auto at = std::lower_bound(attributes.begin(), attributes.end(), name,
                                  [](const Attribute& a, const std::string& n) { return a.name < n; });
       at != attributes.end() && at->name.starts_with(name); ++at)
    if (at->name.size() == name.size() || at->name[name.size()] == ':')
      return model::parse_score(at->value).value_or(Score(0));
  return std::nullopt;
}

Sum Choosing::own_sum(InstanceIndex instance, NodeIndex node) const {
  Sum sum;
  for (std::optional at = facts_.instances[instance].resource; at; at = facts_.resources[*at].parent)
    sum.add(wishes_.lines[*at][node.value]);
  for (const auto& [n, score] : wishes_.of_copies[instance])
    if (n == node) sum.add(score);
  return sum;
}

Score Choosing::standing(InstanceIndex copy) const {
  const auto node = *places_[copy].wanted;
  auto sum = own_sum(copy, node);
  if (facts_.resources[facts_.instances[copy].resource].copies.promotable)
    sum.add(std::max(Score(0), agent_score(facts_, copy, node).value_or(Score(0))));
  return sum.score();
}

void Choosing::tell_scores_of_copies(ResourceIndex clone, const std::vector<ResourceIndex>& primitives) {
  const auto first = primitives.front();
  const auto tell = [&](ResourceIndex whose, NodeIndex node, ScoreCause because, Score score,
                        std::optional<std::uint32_t> copy, ResourceIndex other) {
    if (score.value != 0) journal_.push_back({whose, node, Question::place, because, score, copy, other, 0});
  };
  // The first primitive gets the scores of its parents, and each group member gets those of the later members.
  for (const auto n : facts_.nodes.indexes()) {
    for (std::optional at = facts_.resources[first].parent; at; at = facts_.resources[*at].parent)
      tell(first, n, ScoreCause::whole, wishes_.lines[*at][n.value].score(), std::nullopt, *at);
    for (std::size_t p = 0; p < primitives.size(); ++p)
      for (std::size_t before = 0; before < p; ++before)
        tell(primitives[before], n, ScoreCause::member, wishes_.lines[primitives[p]][n.value].score(), std::nullopt,
             primitives[p]);
  }
  // Record the instances as if they had been placed one by one, highest score first. Each has -INFINITY on the nodes
  // that earlier ones have filled.
  std::vector<InstanceIndex> order;
  for (const auto i : facts_.resources[first].instances)
    if (places_[i].wanted) order.push_back(i);
  std::stable_sort(order.begin(), order.end(),
                   [&](InstanceIndex a, InstanceIndex b) { return standing(a) > standing(b); });
  std::vector<std::uint32_t> taken(facts_.nodes.size());
  for (const auto i : order) {
    const auto node = *places_[i].wanted;
    const auto copy = facts_.instances[i].copy;
    tell_bans(i, ScoreCause::occupied, clone,
              [&](NodeIndex n) { return taken[n.value] >= facts_.resources[clone].copies.node_max; });
    ++taken[node.value];
    for (std::size_t p = 0; p < primitives.size(); ++p) {
      const auto part = facts_.resources[primitives[p]].instances[copy];
      tell_bans(part, ScoreCause::no_place, clone, [&](NodeIndex n) { return !takes(n); });
      if (p > 0 && places_[part].wanted) tell_follower(part, primitives[p - 1], node);
      for (std::size_t before = 0; before < p; ++before)
        for (const auto& [n, score] : wishes_.of_copies[part])
          tell(primitives[before], n, ScoreCause::member, score, copy, primitives[p]);
      if (facts_.resources[primitives[p]].copies.promotable)
        tell(first, node, ScoreCause::agent, std::max(Score(0), agent_score(facts_, part, node).value_or(Score(0))),
             copy, primitives[p]);
    }
  }
}

}  // namespace relevo::scheduler
