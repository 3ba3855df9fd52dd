// Computes the scores of single clone instances. Placement decides for a clone as a whole, but users and scripts read
// scores per instance, so this file records them in the score log afterwards.
#include <algorithm>
#include <numeric>

#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {

std::optional<Score> agent_score(const ClusterState& cluster, InstanceIndex instance, NodeIndex node) {
  const auto& attributes = cluster.nodes[node].attributes;
  const auto name = "master-" + std::string(cluster.instances[instance].history_name);
  for (auto at = std::lower_bound(attributes.begin(), attributes.end(), name,
                                  [](const Attribute& a, const std::string& n) { return a.name < n; });
       at != attributes.end() && at->name.starts_with(name); ++at)
    if (at->name.size() == name.size() || at->name[name.size()] == ':')
      return model::parse_score(at->value).value_or(Score(0));
  return std::nullopt;
}

ScoreSum Placer::instance_base_score(InstanceIndex instance, NodeIndex node) const {
  ScoreSum sum;
  for (std::optional at = cluster_.instances[instance].resource; at; at = cluster_.resources[*at].parent)
    sum.add(base_scores_.scores[*at][node.value]);
  for (const auto& [n, score] : base_scores_.of_instances[instance])
    if (n == node) sum.add(score);
  return sum;
}

Score Placer::assigned_score(InstanceIndex instance) const {
  const auto node = *assignments_[instance].assigned;
  auto sum = instance_base_score(instance, node);
  if (cluster_.resources[cluster_.instances[instance].resource].clone.promotable)
    sum.add(std::max(Score(0), agent_score(cluster_, instance, node).value_or(Score(0))));
  return sum.score();
}

void Placer::log_instance_scores(ResourceIndex clone, const std::vector<ResourceIndex>& primitives) {
  const auto first = primitives.front();
  const auto log_score = [&](ResourceIndex resource, NodeIndex node, ScoreCause because, Score score,
                             std::optional<std::uint32_t> instance, ResourceIndex other) {
    if (score.value != 0) log_.push_back({resource, node, ScoreKind::allocation, because, score, instance, other, 0});
  };
  // The first primitive gets the scores of its parents, and each group member gets those of the later members.
  for (const auto n : cluster_.nodes.indexes()) {
    for (std::optional at = cluster_.resources[first].parent; at; at = cluster_.resources[*at].parent)
      log_score(first, n, ScoreCause::parent, base_scores_.scores[*at][n.value].score(), std::nullopt, *at);
    for (std::size_t p = 0; p < primitives.size(); ++p)
      for (std::size_t before = 0; before < p; ++before)
        log_score(primitives[before], n, ScoreCause::member, base_scores_.scores[primitives[p]][n.value].score(),
                  std::nullopt, primitives[p]);
  }
  // Record the instances as if they had been placed one by one, highest score first. Each has -INFINITY on the nodes
  // that earlier ones have filled.
  std::vector<InstanceIndex> order;
  for (const auto i : cluster_.resources[first].instances)
    if (assignments_[i].assigned) order.push_back(i);
  std::stable_sort(order.begin(), order.end(),
                   [&](InstanceIndex a, InstanceIndex b) { return assigned_score(a) > assigned_score(b); });
  std::vector<std::uint32_t> taken(cluster_.nodes.size());
  for (const auto i : order) {
    const auto node = *assignments_[i].assigned;
    const auto instance = cluster_.instances[i].number;
    log_bans(i, ScoreCause::occupied, clone,
             [&](NodeIndex n) { return taken[n.value] >= cluster_.resources[clone].clone.node_max; });
    ++taken[node.value];
    for (std::size_t p = 0; p < primitives.size(); ++p) {
      const auto part = cluster_.resources[primitives[p]].instances[instance];
      log_bans(part, ScoreCause::unavailable, clone, [&](NodeIndex n) { return !is_available(n); });
      if (p > 0 && assignments_[part].assigned) log_dependent_bans(part, primitives[p - 1], node);
      for (std::size_t before = 0; before < p; ++before)
        for (const auto& [n, score] : base_scores_.of_instances[part])
          log_score(primitives[before], n, ScoreCause::member, score, instance, primitives[p]);
      if (cluster_.resources[primitives[p]].clone.promotable)
        log_score(first, node, ScoreCause::agent,
                  std::max(Score(0), agent_score(cluster_, part, node).value_or(Score(0))), instance, primitives[p]);
    }
  }
}

}  // namespace relevo::scheduler
