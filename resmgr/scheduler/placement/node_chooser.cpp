// Ranks the nodes by total, free capacity, load and name.
#include "resmgr/scheduler/placement/node_chooser.hpp"

#include <cstdint>

#include "resmgr/model/ocf.hpp"

namespace relevo::scheduler {

std::vector<bool> tie_break_nodes(const ClusterState& cluster, InstanceIndex instance) {
  const auto& row = cluster.instances[instance];
  std::vector<bool> found(cluster.nodes.size());
  for (const auto r : row.active) found[cluster.histories[r].node.value] = true;
  if (row.active.size() < 2 || (row.migration && row.migration->incomplete)) return found;
  // An instance that is active on several nodes counts on only one. That is the target of a completed migration or of a
  // failed migrate_to, the last node if migrate_to succeeded (exit code 0) but the migration did not, or else the
  // first.
  auto active_node = row.migration ? row.migration->target : cluster.histories[row.active.front()].node;
  for (const auto r : row.active)
    if (const auto migrate_to = cluster.histories[r].migrate_to; migrate_to && !row.migration)
      if (const auto to = find_node(cluster, cluster.entries[*migrate_to].text("migrate_target"));
          to && found[to->value])
        active_node =
            cluster.entries[*migrate_to].result == model::ocf_ok ? cluster.histories[row.active.back()].node : *to;
  found.assign(found.size(), false);
  found[active_node.value] = true;
  return found;
}

bool NodeChooser::has_allowed_node(const NodeScores& scores, const Utilization& needed) const {
  for (std::uint32_t n = 0; n < scores.size(); ++n)
    if (is_allowed(NodeIndex(n), scores[n].score(), needed)) return true;
  return false;
}

std::optional<Decision> NodeChooser::is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                               const std::vector<bool>& present, TieBreakOptions tie_break) const {
  const auto decide = [](bool better, Decision why) { return better ? std::optional(why) : std::nullopt; };
  // The criteria in order: higher total, current node if the total is positive, more free capacity (balanced), fewer
  // resources, current node, node name. With totals of 0, an active resource can therefore move to balance the load.
  // placement-strategy=minimal skips the load and the second check of the current node.
  if (score_a != score_b) return decide(score_a > score_b, Decision::score);
  const bool here_a = present[a.value], here_b = present[b.value];
  if (score_a > Score(0) && here_a != here_b) return decide(here_a, Decision::runs_there);
  if (tie_break.keep_instances && here_a && here_b) return decide(a < b, Decision::name);
  if (strategy_ == Strategy::balanced || tie_break.by_free_capacity)
    if (const auto free = usage_.compare_free(a, b); free != 0) return decide(free > 0, Decision::capacity);
  if (strategy_ != Strategy::minimal) {
    if (usage_.load(a) != usage_.load(b)) return decide(usage_.load(a) < usage_.load(b), Decision::load);
    if (here_a != here_b) return decide(here_a, Decision::runs_there);
  }
  return decide(a < b, Decision::name);
}

std::optional<NodeIndex> NodeChooser::only_allowed_node(const NodeScores& scores) const {
  std::optional<NodeIndex> only;
  for (std::uint32_t n = 0; n < scores.size(); ++n) {
    if (!is_allowed(NodeIndex(n), scores[n].score(), {})) continue;
    if (only) return std::nullopt;
    only = NodeIndex(n);
  }
  return only;
}

std::optional<NodeChoice> NodeChooser::best_node(const NodeScores& scores, const std::vector<bool>& present,
                                                 const Utilization& needed, TieBreakOptions tie_break) const {
  struct Candidate {
    NodeIndex node;
    Score score;
  };
  // The runner-up is kept only to report which criterion decided.
  std::optional<Candidate> first, second;
  for (std::uint32_t n = 0; n < scores.size(); ++n) {
    const Candidate next{NodeIndex(n), scores[n].score()};
    if (!is_allowed(next.node, next.score, needed)) continue;
    // A resource that arrives on a node must leave the reserved capacity free. One that runs there already need not.
    if (!present[n] && !usage_.fits_beside_reserved(next.node, needed)) continue;
    const auto beats = [&](const std::optional<Candidate>& other) {
      return !other || is_better(next.node, next.score, other->node, other->score, present, tie_break);
    };
    if (beats(first)) {
      second = first;
      first = next;
    } else if (beats(second)) {
      second = next;
    }
  }
  if (!first) return std::nullopt;
  if (!second) return NodeChoice{first->node};
  return NodeChoice{
      first->node,
      is_better(first->node, first->score, second->node, second->score, present, tie_break).value_or(Decision::name)};
}

}  // namespace relevo::scheduler
