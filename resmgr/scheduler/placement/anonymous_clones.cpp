// Places the instances of an anonymous clone (globally-unique=false).
#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "resmgr/scheduler/placement/clones.hpp"
#include "resmgr/scheduler/placement/required_capacity.hpp"

namespace relevo::scheduler {
namespace {

/// Chooses the nodes of one anonymous clone, and gives each of them an instance number.
class AnonymousClonePlacer {
 public:
  AnonymousClonePlacer(const PlacementContext& ctx, ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                       CloneTotals totals)
      : ctx_(ctx),
        clone_(clone),
        primitives_(primitives),
        totals_(std::move(totals)),
        count_(ctx.cluster.resources[primitives.front()].instances.count),
        remaining_(ctx.cluster.resources[clone].clone.max),
        instance_at_(ctx.cluster.nodes.size()),
        present_(ctx.cluster.nodes.size()),
        decisions_(ctx.cluster.nodes.size()),
        node_of_(count_),
        isolated_(count_) {}

  void run() {
    record_active_instances();
    number_new_instances(choose_nodes());
    for (std::uint32_t number = 0; number < count_; ++number) assign_primitives(number);
  }

 private:
  void record_active_instances();
  [[nodiscard]] std::vector<NodeIndex> choose_nodes();
  void number_new_instances(const std::vector<NodeIndex>& new_nodes);
  void assign_primitives(std::uint32_t number);
  /// Prevents a second instance on the node.
  void ban_node(NodeIndex node) {
    totals_.with_dependents[node.value].add(Score(-Score::infinity));
    totals_.without_dependents[node.value].add(Score(-Score::infinity));
  }

  const PlacementContext& ctx_;
  ResourceIndex clone_;
  const std::vector<ResourceIndex>& primitives_;
  CloneTotals totals_;
  std::uint32_t count_;      ///< The number of instances, including those that are active beyond clone-max.
  std::uint32_t remaining_;  ///< The number of further instances that clone-max allows.
  std::vector<std::optional<std::uint32_t>> instance_at_;  ///< By node: the instance that is active there.
  std::vector<bool> present_;                              ///< By node: whether any instance is active there.
  std::vector<Decision> decisions_;                        ///< By node: the criterion that selected it.
  std::vector<std::optional<NodeIndex>> node_of_;          ///< By instance: the chosen node.
  /// By instance: whether it is held on a banned or unavailable node. No other group member may join it there.
  std::vector<bool> isolated_;
};

/// Records where the instances are active. Held instances keep their nodes and count against clone-max.
void AnonymousClonePlacer::record_active_instances() {
  for (const auto p : primitives_)
    for (const auto i : ctx_.cluster.resources[p].instances) {
      const auto& assignment = ctx_.assignments[i];
      const auto number = ctx_.cluster.instances[i].number;
      for (const auto r : ctx_.cluster.instances[i].active) {
        const auto node = ctx_.cluster.histories[r].node;
        present_[node.value] = true;
        if (!instance_at_[node.value]) instance_at_[node.value] = number;
      }
      if (!assignment.is_held() || !assignment.assigned || node_of_[number]) continue;
      node_of_[number] = assignment.assigned;
      isolated_[number] = totals_.without_dependents[assignment.assigned->value].score() < Score(0) ||
                          !ctx_.assignments.is_available(*assignment.assigned);
      ban_node(*assignment.assigned);
      if (remaining_ > 0) --remaining_;
    }
}

/// Chooses one node for each remaining instance. An instance that is active on a chosen node stays there.
/// Returns the other chosen nodes, sorted by name.
std::vector<NodeIndex> AnonymousClonePlacer::choose_nodes() {
  const auto with_dependents = capacity_with_dependents(ctx_, clone_),
             needed = capacity_without_dependents(ctx_, clone_);
  const bool by_capacity = ctx_.assignments.usage().limits_placement();
  const TieBreakOptions relaxed{.keep_instances = true, .by_free_capacity = by_capacity};
  std::vector<NodeIndex> new_nodes;
  // The requirements are relaxed step by step, because dependents must never reduce the number of instances. First
  // their capacity is ignored, and then their preferences.
  for (; remaining_ > 0; --remaining_) {
    auto choice = ctx_.chooser.best_node(totals_.with_dependents, present_, with_dependents, {.keep_instances = true});
    if (!choice) choice = ctx_.chooser.best_node(totals_.with_dependents, present_, needed, relaxed);
    if (!choice) choice = ctx_.chooser.best_node(totals_.without_dependents, present_, needed, relaxed);
    // If no node has capacity for a whole cloned group, its first members still run.
    if (!choice && by_capacity)
      choice = ctx_.chooser.best_node(totals_.without_dependents, present_,
                                      ctx_.cluster.resources[primitives_.front()].utilization, relaxed);
    if (!choice) break;
    const auto node = choice->node;
    decisions_[node.value] = choice->decided_by;
    ban_node(node);
    const auto number = instance_at_[node.value];
    if (number && !node_of_[*number])
      node_of_[*number] = node;
    else
      new_nodes.push_back(node);
  }
  std::sort(new_nodes.begin(), new_nodes.end());
  return new_nodes;
}

/// Gives each of the nodes the lowest instance number that is neither assigned nor active.
void AnonymousClonePlacer::number_new_instances(const std::vector<NodeIndex>& new_nodes) {
  std::uint32_t next = 0;
  for (const auto node : new_nodes) {
    const auto is_free = [&](std::uint32_t c) {
      return !node_of_[c] &&
             std::none_of(instance_at_.begin(), instance_at_.end(), [&](const auto& at) { return at == c; });
    };
    while (next < count_ && !is_free(next)) ++next;
    std::uint32_t number = next;
    if (number >= count_)  // All unassigned instances are active on nodes that were not chosen. One of them moves.
      for (number = 0; number < count_ && node_of_[number];) ++number;
    if (number < count_) node_of_[number] = node;
  }
}

/// Assigns the primitives of one instance. In a cloned group, a member that cannot run stops all later members.
void AnonymousClonePlacer::assign_primitives(std::uint32_t number) {
  std::optional<ResourceIndex> stopped;
  for (const auto p : primitives_) {
    const auto instance = ctx_.cluster.resources[p].instances[number];
    if (ctx_.assignments.decide_without_scores(instance)) {
      if (!ctx_.assignments[instance].assigned && !stopped) stopped = p;
      continue;
    }
    const auto of_member = node_of_[number] ? ctx_.base_scores.scores[p][node_of_[number]->value].score() : Score(0);
    if (!node_of_[number])
      ctx_.assignments.leave_unassigned(instance, Outcome::surplus);
    else if (stopped)
      ctx_.assignments.leave_unassigned(instance, Outcome::member_stopped, stopped);
    else if (const bool fit = ctx_.assignments.usage().fits(*node_of_[number], ctx_.cluster.resources[p].utilization);
             !fit || isolated_[number] || of_member.is_minus_infinity()) {
      ctx_.assignments.leave_unassigned(instance, fit ? Outcome::no_node : Outcome::no_capacity);
      stopped = p;
    } else {
      ctx_.assignments.assign(instance, {*node_of_[number], decisions_[node_of_[number]->value]}, clone_);
    }
  }
}

}  // namespace

void place_anonymous_instances(const PlacementContext& ctx, ResourceIndex clone,
                               const std::vector<ResourceIndex>& primitives, CloneTotals totals) {
  AnonymousClonePlacer(ctx, clone, primitives, std::move(totals)).run();
}

}  // namespace relevo::scheduler
