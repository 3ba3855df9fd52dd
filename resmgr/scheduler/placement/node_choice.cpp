// Chooses the best node for a set of totals, breaks ties, and tracks the load and free capacity of the nodes.
#include <algorithm>

#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {
namespace {

int amount_of(const Utilization& amounts, std::string_view name) {
  const auto at = std::find_if(amounts.begin(), amounts.end(), [&](const auto& a) { return a.first == name; });
  return at != amounts.end() ? at->second : 0;
}

/// Adds `more` multiplied by `times`, and saturates at the limits of int. Subtracting never creates an entry.
void add(Utilization& to, const Utilization& more, int times = 1) {
  for (const auto& [name, amount] : more) {
    const auto at = std::find_if(to.begin(), to.end(), [&](const auto& a) { return a.first == name; });
    if (at != to.end())
      at->second = static_cast<int>(std::clamp<std::int64_t>(
          at->second + std::int64_t{times} * amount, std::numeric_limits<int>::min(), std::numeric_limits<int>::max()));
    else if (times > 0)
      to.emplace_back(name, amount);
  }
}

}  // namespace

std::vector<bool> Placer::active_nodes(InstanceIndex instance) const {
  const auto& row = cluster_.instances[instance];
  std::vector<bool> found(cluster_.nodes.size());
  for (const auto r : row.active) found[cluster_.histories[r].node.value] = true;
  if (row.active.size() < 2 || (row.migration && row.migration->incomplete)) return found;
  // An instance that is active on several nodes counts on only one. That is the target of a completed migration or of a
  // failed migrate_to, the last node if migrate_to succeeded (exit code 0) but the migration did not, or else the
  // first.
  auto active_node = row.migration ? row.migration->target : cluster_.histories[row.active.front()].node;
  for (const auto r : row.active)
    if (const auto migrate_to = cluster_.histories[r].migrate_to; migrate_to && !row.migration)
      if (const auto to = find_node(cluster_, cluster_.entries[*migrate_to].text("migrate_target"));
          to && found[to->value])
        active_node = cluster_.entries[*migrate_to].result == 0 ? cluster_.histories[row.active.back()].node : *to;
  found.assign(found.size(), false);
  found[active_node.value] = true;
  return found;
}

bool Placer::fits(NodeIndex node, const Utilization& needed) const {
  return std::all_of(needed.begin(), needed.end(),
                     [&](const auto& n) { return n.second <= amount_of(free_[node.value], n.first); });
}

int Placer::compare_free(NodeIndex a, NodeIndex b) const {
  const auto &x = free_[a.value], &y = free_[b.value];
  int points = 0;
  for (const auto& [name, amount] : x) points += amount > amount_of(y, name) ? 1 : amount < amount_of(y, name) ? -1 : 0;
  for (const auto& [name, amount] : y)
    if (std::none_of(x.begin(), x.end(), [&](const auto& other) { return other.first == name; }))
      points += amount > 0 ? -1 : amount < 0 ? 1 : 0;
  return points;
}

std::optional<Decision> Placer::is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                          const std::vector<bool>& present, TieBreakOptions tie_break) const {
  const auto decide = [](bool better, Decision why) { return better ? std::optional(why) : std::nullopt; };
  // The criteria in order: higher total, current node if the total is positive, more free capacity (balanced), fewer
  // resources, current node, node name. With totals of 0, an active resource can therefore move to balance the load.
  // placement-strategy=minimal skips the load and the second check of the current node.
  if (score_a != score_b) return decide(score_a > score_b, Decision::score);
  const bool here_a = present[a.value], here_b = present[b.value];
  if (score_a > Score(0) && here_a != here_b) return decide(here_a, Decision::runs_there);
  if (tie_break.keep_instances && here_a && here_b) return decide(a < b, Decision::name);
  if (cluster_.options.strategy == Strategy::balanced || tie_break.by_free_capacity)
    if (const auto free = compare_free(a, b); free != 0) return decide(free > 0, Decision::capacity);
  if (cluster_.options.strategy != Strategy::minimal) {
    if (load_[a.value] != load_[b.value]) return decide(load_[a.value] < load_[b.value], Decision::load);
    if (here_a != here_b) return decide(here_a, Decision::runs_there);
  }
  return decide(a < b, Decision::name);
}

std::optional<Placer::Choice> Placer::best_node(const NodeScores& scores, const std::vector<bool>& present,
                                                const Utilization& needed, TieBreakOptions tie_break) const {
  struct Candidate {
    NodeIndex node;
    Score score;
  };
  // The runner-up is kept only to report which criterion decided.
  std::optional<Candidate> first, second;
  for (std::uint32_t n = 0; n < scores.size(); ++n) {
    const Candidate next{NodeIndex(n), scores[n].score()};
    if (next.score < Score(0) || !is_available(next.node) || (by_capacity_ && !fits(next.node, needed))) continue;
    if (by_capacity_ && !present[n] && !fits_beside_reserved(next.node, needed)) continue;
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
  if (!second) return Choice{first->node};
  return Choice{
      first->node,
      is_better(first->node, first->score, second->node, second->score, present, tie_break).value_or(Decision::name)};
}

Utilization Placer::utilization_of(ResourceIndex resource, Visited& visited) const {
  if (!by_capacity_) return {};
  visited[resource.value] = true;
  const auto& row = cluster_.resources[resource];
  Utilization all;
  if (is_disabled(resource)) return all;
  if (row.kind == ResourceKind::primitive) all = row.utilization;
  for (const auto child : row.children) add(all, utilization_of(child, visited));
  const DepthGuard guard(depth_);
  if (guard.is_too_deep()) return all;
  for (const auto c : dependents_[resource.value]) {
    const auto& colocation = cluster_.colocations[c];
    const auto dependent = top_of(cluster_, colocation.dependent);
    const bool same_node = colocation.score.is_plus_infinity() && colocation.node_attribute.empty();
    if (same_node && stages_[dependent] != Stage::placed && !visited[dependent.value])
      add(all, utilization_of(dependent, visited));
  }
  return all;
}

void Placer::occupy(ResourceIndex primitive, NodeIndex node) {
  ++load_[node.value];
  add(free_[node.value], cluster_.resources[primitive].utilization, -1);
}

void Placer::reserve(ResourceIndex primitive, NodeIndex node, int times) {
  add(reserved_[node.value], cluster_.resources[primitive].utilization, times);
}

bool Placer::fits_beside_reserved(NodeIndex node, const Utilization& needed) const {
  return std::all_of(needed.begin(), needed.end(), [&](const auto& n) {
    return std::int64_t{n.second} + amount_of(reserved_[node.value], n.first) <= amount_of(free_[node.value], n.first);
  });
}

}  // namespace relevo::scheduler
