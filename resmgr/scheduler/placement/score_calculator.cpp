// Sums scores along groups and colocations. Preferences flow from a dependent to its primary, and the primary's
// placement flows back to the dependent.
#include "resmgr/scheduler/placement/score_calculator.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "resmgr/scheduler/placement/resource_queries.hpp"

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

/// Runs `function` with `extra` temporarily added to `scores`. The last-node rule must see the bans in both.
template <class Function>
void with_added_scores(NodeScores& scores, const NodeScores& extra, const Function& function) {
  for (std::size_t n = 0; n < scores.size(); ++n) scores[n].add(extra[n]);
  function();
  for (std::size_t n = 0; n < scores.size(); ++n) scores[n].subtract(extra[n]);
}

}  // namespace

NodeScores ScoreCalculator::totals(ResourceIndex resource, ScoreRecorder* log) const {
  Visited visited(cluster_.resources.size());
  return total_scores(resource, {visited}, log);
}

NodeScores ScoreCalculator::totals_without_dependents(ResourceIndex resource) const {
  // Marking every resource as visited skips all dependents and all optional colocations with primaries.
  Visited all_visited(cluster_.resources.size(), true);
  return total_scores(resource, {all_visited}, nullptr);
}

std::vector<NodeScores> ScoreCalculator::group_totals(ResourceIndex group, ScoreRecorder& log) const {
  const auto& row = cluster_.resources[group];
  Visited visited(cluster_.resources.size());
  auto member_scores = member_totals(group, {visited}, &log);
  if (member_scores.empty()) return member_scores;
  const auto first = row.children[0];
  // The group's own scores and colocations count once, for each member that chooses a node.
  auto group_scores = base_scores_.scores[group];
  with_added_scores(group_scores, member_scores[0], [&] { add_colocations(group_scores, group, {visited}, &log); });
  for (std::uint32_t n = 0; n < group_scores.size(); ++n) {
    for (std::size_t i = 0; i < (row.collocated ? 1 : member_scores.size()); ++i)
      member_scores[i][n].add(group_scores[n]);
    log.add({first, NodeIndex(n), ScoreKind::allocation, ScoreCause::parent, group_scores[n].score(), std::nullopt,
             group, 0});
  }
  return member_scores;
}

NodeScores ScoreCalculator::parent_scores(ResourceIndex part) const {
  NodeScores scores(cluster_.nodes.size());
  for (auto at = cluster_.resources[part].parent; at; at = cluster_.resources[*at].parent) {
    for (std::size_t n = 0; n < scores.size(); ++n) scores[n].add(base_scores_.scores[*at][n]);
    for (const auto c : colocations_.primaries_of(*at)) {
      const auto& with = cluster_.colocations[c];
      const bool counts = with.dependent_role == Role::started && queue_.is_placed(top_of(cluster_, with.primary));
      if (counts && std::abs(with.score.value) == Score::infinity) primary_scores_.apply(scores, c, nullptr);
    }
  }
  return scores;
}

NodeScores ScoreCalculator::dependent_scores(ColocationIndex colocation, Visited& visited, ScoreRecorder& log) const {
  NodeScores scores(cluster_.nodes.size());
  add_dependent_scores(scores, colocation, {visited}, &log);
  return scores;
}

NodeScores ScoreCalculator::total_scores(ResourceIndex resource, Search search, ScoreRecorder* log) const {
  const auto& row = cluster_.resources[resource];
  search.visited[resource.value] = true;
  NodeScores scores = base_scores_.scores[resource];
  // A disabled resource has no preferences, unless it is held and therefore keeps running.
  const auto is_held = [&](InstanceIndex i) { return assignments_[i].is_held(); };
  if (is_disabled(cluster_, resource) && std::none_of(row.instances.begin(), row.instances.end(), is_held))
    return NodeScores(scores.size());
  const auto add = [&](const NodeScores& part, ResourceIndex of) {
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      scores[n].add(part[n]);
      if (log)
        log->add(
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
    if (!row.children.empty()) add(member_totals(resource, search, nullptr).front(), row.children[0]);
  } else if (row.kind == ResourceKind::clone) {
    if (!row.children.empty()) add(total_scores(row.children[0], search, nullptr), row.children[0]);
  } else {
    // Only the containers determine where a bundle runs.
    for (const auto part : row.children)
      if (cluster_.resources[part].part == BundlePart::container) add(total_scores(part, search, nullptr), part);
  }
  with_added_scores(scores, parent_scores(resource), [&] { add_colocations(scores, resource, search, log); });
  return scores;
}

std::vector<NodeScores> ScoreCalculator::member_totals(ResourceIndex group, Search search, ScoreRecorder* log) const {
  const auto& members = cluster_.resources[group].children;
  std::vector<NodeScores> by_member(members.count);
  // Each member is a mandatory dependent of the previous one, so the preferences accumulate from the last to the first.
  for (auto i = members.count; i-- > 0;) {
    const auto member = members[i];
    by_member[i] = total_scores(member, search, log);
    if (i + 1 == members.count) continue;
    // A member with critical=false cannot move an active group.
    const bool counts = cluster_.resources[members[i + 1]].options.critical || !is_running(cluster_, members[i]);
    if (!counts || !cluster_.resources[group].collocated || is_disabled(cluster_, members[i + 1])) continue;
    with_added_scores(by_member[i], parent_scores(member), [&] {
      add_weighted(
          by_member[i], by_member[i + 1], Score(Score::infinity),
          {member, NodeIndex(0), ScoreKind::allocation, ScoreCause::member, Score(0), std::nullopt, members[i + 1], 0},
          log);
    });
  }
  return by_member;
}

void ScoreCalculator::add_colocations(NodeScores& scores, ResourceIndex resource, Search search,
                                      ScoreRecorder* log) const {
  const auto top = top_of(cluster_, resource);
  for (const auto c : colocations_.primaries_of(resource)) {
    const auto& colocation = cluster_.colocations[c];
    const auto primary = top_of(cluster_, colocation.primary);
    const bool optional = !is_mandatory(colocation);
    // totals_without_dependents() marks all resources as visited, which skips all optional colocations here.
    if (optional && search.visited[primary.value]) continue;
    // A resource that is still waiting is being evaluated as the dependent of another primary. Its other primaries
    // affect that placement only through mandatory colocations, and only if its priority is not lower.
    const bool is_lookahead = queue_.is_waiting(top);
    if (is_lookahead &&
        (optional || search.is_optional || cluster_.resources[top].options.priority < queue_.current_priority()))
      continue;
    if (primary != top && queue_.is_placed(primary) && colocation.dependent_role == Role::started)
      primary_scores_.apply(scores, c, log);
  }
  std::vector<ColocationIndex> direct;
  for (const auto c : colocations_.dependents_of(resource)) {
    const auto& colocation = cluster_.colocations[c];
    const auto dependent = top_of(cluster_, colocation.dependent);
    if (dependent == top || queue_.is_placed(dependent) || search.visited[dependent.value]) continue;
    // With influence=false, a dependent cannot move a primary that is already active.
    if (!colocation.influence && is_running(cluster_, resource)) continue;
    search.visited[dependent.value] = true;  // Marked first, so that a direct colocation wins over a longer chain.
    direct.push_back(c);
  }
  for (const auto c : direct) add_dependent_scores(scores, c, search, log);
}

void ScoreCalculator::add_dependent_scores(NodeScores& scores, ColocationIndex cause, Search search,
                                           ScoreRecorder* log) const {
  const auto& colocation = cluster_.colocations[cause];
  const auto dependent = top_of(cluster_, colocation.dependent);
  // A dependent that cannot start without quorum has no influence.
  if (lacks_quorum(cluster_, cluster_.resources[dependent].options) && !is_running(cluster_, dependent)) return;
  if (search.depth >= max_colocation_depth) return;
  const Search deeper{search.visited, search.depth + 1, search.is_optional || !is_mandatory(colocation)};
  auto preference = total_scores(dependent, deeper, nullptr);
  // A dependent that can run on only one node needs that node, so an anti-colocated primary tries to leave it. This
  // does not apply to a mandatory anti-colocation, where it would override any stickiness of the primary.
  if (colocation.score < Score(0) && !is_mandatory(colocation))
    if (const auto only = chooser_.only_allowed_node(preference)) preference[only->value].add(Score(Score::infinity));
  if (!colocation.node_attribute.empty()) {
    const auto original = preference;  // Nodes with the same attribute value all get the best score among them.
    for (std::uint32_t n = 0; n < preference.size(); ++n)
      for (std::uint32_t m = 0; m < preference.size(); ++m)
        if (original[m].score() > preference[n].score() &&
            have_same_attribute(cluster_, colocation, NodeIndex(n), NodeIndex(m)))
          preference[n] = original[m];
  }
  add_weighted(scores, preference, colocation.score,
               {colocation.primary, NodeIndex(0), ScoreKind::allocation, ScoreCause::dependent, Score(0), std::nullopt,
                colocation.dependent, cause.value},
               log);
}

void ScoreCalculator::add_weighted(NodeScores& scores, const NodeScores& other, Score score, Contribution prototype,
                                   ScoreRecorder* log) const {
  auto with = scores;
  for (std::size_t n = 0; n < scores.size(); ++n) with[n].add(weighted(other[n].score(), score));
  if (!chooser_.has_allowed_node(with) && chooser_.has_allowed_node(scores)) return;
  scores = std::move(with);
  if (log)
    for (prototype.node = NodeIndex(0); prototype.node.value < scores.size(); ++prototype.node.value) {
      prototype.score = weighted(other[prototype.node.value].score(), score);
      log->add(prototype);
    }
}

}  // namespace relevo::scheduler
