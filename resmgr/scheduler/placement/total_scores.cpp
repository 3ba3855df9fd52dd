// Computes the totals of a resource from its base scores, its children and its colocations. Preferences flow from a
// dependent to its primary, and the primary's placement flows back to the dependent.
#include <algorithm>
#include <utility>

#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {
namespace {

/// Returns a dependent's preference weighted by a colocation score: preference * score / INFINITY.
/// The result is rounded to the nearest integer, with halves away from 0. A nonzero product never becomes 0.
Score weighted(Score preference, Score score) {
  // In an anti-colocation, a node that the dependent avoids does not attract the primary.
  if (preference.value == 0 || (score < Score(0) && preference < Score(0))) return Score(0);
  const auto product = static_cast<std::int64_t>(preference.value) * score.value;
  const std::int64_t half = product < 0 ? -Score::infinity / 2 : Score::infinity / 2;
  const auto rounded = (product + half) / Score::infinity;
  return Score(static_cast<int>(rounded != 0 ? rounded : product < 0 ? -1 : 1));
}

/// Returns true if two nodes have the same value of a node attribute, or both lack it.
bool have_same_attribute(const ClusterState& cluster, std::uint32_t a, std::uint32_t b, std::string_view attribute) {
  const auto value = [&](std::uint32_t n) { return value_of(cluster.nodes[NodeIndex(n)].attributes, attribute); };
  return value(a).value_or("") == value(b).value_or("");
}

}  // namespace

bool Placer::has_allowed_node(const NodeScores& scores, const Utilization& needed) const {
  const auto nodes = cluster_.nodes.indexes();
  return std::any_of(nodes.begin(), nodes.end(), [&](NodeIndex n) {
    return scores[n.value].score() >= Score(0) && is_available(n) && (!by_capacity_ || fits(n, needed));
  });
}

bool Placer::add_weighted(NodeScores& scores, const NodeScores& other, Score score, Contribution prototype,
                          Contributions* log) const {
  auto with = scores;
  for (std::size_t n = 0; n < scores.size(); ++n) with[n].add(weighted(other[n].score(), score));
  if (!has_allowed_node(with) && has_allowed_node(scores)) return false;
  scores = std::move(with);
  if (log)
    for (prototype.node = NodeIndex(0); prototype.node.value < scores.size(); ++prototype.node.value) {
      prototype.score = weighted(other[prototype.node.value].score(), score);
      if (prototype.score.value != 0) log->push_back(prototype);
    }
  return true;
}

bool Placer::is_running(ResourceIndex resource) const {
  for (const auto p : primitives_of(cluster_, resource))
    for (const auto i : cluster_.resources[p].instances)
      if (!cluster_.instances[i].active.empty()) return true;
  return false;
}

std::vector<bool> Placer::nodes_of(ResourceIndex resource, Role role, bool complete) const {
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

std::vector<bool> Placer::primary_nodes(const Colocation& colocation) const {
  // A mandatory dependent of a group needs all its members. For any other score, a partly active group counts.
  const bool mandatory = colocation.score.is_plus_infinity();
  auto there = nodes_of(colocation.primary, colocation.primary_role, mandatory);
  // An instance that cannot be touched keeps anti-colocated resources off every node where it may have the role.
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
      there[n] = nodes[m] && have_same_attribute(cluster_, n, m, colocation.node_attribute);
  return there;
}

void Placer::add_primary_scores(NodeScores& scores, const Colocation& colocation, ColocationIndex cause,
                                Contributions* log) const {
  const auto there = primary_nodes(colocation);
  const bool somewhere = std::find(there.begin(), there.end(), true) != there.end();
  const auto score = colocation.score;
  std::vector<Score> effects(scores.size());
  // In a mandatory colocation with one role, the dependent prefers the node of the instance with the higher score.
  if (score.is_plus_infinity() && colocation.primary_role != Role::started && colocation.node_attribute.empty())
    for (const auto p : primitives_of(cluster_, colocation.primary))
      for (const auto i : cluster_.resources[p].instances)
        if (const auto at = assignments_[i].assigned; at && cluster_.nodes[*at].kind != NodeKind::bundle)
          effects[at->value] = std::max(effects[at->value], assigned_score(i));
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
  const bool optional = !score.is_plus_infinity() && !score.is_minus_infinity();
  const auto& needed = cluster_.resources[colocation.dependent].utilization;
  // Applies the effects on a range of nodes, or clears them if the last-node rule prevents it.
  const auto add = [&](std::size_t first, std::size_t end) {
    auto with = scores;
    for (auto n = first; n < end; ++n) with[n].add(effects[n]);
    if (optional && !has_allowed_node(with, needed) && has_allowed_node(scores, needed))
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
    if (effects[n].value != 0)
      log->push_back({colocation.dependent, NodeIndex(n), ScoreKind::allocation, ScoreCause::primary, effects[n],
                      std::nullopt, colocation.primary, cause.value});
}

void Placer::add_dependent_scores(NodeScores& scores, const Colocation& colocation, ColocationIndex cause,
                                  Visited& visited, Contributions* log) const {
  const auto dependent = top_of(cluster_, colocation.dependent);
  // A dependent that cannot start without quorum has no influence.
  if (lacks_quorum(cluster_.resources[dependent].options) && !is_running(dependent)) return;
  const DepthGuard guard(depth_);
  if (guard.is_too_deep()) return;
  const bool optional = !colocation.score.is_plus_infinity() && !colocation.score.is_minus_infinity();
  const bool before = std::exchange(in_optional_colocation_, in_optional_colocation_ || optional);
  auto preference = total_scores(dependent, visited, nullptr);
  in_optional_colocation_ = before;
  if (!colocation.node_attribute.empty()) {
    const auto original = preference;  // Nodes with the same attribute value all get the best score among them.
    for (std::uint32_t n = 0; n < preference.size(); ++n)
      for (std::uint32_t m = 0; m < preference.size(); ++m)
        if (original[m].score() > preference[n].score() &&
            have_same_attribute(cluster_, n, m, colocation.node_attribute))
          preference[n] = original[m];
  }
  add_weighted(scores, preference, colocation.score,
               {colocation.primary, NodeIndex(0), ScoreKind::allocation, ScoreCause::dependent, Score(0), std::nullopt,
                colocation.dependent, cause.value},
               log);
}

NodeScores Placer::parent_scores(ResourceIndex part) const {
  NodeScores scores(cluster_.nodes.size());
  for (auto at = cluster_.resources[part].parent; at; at = cluster_.resources[*at].parent) {
    for (std::size_t n = 0; n < scores.size(); ++n) scores[n].add(base_scores_.scores[*at][n]);
    for (const auto c : primaries_[at->value]) {
      const auto& with = cluster_.colocations[c];
      const bool counts =
          with.dependent_role == Role::started && stages_[top_of(cluster_, with.primary)] == Stage::placed;
      if (counts && std::abs(with.score.value) == Score::infinity) add_primary_scores(scores, with, c, nullptr);
    }
  }
  return scores;
}

void Placer::add_colocations(NodeScores& scores, ResourceIndex resource, Visited& visited, Contributions* log) const {
  const auto top = top_of(cluster_, resource);
  for (const auto c : primaries_[resource.value]) {
    const auto& colocation = cluster_.colocations[c];
    const auto primary = top_of(cluster_, colocation.primary);
    const bool optional = !colocation.score.is_plus_infinity() && !colocation.score.is_minus_infinity();
    if (optional && visited[primary.value]) continue;  // See totals_without_dependents(), which marks all as counted.
    // A resource that is still waiting is being evaluated as the dependent of another primary. Its other primaries
    // affect that placement only through mandatory colocations, and only if its priority is not lower.
    const bool is_lookahead = stages_[top] == Stage::waiting;
    if (is_lookahead &&
        (optional || in_optional_colocation_ || cluster_.resources[top].options.priority < current_priority_))
      continue;
    if (primary != top && stages_[primary] == Stage::placed && colocation.dependent_role == Role::started)
      add_primary_scores(scores, colocation, c, log);
  }
  std::vector<ColocationIndex> direct;
  for (const auto c : dependents_[resource.value]) {
    const auto& colocation = cluster_.colocations[c];
    const auto dependent = top_of(cluster_, colocation.dependent);
    if (dependent == top || stages_[dependent] == Stage::placed || visited[dependent.value]) continue;
    // With influence=false, a dependent cannot move a primary that is already active.
    if (!colocation.influence && is_running(resource)) continue;
    visited[dependent.value] = true;  // Marked first, so that a direct colocation wins over a longer chain.
    direct.push_back(c);
  }
  for (const auto c : direct) add_dependent_scores(scores, cluster_.colocations[c], c, visited, log);
}

std::vector<NodeScores> Placer::member_totals(ResourceIndex group, Visited& visited, Contributions* log) const {
  const auto& members = cluster_.resources[group].children;
  std::vector<NodeScores> totals(members.count);
  // Each member is a mandatory dependent of the previous one, so the preferences accumulate from the last to the first.
  for (auto i = members.count; i-- > 0;) {
    const auto member = members[i];
    totals[i] = total_scores(member, visited, log);
    if (i + 1 == members.count) continue;
    // A member with critical=false cannot move an active group.
    const bool counts = cluster_.resources[members[i + 1]].options.critical || !is_running(members[i]);
    if (!counts || !cluster_.resources[group].collocated || is_disabled(members[i + 1])) continue;
    with_added_scores(totals[i], parent_scores(member), [&] {
      add_weighted(
          totals[i], totals[i + 1], Score(Score::infinity),
          {member, NodeIndex(0), ScoreKind::allocation, ScoreCause::member, Score(0), std::nullopt, members[i + 1], 0},
          log);
    });
  }
  return totals;
}

NodeScores Placer::totals_without_dependents(ResourceIndex resource) const {
  // Marking every resource as counted skips all dependents and all optional colocations with primaries.
  Visited all_visited(cluster_.resources.size(), true);
  return total_scores(resource, all_visited, nullptr);
}

NodeScores Placer::total_scores(ResourceIndex resource, Visited& visited, Contributions* log) const {
  const auto& row = cluster_.resources[resource];
  visited[resource.value] = true;
  NodeScores scores = base_scores_.scores[resource];
  // A disabled resource has no preferences, unless it is held and therefore keeps running.
  const auto is_held = [&](InstanceIndex i) { return assignments_[i].is_held(); };
  if (is_disabled(resource) && std::none_of(row.instances.begin(), row.instances.end(), is_held))
    return NodeScores(scores.size());
  const auto add = [&](const NodeScores& part, ResourceIndex of) {
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      scores[n].add(part[n]);
      if (log && part[n].score().value != 0)
        log->push_back(
            {resource, NodeIndex(n), ScoreKind::allocation, ScoreCause::member, part[n].score(), std::nullopt, of, 0});
    }
  };
  if (row.kind == ResourceKind::primitive) {
    // A held instance cannot move, so INFINITY on its nodes draws its group and its primaries there.
    for (const auto i : row.instances)
      if (assignments_[i].is_held() && assignments_[i].assigned)
        for (const auto r : cluster_.instances[i].active)
          scores[cluster_.histories[r].node.value].add(Score(Score::infinity));
  } else if (row.kind == ResourceKind::group) {
    if (!row.children.empty()) add(member_totals(resource, visited, nullptr).front(), row.children[0]);
  } else if (row.kind == ResourceKind::clone) {
    if (!row.children.empty()) add(total_scores(row.children[0], visited, nullptr), row.children[0]);
  } else {
    // Only the containers determine where a bundle runs.
    for (const auto part : row.children)
      if (cluster_.resources[part].part == BundlePart::container) add(total_scores(part, visited, nullptr), part);
  }
  with_added_scores(scores, parent_scores(resource), [&] { add_colocations(scores, resource, visited, log); });
  return scores;
}

}  // namespace relevo::scheduler
