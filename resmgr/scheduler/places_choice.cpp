// Chooses the best node for a set of totals, breaks ties, and tracks the load and free capacity of the nodes.
#include <algorithm>

#include "resmgr/scheduler/choosing.hpp"

namespace relevo::scheduler {
namespace {

int amount_of(const Amounts& amounts, std::string_view name) {
  const auto at = std::find_if(amounts.begin(), amounts.end(), [&](const auto& a) { return a.first == name; });
  return at != amounts.end() ? at->second : 0;
}

/// Adds `more` multiplied by `times`, and saturates at the limits of int. Subtracting never creates an entry.
void add(Amounts& to, const Amounts& more, int times = 1) {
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

std::vector<bool> Choosing::present(InstanceIndex instance) const {
  const auto& row = facts_.instances[instance];
  std::vector<bool> found(facts_.nodes.size());
  for (const auto r : row.active) found[facts_.records[r].node.value] = true;
  if (row.active.size() < 2 || (row.migration && row.migration->half_way)) return found;
  // An instance that is active on several nodes counts on only one. That is the target of a completed migration or of a
  // failed migrate_to, the last node if migrate_to succeeded (exit code 0) but the migration did not, or else the
  // first.
  auto home = row.migration ? row.migration->target : facts_.records[row.active.front()].node;
  for (const auto r : row.active)
    if (const auto sent = facts_.records[r].sent; sent && !row.migration)
      if (const auto to = find_node(facts_, facts_.events[*sent].text("migrate_target")); to && found[to->value])
        home = facts_.events[*sent].result == 0 ? facts_.records[row.active.back()].node : *to;
  found.assign(found.size(), false);
  found[home.value] = true;
  return found;
}

bool Choosing::fits(NodeIndex node, const Amounts& needed) const {
  return std::all_of(needed.begin(), needed.end(),
                     [&](const auto& n) { return n.second <= amount_of(free_[node.value], n.first); });
}

int Choosing::compare_free(NodeIndex a, NodeIndex b) const {
  const auto &x = free_[a.value], &y = free_[b.value];
  int points = 0;
  for (const auto& [name, amount] : x) points += amount > amount_of(y, name) ? 1 : amount < amount_of(y, name) ? -1 : 0;
  for (const auto& [name, amount] : y)
    if (std::none_of(x.begin(), x.end(), [&](const auto& other) { return other.first == name; }))
      points += amount > 0 ? -1 : amount < 0 ? 1 : 0;
  return points;
}

std::optional<Decision> Choosing::is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                            const std::vector<bool>& present, Equals equals) const {
  const auto says = [](bool better, Decision why) { return better ? std::optional(why) : std::nullopt; };
  // The criteria in order: higher total, current node if the total is positive, more free capacity (balanced), fewer
  // resources, current node, node name. With totals of 0, an active resource can therefore move to balance the load.
  // placement-strategy=minimal skips the load and the second check of the current node.
  if (score_a != score_b) return says(score_a > score_b, Decision::score);
  const bool here_a = present[a.value], here_b = present[b.value];
  if (score_a > Score(0) && here_a != here_b) return says(here_a, Decision::runs_there);
  if (equals.copies_stay && here_a && here_b) return says(a < b, Decision::name);
  if (facts_.options.strategy == Strategy::balanced || equals.by_room)
    if (const auto free = compare_free(a, b); free != 0) return says(free > 0, Decision::capacity);
  if (facts_.options.strategy != Strategy::minimal) {
    if (load_[a.value] != load_[b.value]) return says(load_[a.value] < load_[b.value], Decision::load);
    if (here_a != here_b) return says(here_a, Decision::runs_there);
  }
  return says(a < b, Decision::name);
}

std::optional<Choosing::Choice> Choosing::best(const Line& line, const std::vector<bool>& present,
                                               const Amounts& needed, Equals equals) const {
  struct Candidate {
    NodeIndex node;
    Score score;
  };
  // The runner-up is kept only to report which criterion decided.
  std::optional<Candidate> first, second;
  for (std::uint32_t n = 0; n < line.size(); ++n) {
    const Candidate next{NodeIndex(n), line[n].score()};
    if (next.score < Score(0) || !takes(next.node) || (by_capacity_ && !fits(next.node, needed))) continue;
    if (by_capacity_ && !present[n] && !fits_beside_reserved(next.node, needed)) continue;
    const auto beats = [&](const std::optional<Candidate>& other) {
      return !other || is_better(next.node, next.score, other->node, other->score, present, equals);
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
      is_better(first->node, first->score, second->node, second->score, present, equals).value_or(Decision::name)};
}

Amounts Choosing::needs_of(ResourceIndex resource, Counted& counted) const {
  if (!by_capacity_) return {};
  counted[resource.value] = true;
  const auto& row = facts_.resources[resource];
  Amounts all;
  if (is_disabled(resource)) return all;
  if (row.kind == ResourceKind::primitive) all = row.utilization;
  for (const auto child : row.children) add(all, needs_of(child, counted));
  const Descent descent(depth_);
  if (descent.is_too_deep()) return all;
  for (const auto c : followers_[resource.value]) {
    const auto& colocation = facts_.colocations[c];
    const auto follower = top_of(facts_, colocation.follower);
    const bool with = colocation.score.is_plus_infinity() && colocation.node_attribute.empty();
    if (with && stages_[follower] != Stage::placed && !counted[follower.value]) add(all, needs_of(follower, counted));
  }
  return all;
}

void Choosing::occupy(ResourceIndex primitive, NodeIndex node) {
  ++load_[node.value];
  add(free_[node.value], facts_.resources[primitive].utilization, -1);
}

void Choosing::reserve(ResourceIndex primitive, NodeIndex node, int times) {
  add(reserved_[node.value], facts_.resources[primitive].utilization, times);
}

bool Choosing::fits_beside_reserved(NodeIndex node, const Amounts& needed) const {
  return std::all_of(needed.begin(), needed.end(), [&](const auto& n) {
    return std::int64_t{n.second} + amount_of(reserved_[node.value], n.first) <= amount_of(free_[node.value], n.first);
  });
}

}  // namespace relevo::scheduler
