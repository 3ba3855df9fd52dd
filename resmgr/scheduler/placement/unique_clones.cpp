// Places the instances of a globally unique clone, and the containers of a bundle.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

#include "resmgr/scheduler/placement/clones.hpp"
#include "resmgr/scheduler/placement/required_capacity.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the slots: a node for each instance that can be placed and is not held. A node can appear several times.
/// Stickiness counts once for each instance that is active on it.
std::vector<NodeChoice> choose_slots(const PlacementContext& ctx, ResourceIndex clone,
                                     const std::vector<ResourceIndex>& primitives, const CloneTotals& totals) {
  const auto& cluster = ctx.cluster;
  const auto& row = cluster.resources[clone];
  // The slots occupy a copy of the usage, so that each choice sees the earlier ones.
  NodeUsage usage = ctx.assignments.usage();
  const NodeChooser chooser(cluster, ctx.assignments, usage);
  std::vector<std::uint32_t> running(cluster.nodes.size()), taken(cluster.nodes.size());
  ScoreSum stickiness;
  for (const auto p : primitives) {
    const auto& options = cluster.resources[p].options;
    stickiness.add(options.has_stickiness ? options.stickiness : Score(1));
  }
  std::uint32_t remaining = row.clone.max;
  for (const auto i : cluster.resources[primitives.front()].instances) {
    const auto& assignment = ctx.assignments[i];
    if (assignment.is_held() && remaining > 0) {
      ++taken[assignment.assigned->value];
      --remaining;
    } else {
      for (const auto r : cluster.instances[i].active) ++running[cluster.histories[r].node.value];
    }
  }
  const auto needed = capacity_without_dependents(ctx, clone);
  // Between equal scores, a node keeps the instances of a unique clone only up to an even share. With
  // resource-stickiness=0 the others spread out again when a node returns.
  std::uint32_t usable = 0;
  for (const auto n : cluster.nodes.indexes())
    usable += ctx.assignments.is_available(n) && totals.without_dependents[n.value].score() >= Score(0) ? 1U : 0U;
  const std::uint32_t even_share =
      row.kind == ResourceKind::clone && usable > 0 ? (row.clone.max + usable - 1) / usable : row.clone.max;
  std::vector<NodeChoice> slots;
  for (; remaining > 0; --remaining) {
    std::vector<bool> here(cluster.nodes.size());
    const auto adjusted = [&](NodeScores sum) {
      for (std::size_t n = 0; n < sum.size(); ++n) {
        here[n] = running[n] > 0 && (taken[n] < even_share || stickiness.score() > Score(0));
        if (running[n] > 0) sum[n].add(stickiness.score());
        if (taken[n] >= row.clone.node_max) sum[n].add(Score(-Score::infinity));
      }
      return sum;
    };
    auto choice = chooser.best_node(adjusted(totals.with_dependents), here, needed);
    if (!choice) choice = chooser.best_node(adjusted(totals.without_dependents), here, needed);
    if (!choice) break;
    const auto n = choice->node.value;
    ++taken[n];
    if (running[n] > 0) --running[n];
    for (const auto p : primitives) usage.occupy(choice->node, cluster.resources[p].utilization);
    slots.push_back(*choice);
  }
  return slots;
}

/// Distributes the slots of one unique clone or bundle among its instances.
class UniqueClonePlacer {
 public:
  UniqueClonePlacer(const PlacementContext& ctx, ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                    std::vector<NodeChoice> slots)
      : ctx_(ctx),
        clone_(clone),
        primitives_(primitives),
        instances_(ctx.cluster.resources[primitives.front()].instances),
        slots_(std::move(slots)),
        chosen_(instances_.count),
        order_(instances_.count) {
    std::iota(order_.begin(), order_.end(), 0U);
    std::stable_partition(order_.begin(), order_.end(), [&](std::uint32_t number) {
      return !ctx.cluster.instances[instances_[number]].active.empty();
    });
  }

  void run() {
    keep_active_instances();
    fill_remaining_slots();
    for (std::uint32_t number = 0; number < instances_.count; ++number) assign_primitives(number);
  }

 private:
  void keep_active_instances();
  void fill_remaining_slots();
  void assign_primitives(std::uint32_t number);
  [[nodiscard]] Score own_score(std::uint32_t number, NodeIndex node) const;
  /// Returns true if the instance needs a slot and has none yet.
  [[nodiscard]] bool is_unassigned(std::uint32_t number) const {
    const auto instance = instances_[number];
    return !chosen_[number] && !ctx_.assignments[instance].is_held() && !ctx_.cluster.instances[instance].surplus;
  }
  /// Gives a free slot to the instance.
  void take(std::uint32_t number, std::size_t slot) {
    chosen_[number] = slots_[slot];
    slots_.erase(slots_.begin() + static_cast<std::ptrdiff_t>(slot));
  }

  const PlacementContext& ctx_;
  ResourceIndex clone_;
  const std::vector<ResourceIndex>& primitives_;
  Range<InstanceIndex> instances_;                 ///< The instances of the first primitive.
  std::vector<NodeChoice> slots_;                  ///< The slots that are still free.
  std::vector<std::optional<NodeChoice>> chosen_;  ///< By instance: its slot.
  std::vector<std::uint32_t> order_;               ///< The instance numbers. Active instances come before stopped ones.
};

/// Returns the score of one instance on a node: its own stickiness and bans, plus a positive promotion score.
Score UniqueClonePlacer::own_score(std::uint32_t number, NodeIndex node) const {
  ScoreSum sum;
  for (const auto p : primitives_) {
    const auto instance = ctx_.cluster.resources[p].instances[number];
    for (const auto& [n, score] : ctx_.base_scores.of_instances[instance])
      if (n == node) sum.add(score);
    if (ctx_.cluster.resources[clone_].clone.promotable) sum.add(positive_agent_score(ctx_.cluster, instance, node));
  }
  return sum.score();
}

/// Gives each active instance a slot on its current node, unless it is banned there.
void UniqueClonePlacer::keep_active_instances() {
  for (const auto number : order_) {
    const auto runs_on = tie_break_nodes(ctx_.cluster, instances_[number]);
    for (std::size_t s = 0; s < slots_.size() && is_unassigned(number); ++s)
      if (runs_on[slots_[s].node.value] && own_score(number, slots_[s].node) >= Score(0)) take(number, s);
  }
}

/// Gives the remaining slots to the instances with the highest scores for them.
void UniqueClonePlacer::fill_remaining_slots() {
  struct Pairing {
    std::uint32_t number;
    NodeIndex node;
    Score score;
  };
  std::vector<NodeIndex> open_nodes;
  for (const NodeChoice& slot : slots_)
    if (std::find(open_nodes.begin(), open_nodes.end(), slot.node) == open_nodes.end()) open_nodes.push_back(slot.node);
  std::vector<Pairing> pairings;
  for (const auto number : order_)
    for (const auto node : open_nodes)
      if (is_unassigned(number)) pairings.push_back({number, node, own_score(number, node)});
  std::stable_sort(pairings.begin(), pairings.end(),
                   [](const Pairing& a, const Pairing& b) { return a.score > b.score; });
  for (auto first = pairings.begin(); first != pairings.end();) {
    // Between nodes that an instance scores equally, it takes the earliest slot.
    const auto end = std::find_if(
        first, pairings.end(), [&](const Pairing& p) { return p.number != first->number || p.score != first->score; });
    for (std::size_t s = 0; s < slots_.size() && is_unassigned(first->number); ++s)
      if (std::any_of(first, end, [&](const Pairing& p) { return p.node == slots_[s].node; })) take(first->number, s);
    first = end;
  }
}

/// Assigns the primitives of one instance. In a cloned group, a member that cannot run stops all later members.
void UniqueClonePlacer::assign_primitives(std::uint32_t number) {
  std::optional<ResourceIndex> stopped;
  for (const auto p : primitives_) {
    const auto instance = ctx_.cluster.resources[p].instances[number];
    if (ctx_.assignments.decide_without_scores(instance)) {
      if (!ctx_.assignments[instance].assigned && !stopped) stopped = p;
      continue;
    }
    const auto& bans = ctx_.base_scores.of_instances[instance];
    const bool banned = chosen_[number] && std::any_of(bans.begin(), bans.end(), [&](const NodeScore& s) {
                          return s.node == chosen_[number]->node && s.score.is_minus_infinity();
                        });
    if (!chosen_[number])
      ctx_.assignments.leave_unassigned(instance, Outcome::surplus);
    else if (stopped)
      ctx_.assignments.leave_unassigned(instance, Outcome::member_stopped, stopped);
    else if (banned)
      ctx_.assignments.leave_unassigned(instance, Outcome::no_node);
    else
      ctx_.assignments.assign(instance, *chosen_[number], clone_);
    if (banned && !stopped) stopped = p;
  }
}

}  // namespace

void place_unique_instances(const PlacementContext& ctx, ResourceIndex clone,
                            const std::vector<ResourceIndex>& primitives, const CloneTotals& totals) {
  UniqueClonePlacer(ctx, clone, primitives, choose_slots(ctx, clone, primitives, totals)).run();
}

}  // namespace relevo::scheduler
