// Finds the nodes of a placed primary, and adds the colocation score to its dependent there.
#include "resmgr/scheduler/placement/primary_scores.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "resmgr/scheduler/placement/colocation_graph.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {

std::vector<bool> PrimaryScores::nodes_of(ResourceIndex resource, Role role, bool complete) const {
  const auto& row = cluster_.resources[resource];
  std::vector<bool> found(cluster_.nodes.size());
  if (row.kind == ResourceKind::primitive) {
    for (const auto i : row.instances) {
      const auto& assignment = assignments_[i];
      // Dependents should use another instance rather than a blocked one.
      if (assignment.outcome == Outcome::held_blocked && row.instances.count > 1) continue;
      const bool fits_role =
          role == Role::started || (role == Role::promoted) == (assignment.assigned_role == Role::promoted);
      if (assignment.assigned && fits_role) found[assignment.assigned->value] = true;
    }
    return found;
  }
  if (row.kind == ResourceKind::bundle) {
    // A colocation with a bundle refers to the hosts of its containers. The role is that of the bundled primitive.
    for (const auto part : row.children) {
      if (cluster_.resources[part].part != BundlePart::container) continue;
      for (const auto i : cluster_.resources[part].instances) {
        const auto& content = cluster_.resources[row.children[0]];
        const auto number = cluster_.instances[i].number;
        const bool is_promoted = content.part == BundlePart::content &&
                                 assignments_[content.instances[number]].assigned_role == Role::promoted;
        if (assignments_[i].assigned && (role == Role::started || (role == Role::promoted) == is_promoted))
          found[assignments_[i].assigned->value] = true;
      }
    }
    return found;
  }
  bool first = true;
  for (const auto child : row.children) {
    const auto of_child = nodes_of(child, role, complete);
    if (first)
      found = of_child;
    else if (complete && row.collocated)
      for (std::size_t n = 0; n < found.size(); ++n) found[n] = found[n] && of_child[n];
    first = false;
  }
  return found;
}

std::vector<bool> PrimaryScores::primary_nodes(const Colocation& colocation) const {
  // A mandatory dependent of a group needs all its members. For any other score, a partly active group counts.
  const bool mandatory = colocation.score.is_plus_infinity();
  auto there = nodes_of(colocation.primary, colocation.primary_role, mandatory);
  // A held instance keeps anti-colocated resources off every node where it may have the role.
  if (colocation.score.is_minus_infinity() && colocation.primary_role != Role::unpromoted)
    for (const auto p : primitives_of(cluster_, colocation.primary))
      for (const auto i : cluster_.resources[p].instances)
        for (const auto r : cluster_.instances[i].active)
          if (const auto& history = cluster_.histories[r];
              assignments_[i].is_held() && (colocation.primary_role == Role::started || history.may_be_promoted()))
            there[history.node.value] = true;
  if (colocation.node_attribute.empty()) return there;
  const auto nodes = there;
  for (std::uint32_t n = 0; n < there.size(); ++n)
    for (std::uint32_t m = 0; m < there.size() && !there[n]; ++m)
      there[n] = nodes[m] && have_same_attribute(cluster_, colocation, NodeIndex(n), NodeIndex(m));
  return there;
}

void PrimaryScores::apply(NodeScores& scores, ColocationIndex cause, ScoreRecorder* log) const {
  const auto& colocation = cluster_.colocations[cause];
  const auto there = primary_nodes(colocation);
  const bool somewhere = std::find(there.begin(), there.end(), true) != there.end();
  const auto score = colocation.score;
  std::vector<Score> effects(scores.size());
  // In a mandatory colocation with one role, the dependent prefers the node of the instance with the higher score.
  if (score.is_plus_infinity() && colocation.primary_role != Role::started && colocation.node_attribute.empty())
    for (const auto p : primitives_of(cluster_, colocation.primary))
      for (const auto i : cluster_.resources[p].instances)
        if (const auto at = assignments_[i].assigned; at && cluster_.nodes[*at].kind != NodeKind::bundle)
          effects[at->value] = std::max(effects[at->value], instance_score(cluster_, base_scores_, i, *at));
  // INFINITY bans every node without the primary. Any other score is added on the primary's nodes. If the primary has
  // no node, a positive score is subtracted everywhere.
  for (std::size_t n = 0; n < scores.size(); ++n) {
    if (score.is_plus_infinity())
      effects[n] = there[n] ? effects[n] : Score(-Score::infinity);
    else if (there[n])
      effects[n] = score;
    else if (!somewhere && score > Score(0))
      effects[n] = Score(-score.value);
  }
  const bool optional = !is_mandatory(colocation);
  const auto& needed = cluster_.resources[colocation.dependent].utilization;
  // Applies the effects on a range of nodes, or clears them if they are optional and would leave no node.
  const auto add = [&](std::size_t first, std::size_t end) {
    auto with = scores;
    for (auto n = first; n < end; ++n) with[n].add(effects[n]);
    if (optional && !chooser_.has_allowed_node(with, needed) && chooser_.has_allowed_node(scores, needed))
      std::fill(effects.begin() + static_cast<std::ptrdiff_t>(first),
                effects.begin() + static_cast<std::ptrdiff_t>(end), Score(0));
    else
      scores = std::move(with);
  };
  // A negative score is applied node by node, so that the dependent avoids as many instances of a clone as it can.
  for (std::size_t n = 0; n < scores.size() && score < Score(0); ++n)
    if (there[n]) add(n, n + 1);
  if (score > Score(0)) add(0, scores.size());
  if (!log) return;
  for (std::uint32_t n = 0; n < scores.size(); ++n)
    log->add({colocation.dependent, NodeIndex(n), ScoreKind::allocation, ScoreCause::primary, effects[n], std::nullopt,
              colocation.primary, cause.value});
}

}  // namespace relevo::scheduler
