// Computes the totals of a resource from its base scores, its children and its colocations. Preferences flow from a
// dependent to its primary, and the primary's placement flows back to the dependent.
#include <algorithm>
#include <utility>

#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/choosing.hpp"

namespace relevo::scheduler {
namespace {

/// Returns a dependent's preference weighted by a colocation score: wish * score / INFINITY.
/// The result is rounded to the nearest integer, with halves away from 0. A nonzero product never becomes 0.
Score share(Score wish, Score score) {
  // In an anti-colocation, a node that the dependent avoids does not attract the primary.
  if (wish.value == 0 || (score < Score(0) && wish < Score(0))) return Score(0);
  const auto product = static_cast<std::int64_t>(wish.value) * score.value;
  const std::int64_t half = product < 0 ? -Score::infinity / 2 : Score::infinity / 2;
  const auto rounded = (product + half) / Score::infinity;
  return Score(static_cast<int>(rounded != 0 ? rounded : product < 0 ? -1 : 1));
}

/// Returns true if two nodes have the same value of a node attribute, or both lack it.
bool are_alike(const Facts& facts, std::uint32_t a, std::uint32_t b, std::string_view attribute) {
  const auto value = [&](std::uint32_t n) { return value_of(facts.nodes[NodeIndex(n)].attributes, attribute); };
  return value(a).value_or("") == value(b).value_or("");
}

}  // namespace

bool Choosing::has_place(const Line& line, const Amounts& needed) const {
  const auto nodes = facts_.nodes.indexes();
  return std::any_of(nodes.begin(), nodes.end(), [&](NodeIndex n) {
    return line[n.value].score() >= Score(0) && takes(n) && (!by_capacity_ || fits(n, needed));
  });
}

bool Choosing::add_share(Line& line, const Line& other, Score score, Contribution as, Journal* journal) const {
  auto with = line;
  for (std::size_t n = 0; n < line.size(); ++n) with[n].add(share(other[n].score(), score));
  if (!has_place(with) && has_place(line)) return false;
  line = std::move(with);
  if (journal)
    for (as.node = NodeIndex(0); as.node.value < line.size(); ++as.node.value) {
      as.score = share(other[as.node.value].score(), score);
      if (as.score.value != 0) journal->push_back(as);
    }
  return true;
}

bool Choosing::is_running(ResourceIndex resource) const {
  for (const auto p : primitives_of(facts_, resource))
    for (const auto i : facts_.resources[p].instances)
      if (!facts_.instances[i].active.empty()) return true;
  return false;
}

std::vector<bool> Choosing::nodes_of(ResourceIndex resource, Role role, bool complete) const {
  const auto& row = facts_.resources[resource];
  std::vector<bool> found(facts_.nodes.size());
  if (row.kind == ResourceKind::primitive) {
    for (const auto i : row.instances) {
      const auto& place = places_[i];
      // Dependents should use another instance rather than a blocked one.
      if (place.outcome == Outcome::stays_blocked && row.instances.count > 1) continue;
      const bool fits_role = role == Role::started || (role == Role::promoted) == (place.role_wanted == Role::promoted);
      if (place.wanted && fits_role) found[place.wanted->value] = true;
    }
    return found;
  }
  if (row.kind == ResourceKind::bundle) {
    // A colocation with a bundle refers to the hosts of its containers. The role is that of the bundled primitive.
    for (const auto part : row.children) {
      if (facts_.resources[part].part != Part::container) continue;
      for (const auto i : facts_.resources[part].instances) {
        const auto& content = facts_.resources[row.children[0]];
        const auto copy = facts_.instances[i].copy;
        const bool is_promoted =
            content.part == Part::content && places_[content.instances[copy]].role_wanted == Role::promoted;
        if (places_[i].wanted && (role == Role::started || (role == Role::promoted) == is_promoted))
          found[places_[i].wanted->value] = true;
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

std::vector<bool> Choosing::whereabouts(const Colocation& colocation) const {
  // A mandatory dependent of a group needs all its members. For any other score, a partly active group counts.
  const bool mandatory = colocation.score.is_plus_infinity();
  auto there = nodes_of(colocation.leader, colocation.leader_role, mandatory);
  // An instance that cannot be touched keeps anti-colocated resources off every node where it may have the role.
  if (colocation.score.is_minus_infinity() && colocation.leader_role != Role::unpromoted)
    for (const auto p : primitives_of(facts_, colocation.leader))
      for (const auto i : facts_.resources[p].instances)
        for (const auto r : facts_.instances[i].active)
          if (const auto& record = facts_.records[r];
              places_[i].is_held() && (colocation.leader_role == Role::started || record.may_be_promoted()))
            there[record.node.value] = true;
  if (colocation.node_attribute.empty()) return there;
  const auto nodes = there;
  for (std::uint32_t n = 0; n < there.size(); ++n)
    for (std::uint32_t m = 0; m < there.size() && !there[n]; ++m)
      there[n] = nodes[m] && are_alike(facts_, n, m, colocation.node_attribute);
  return there;
}

void Choosing::add_leader(Line& line, const Colocation& colocation, ColocationIndex cause, Journal* journal) const {
  const auto there = whereabouts(colocation);
  const bool somewhere = std::find(there.begin(), there.end(), true) != there.end();
  const auto score = colocation.score;
  std::vector<Score> effects(line.size());
  // In a mandatory colocation with one role, the dependent prefers the node of the instance with the higher score.
  if (score.is_plus_infinity() && colocation.leader_role != Role::started && colocation.node_attribute.empty())
    for (const auto p : primitives_of(facts_, colocation.leader))
      for (const auto i : facts_.resources[p].instances)
        if (const auto at = places_[i].wanted; at && facts_.nodes[*at].kind != NodeKind::inside)
          effects[at->value] = std::max(effects[at->value], standing(i));
  // INFINITY bans every node without the primary. Any other score is added on the primary's nodes. If the primary has
  // no node, a positive score is subtracted everywhere.
  for (std::size_t n = 0; n < line.size(); ++n) {
    if (score.is_plus_infinity())
      effects[n] = there[n] ? effects[n] : Score(-Score::infinity);
    else if (there[n])
      effects[n] = score;
    else if (!somewhere && score > Score(0))
      effects[n] = Score(-score.value);
  }
  const bool optional = !score.is_plus_infinity() && !score.is_minus_infinity();
  const auto& needed = facts_.resources[colocation.follower].utilization;
  // Applies the effects on a range of nodes, or clears them if the last-node rule prevents it.
  const auto add = [&](std::size_t first, std::size_t end) {
    auto with = line;
    for (auto n = first; n < end; ++n) with[n].add(effects[n]);
    if (optional && !has_place(with, needed) && has_place(line, needed))
      std::fill(effects.begin() + static_cast<std::ptrdiff_t>(first),
                effects.begin() + static_cast<std::ptrdiff_t>(end), Score(0));
    else
      line = std::move(with);
  };
  // A negative score is applied node by node, so that the dependent avoids as many instances of a clone as it can.
  for (std::size_t n = 0; n < line.size() && score < Score(0); ++n)
    if (there[n]) add(n, n + 1);
  if (score > Score(0)) add(0, line.size());
  if (!journal) return;
  for (std::uint32_t n = 0; n < line.size(); ++n)
    if (effects[n].value != 0)
      journal->push_back({colocation.follower, NodeIndex(n), Question::place, ScoreCause::leader, effects[n],
                          std::nullopt, colocation.leader, cause.value});
}

void Choosing::add_follower(Line& line, const Colocation& colocation, ColocationIndex cause, Counted& counted,
                            Journal* journal) const {
  const auto follower = top_of(facts_, colocation.follower);
  // A dependent that cannot start without quorum has no influence.
  if (lacks_quorum(facts_.resources[follower].options) && !is_running(follower)) return;
  const Descent descent(depth_);
  if (descent.is_too_deep()) return;
  const bool optional = !colocation.score.is_plus_infinity() && !colocation.score.is_minus_infinity();
  const bool before = std::exchange(is_only_liked_, is_only_liked_ || optional);
  auto wish = total(follower, counted, nullptr);
  is_only_liked_ = before;
  if (!colocation.node_attribute.empty()) {
    const auto original = wish;  // Nodes with the same attribute value all get the best score among them.
    for (std::uint32_t n = 0; n < wish.size(); ++n)
      for (std::uint32_t m = 0; m < wish.size(); ++m)
        if (original[m].score() > wish[n].score() && are_alike(facts_, n, m, colocation.node_attribute))
          wish[n] = original[m];
  }
  add_share(line, wish, colocation.score,
            {colocation.leader, NodeIndex(0), Question::place, ScoreCause::follower, Score(0), std::nullopt,
             colocation.follower, cause.value},
            journal);
}

Line Choosing::around(ResourceIndex part) const {
  Line line(facts_.nodes.size());
  for (auto at = facts_.resources[part].parent; at; at = facts_.resources[*at].parent) {
    for (std::size_t n = 0; n < line.size(); ++n) line[n].add(wishes_.lines[*at][n]);
    for (const auto c : leaders_[at->value]) {
      const auto& with = facts_.colocations[c];
      const bool counts = with.follower_role == Role::started && stages_[top_of(facts_, with.leader)] == Stage::placed;
      if (counts && std::abs(with.score.value) == Score::infinity) add_leader(line, with, c, nullptr);
    }
  }
  return line;
}

void Choosing::add_relations(Line& line, ResourceIndex resource, Counted& counted, Journal* journal) const {
  const auto top = top_of(facts_, resource);
  for (const auto c : leaders_[resource.value]) {
    const auto& colocation = facts_.colocations[c];
    const auto leader = top_of(facts_, colocation.leader);
    const bool optional = !colocation.score.is_plus_infinity() && !colocation.score.is_minus_infinity();
    if (optional && counted[leader.value]) continue;  // See without_followers(), which marks all as counted.
    // A resource that is still waiting is being evaluated as the dependent of another primary. Its other primaries
    // affect that placement only through mandatory colocations, and only if its priority is not lower.
    const bool is_asked = stages_[top] == Stage::waiting;
    if (is_asked && (optional || is_only_liked_ || facts_.resources[top].options.priority < served_priority_)) continue;
    if (leader != top && stages_[leader] == Stage::placed && colocation.follower_role == Role::started)
      add_leader(line, colocation, c, journal);
  }
  std::vector<ColocationIndex> direct;
  for (const auto c : followers_[resource.value]) {
    const auto& colocation = facts_.colocations[c];
    const auto follower = top_of(facts_, colocation.follower);
    if (follower == top || stages_[follower] == Stage::placed || counted[follower.value]) continue;
    // With influence=false, a dependent cannot move a primary that is already active.
    if (!colocation.influence && is_running(resource)) continue;
    counted[follower.value] = true;  // Marked first, so that a direct colocation wins over a longer chain.
    direct.push_back(c);
  }
  for (const auto c : direct) add_follower(line, facts_.colocations[c], c, counted, journal);
}

std::vector<Line> Choosing::chain(ResourceIndex group, Counted& counted, Journal* journal) const {
  const auto& members = facts_.resources[group].children;
  std::vector<Line> lines(members.count);
  // Each member is a mandatory dependent of the previous one, so the preferences accumulate from the last to the first.
  for (auto i = members.count; i-- > 0;) {
    const auto member = members[i];
    lines[i] = total(member, counted, journal);
    if (i + 1 == members.count) continue;
    // A member with critical=false cannot move an active group.
    const bool counts = facts_.resources[members[i + 1]].options.critical || !is_running(members[i]);
    if (!counts || !facts_.resources[group].collocated || is_disabled(members[i + 1])) continue;
    among(lines[i], around(member), [&] {
      add_share(lines[i], lines[i + 1], Score(Score::infinity),
                {member, NodeIndex(0), Question::place, ScoreCause::member, Score(0), std::nullopt, members[i + 1], 0},
                journal);
    });
  }
  return lines;
}

Line Choosing::without_followers(ResourceIndex resource) const {
  // Marking every resource as counted skips all dependents and all optional colocations with primaries.
  Counted everybody(facts_.resources.size(), true);
  return total(resource, everybody, nullptr);
}

Line Choosing::total(ResourceIndex resource, Counted& counted, Journal* journal) const {
  const auto& row = facts_.resources[resource];
  counted[resource.value] = true;
  Line line = wishes_.lines[resource];
  // A disabled resource has no preferences, unless it is held and therefore keeps running.
  const auto stays = [&](InstanceIndex i) { return places_[i].is_held(); };
  if (is_disabled(resource) && std::none_of(row.instances.begin(), row.instances.end(), stays))
    return Line(line.size());
  const auto add = [&](const Line& part, ResourceIndex of) {
    for (std::uint32_t n = 0; n < line.size(); ++n) {
      line[n].add(part[n]);
      if (journal && part[n].score().value != 0)
        journal->push_back(
            {resource, NodeIndex(n), Question::place, ScoreCause::member, part[n].score(), std::nullopt, of, 0});
    }
  };
  if (row.kind == ResourceKind::primitive) {
    // A held instance cannot move, so INFINITY on its nodes draws its group and its primaries there.
    for (const auto i : row.instances)
      if (places_[i].is_held() && places_[i].wanted)
        for (const auto r : facts_.instances[i].active) line[facts_.records[r].node.value].add(Score(Score::infinity));
  } else if (row.kind == ResourceKind::group) {
    if (!row.children.empty()) add(chain(resource, counted, nullptr).front(), row.children[0]);
  } else if (row.kind == ResourceKind::clone) {
    if (!row.children.empty()) add(total(row.children[0], counted, nullptr), row.children[0]);
  } else {
    // Only the containers determine where a bundle runs.
    for (const auto part : row.children)
      if (facts_.resources[part].part == Part::container) add(total(part, counted, nullptr), part);
  }
  among(line, around(resource), [&] { add_relations(line, resource, counted, journal); });
  return line;
}

}  // namespace relevo::scheduler
