// Reads the promotion scores of agents, and sums the base scores of single instances.
#include "resmgr/scheduler/scores/instance_scores.hpp"

#include <algorithm>
#include <string>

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

Score positive_agent_score(const ClusterState& cluster, InstanceIndex instance, NodeIndex node) {
  return std::max(Score(0), agent_score(cluster, instance, node).value_or(Score(0)));
}

ScoreSum instance_base_score(const ClusterState& cluster, const BaseScores& base_scores, InstanceIndex instance,
                             NodeIndex node) {
  ScoreSum sum;
  for (std::optional at = cluster.instances[instance].resource; at; at = cluster.resources[*at].parent)
    sum.add(base_scores.scores[*at][node.value]);
  for (const auto& [n, score] : base_scores.of_instances[instance])
    if (n == node) sum.add(score);
  return sum;
}

Score instance_score(const ClusterState& cluster, const BaseScores& base_scores, InstanceIndex instance,
                     NodeIndex node) {
  auto sum = instance_base_score(cluster, base_scores, instance, node);
  if (cluster.resources[cluster.instances[instance].resource].clone.promotable)
    sum.add(positive_agent_score(cluster, instance, node));
  return sum.score();
}

}  // namespace relevo::scheduler
