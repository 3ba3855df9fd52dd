// Declares the placement algorithm behind place_resources() and its working state. Internal to this directory.
#pragma once

#include <limits>
#include <vector>

#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"

namespace relevo::scheduler {

/// Utilization values by name: the free capacity of a node, or the requirements of a resource.
using Utilization = std::vector<std::pair<std::string_view, int>>;

/// Returns the promotion score that the agent has set with crm_attribute or crm_master (node attribute `master-NAME`).
/// Older releases append an instance number to the name. For an anonymous clone, any such number is accepted.
[[nodiscard]] std::optional<Score> agent_score(const ClusterState& cluster, InstanceIndex instance, NodeIndex node);

/// Places the top-level resources one at a time. A placement is never revised.
///
/// A primary is placed before its dependents. Its totals include their weighted preferences, and its node then
/// determines their scores.
///
/// The last-node rule applies throughout. The preferences of a dependent, and colocations with a finite score, can
/// change which node is chosen. They are ignored if they would leave the resource without any node.
class Placer {
 public:
  Placer(const ClusterState& cluster, const BaseScores& scores);
  /// Places all resources and returns the result. It can be called only once.
  PlacementResult place_all();

 private:
  /// By ResourceIndex: whether the resource is already included in a sum. This ends cycles and prevents double
  /// counting.
  using Visited = std::vector<bool>;
  /// Score contributions for the score log. A function that gets a null `log` records nothing.
  using Contributions = std::vector<Contribution>;
  enum class Stage : std::uint8_t { waiting, being_placed, placed };
  /// Options for breaking ties between equal totals.
  struct TieBreakOptions {
    bool keep_instances;    ///< Nodes that both have an active instance are compared by name, not by load or capacity.
    bool by_free_capacity;  ///< The node with the most free capacity wins, regardless of placement-strategy.
  };
  /// Counts one level of recursion along colocations for as long as it lives. The preferences of resources that are
  /// further away are ignored, so that no configuration can exhaust the stack. Their constraints still hold.
  class DepthGuard {
   public:
    explicit DepthGuard(int& depth) : depth_(++depth) {}
    ~DepthGuard() { --depth_; }
    DepthGuard(const DepthGuard&) = delete;
    DepthGuard& operator=(const DepthGuard&) = delete;
    [[nodiscard]] bool is_too_deep() const { return depth_ > max_depth; }

   private:
    static constexpr int max_depth = 100;
    int& depth_;
  };
  /// A chosen node and the criterion that selected it.
  struct Choice {
    NodeIndex node;
    Decision decided_by = Decision::only_node;
  };

  // placement.cpp: the order of placement, and decisions that need no scores
  /// Returns the top-level resources in placement order. place_with_primaries() moves primaries ahead.
  [[nodiscard]] std::vector<ResourceIndex> placement_order() const;
  /// Returns the scores that rank a resource in the order of placement: its base scores, with -INFINITY where a
  /// mandatory primary cannot run. The stickiness of clone instances is excluded. `cache` stores the results.
  const NodeScores& ranking_scores(ResourceIndex resource, std::vector<NodeScores>& cache) const;
  void place_with_primaries(ResourceIndex top);
  void collect_primaries(ResourceIndex resource, std::vector<ResourceIndex>& primaries) const;
  void place_by_kind(ResourceIndex top);
  /// Returns the reason why an active instance must be left as it is, if there is one.
  [[nodiscard]] std::optional<Outcome> hold_reason(InstanceIndex instance) const;
  [[nodiscard]] bool is_frozen(ResourceIndex resource) const;
  /// Returns true if the resource requires quorum, there is none, and no-quorum-policy is not `ignore`.
  [[nodiscard]] bool lacks_quorum(const ResourceOptions& options) const;
  /// Decides an instance that is held or cannot run regardless of scores. Returns false if the scores must decide.
  bool decide_without_scores(InstanceIndex instance);
  /// Assigns the instance to a node, and adds it to the node's load and utilization.
  void assign(InstanceIndex instance, Choice choice, ResourceIndex chosen_by);
  /// Leaves the instance without a node.
  void leave_unassigned(InstanceIndex instance, Outcome outcome,
                        std::optional<ResourceIndex> because_of = std::nullopt);
  [[nodiscard]] bool is_disabled(ResourceIndex resource) const;
  /// Returns the reason why the instance must not start in this plan although it has a node.
  [[nodiscard]] StartBlocker start_blocker(InstanceIndex instance) const;
  /// Returns true if a stopped resource may be active on a pending node, which cannot be probed yet.
  [[nodiscard]] bool may_run_on_pending_node(InstanceIndex instance) const;
  /// Returns whether the node is available for resources. A remote, guest or bundle node becomes available when its
  /// connection has been placed.
  [[nodiscard]] bool is_available(NodeIndex node) const;
  /// Returns the base score of an instance, including those of its parents.
  [[nodiscard]] ScoreSum instance_base_score(InstanceIndex instance, NodeIndex node) const;
  /// Decides which nodes are fenced. All resources must have been placed.
  void decide_fencing(PlacementResult& result) const;

  // total_scores.cpp: totals
  /// Returns the totals of a resource: its base scores plus those of its children and the effects of its colocations.
  [[nodiscard]] NodeScores total_scores(ResourceIndex resource, Visited& visited, Contributions* log) const;
  /// Returns the totals of each group member. Each includes the preferences of the later members.
  [[nodiscard]] std::vector<NodeScores> member_totals(ResourceIndex group, Visited& visited, Contributions* log) const;
  /// Adds the effects of the resource's placed primaries and the preferences of its unplaced dependents.
  void add_colocations(NodeScores& scores, ResourceIndex resource, Visited& visited, Contributions* log) const;
  /// Returns the base scores of the resource's parents plus the effects of their mandatory colocations.
  [[nodiscard]] NodeScores parent_scores(ResourceIndex part) const;
  /// Runs `function` with `extra` temporarily added to `scores`. The last-node rule must see the bans in both.
  template <class Step>
  static void with_added_scores(NodeScores& scores, const NodeScores& extra, const Step& function) {
    for (std::size_t n = 0; n < scores.size(); ++n) scores[n].add(extra[n]);
    function();
    for (std::size_t n = 0; n < scores.size(); ++n) scores[n].subtract(extra[n]);
  }
  /// Adds the effect of a placed primary to the scores of its dependent.
  void add_primary_scores(NodeScores& scores, const Colocation& colocation, ColocationIndex cause,
                          Contributions* log) const;
  /// Adds the weighted preferences of a dependent to the scores of its primary.
  void add_dependent_scores(NodeScores& scores, const Colocation& colocation, ColocationIndex cause, Visited& visited,
                            Contributions* log) const;
  /// Adds `other` weighted by `score`, unless the last-node rule prevents it. Returns whether it was added.
  /// `prototype` is the template for the recorded contributions.
  bool add_weighted(NodeScores& scores, const NodeScores& other, Score score, Contribution prototype,
                    Contributions* log) const;
  /// Returns true if an available node has a total of 0 or more and the `needed` capacity.
  [[nodiscard]] bool has_allowed_node(const NodeScores& scores, const Utilization& needed = {}) const;
  /// Returns, by node, whether the primary is placed there. With `node-attribute`, all nodes with its value count.
  [[nodiscard]] std::vector<bool> primary_nodes(const Colocation& colocation) const;
  /// Returns, by node, whether the resource is placed there in the role. With `complete`, a group counts only where all
  /// its members are placed. Otherwise its first member is enough.
  [[nodiscard]] std::vector<bool> nodes_of(ResourceIndex resource, Role role, bool complete) const;
  /// Returns true if any instance in the resource is active now.
  [[nodiscard]] bool is_running(ResourceIndex resource) const;

  // node_choice.cpp: choosing a node
  /// Returns the best available node that has a total of 0 or more and the `needed` capacity.
  /// `active_nodes` marks the nodes on which the resource counts as active.
  [[nodiscard]] std::optional<Choice> best_node(const NodeScores& scores, const std::vector<bool>& present,
                                                const Utilization& needed, TieBreakOptions tie_break = {}) const;
  /// Returns the criterion by which node `a` is better than node `b`, or nothing if `b` is better.
  [[nodiscard]] std::optional<Decision> is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                                  const std::vector<bool>& present, TieBreakOptions tie_break) const;
  /// Returns the totals without dependents and optional colocations. For a clone, these decide where an instance may
  /// run at all. The omitted preferences only rank those nodes.
  [[nodiscard]] NodeScores totals_without_dependents(ResourceIndex resource) const;
  [[nodiscard]] bool can_be_fenced(NodeIndex node) const;
  /// Returns true if resources on the node can be neither stopped nor recovered by fencing in this plan.
  [[nodiscard]] bool is_unrecoverable(NodeIndex node) const;
  [[nodiscard]] bool waits_to_reconnect(InstanceIndex instance) const;
  /// Returns a node for each instance of a unique clone or bundle that can be placed and is not held.
  /// A node can appear several times. Stickiness counts once for each instance that is active on it.
  [[nodiscard]] std::vector<Choice> choose_slots(ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                                                 const NodeScores& scores, const NodeScores& own);
  /// Compares free capacity. Each utilization attribute is one point for the node that has more of it. The result is
  /// positive if `a` has more points.
  [[nodiscard]] int compare_free(NodeIndex a, NodeIndex b) const;
  /// Returns true if the node has enough of each capacity left. A capacity that the node does not define is 0.
  [[nodiscard]] bool fits(NodeIndex node, const Utilization& needed) const;
  /// Returns the utilization of a resource plus that of the unplaced dependents that must share its node.
  [[nodiscard]] Utilization utilization_of(ResourceIndex resource, Visited& visited) const;
  /// Adds one instance of the primitive to the node's load, and subtracts its utilization from the free capacity.
  void occupy(ResourceIndex primitive, NodeIndex node);
  /// Adds the primitive's utilization to what is reserved on the node, or removes it if `times` is -1.
  void reserve(ResourceIndex primitive, NodeIndex node, int times);
  /// A resource that arrives on a node must leave the reserved capacity free. One that runs there already need not.
  [[nodiscard]] bool fits_beside_reserved(NodeIndex node, const Utilization& needed) const;
  /// Returns, by node, whether the instance counts as active there for breaking ties.
  [[nodiscard]] std::vector<bool> active_nodes(InstanceIndex instance) const;

  // resource_kinds.cpp: primitives, groups, clones and bundles
  void place_primitive(ResourceIndex primitive);
  void place_group(ResourceIndex group);
  void place_clone(ResourceIndex clone);
  /// In both functions, `scores` has the full totals, and `own` has those of totals_without_dependents().
  void place_anonymous(ResourceIndex clone, NodeScores scores, NodeScores own);
  void place_unique(ResourceIndex clone, const NodeScores& scores, const NodeScores& own);
  void place_bundle(ResourceIndex bundle);
  void add_agent_scores(ResourceIndex clone, NodeScores& scores);

  // promotion.cpp: promotion
  /// The parts of the promotion score that come from constraints, by node. A bundle replica uses its container's host.
  struct PromotionScores {
    NodeScores of_role;        ///< Location and colocation constraints for a role of the clone.
    NodeScores of_clone;       ///< Location constraints without a role.
    NodeScores of_dependents;  ///< The preferences of dependents.
  };
  /// An instance that can be promoted, with its promotion score. `has_failed` means that it needs a restart after a
  /// failure.
  struct Candidate {
    std::uint32_t instance;
    NodeIndex node;
    Score score;
    bool is_promoted, has_failed;
  };
  /// Selects the instances of a placed clone or bundle that get the promoted role.
  void promote(ResourceIndex clone);
  /// `content` is the first primitive in the clone or bundle.
  [[nodiscard]] PromotionScores promotion_scores(ResourceIndex clone, ResourceIndex content);
  /// Adds the effect of a colocation in which a role of the clone is the dependent.
  void add_role_colocation(NodeScores& scores, ColocationIndex colocation) const;
  /// Returns the instance with its promotion score, or nothing if it cannot be promoted.
  [[nodiscard]] std::optional<Candidate> candidate(InstanceIndex instance, const std::vector<ResourceIndex>& primitives,
                                                   const PromotionScores& scores);
  /// Returns true if a ticket that the clone depends on is not granted or is in standby.
  [[nodiscard]] bool lacks_ticket(ResourceIndex clone) const;
  [[nodiscard]] bool keeps_promoted(ResourceIndex clone) const;

  // instance_scores.cpp: the scores of single instances
  /// Returns the score of a placed instance on its assigned node: its base score plus a positive promotion score.
  [[nodiscard]] Score assigned_score(InstanceIndex instance) const;
  /// Records the scores of each instance of a placed clone in the score log. It changes no placement.
  void log_instance_scores(ResourceIndex clone, const std::vector<ResourceIndex>& primitives);
  /// Records -INFINITY for the instance in the score log on each node for which `is_banned` returns true.
  template <class Test>
  void log_bans(InstanceIndex instance, ScoreCause because, std::optional<ResourceIndex> other, const Test& is_banned) {
    for (const NodeIndex n : cluster_.nodes.indexes())
      if (is_banned(n))
        log_.push_back({cluster_.instances[instance].resource, n, ScoreKind::allocation, because,
                        Score(-Score::infinity), cluster_.instances[instance].number, other, 0});
  }
  /// Records that a group member or replica part is banned from all nodes except that of `primary`.
  void log_dependent_bans(InstanceIndex dependent, ResourceIndex primary, NodeIndex node) {
    log_bans(dependent, ScoreCause::primary, primary, [&](NodeIndex n) { return n != node; });
  }

  const ClusterState& cluster_;
  const BaseScores& base_scores_;
  /// By resource: the colocations in which it is the primary (`dependents_`) or the dependent (`primaries_`), in the
  /// order in which they apply.
  std::vector<std::vector<ColocationIndex>> dependents_, primaries_;
  Table<InstanceIndex, Assignment> assignments_;
  Table<ResourceIndex, Stage> stages_;
  std::vector<int> load_;          ///< By node: the number of instances placed so far.
  std::vector<Utilization> free_;  ///< By node: the remaining capacity.
  /// By node: the utilization of blocked and unmanaged resources that is not yet taken from `free_`.
  std::vector<Utilization> reserved_;
  Contributions log_;
  bool by_capacity_;                                        ///< placement-strategy is not `default`.
  mutable int depth_ = 0;                                   ///< See DepthGuard.
  int current_priority_ = std::numeric_limits<int>::min();  ///< The priority of the resource that is being placed.
  /// True while total_scores() evaluates a dependent that was reached through a colocation with a finite score.
  mutable bool in_optional_colocation_ = false;
};

}  // namespace relevo::scheduler
