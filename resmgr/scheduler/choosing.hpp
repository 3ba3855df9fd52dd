// Declares the placement algorithm behind find_places() and its working state. Internal to places*.cpp.
// In a colocation, "follower" means the dependent resource and "leader" means the primary. A "copy" is an instance.
#pragma once

#include <limits>
#include <vector>

#include "resmgr/scheduler/places.hpp"
#include "resmgr/scheduler/wishes.hpp"

namespace relevo::scheduler {

/// Utilization values by name: the free capacity of a node, or the requirements of a resource.
using Amounts = std::vector<std::pair<std::string_view, int>>;

/// Returns the promotion score that the agent has set with crm_attribute or crm_master (node attribute `master-NAME`).
/// Older releases append an instance number to the name. For an anonymous clone, any such number is accepted.
[[nodiscard]] std::optional<Score> agent_score(const Facts& facts, InstanceIndex instance, NodeIndex node);

/// Places the top-level resources one at a time. A placement is never revised.
///
/// A primary is placed before its dependents. Its totals include their weighted preferences, and its node then
/// determines their scores.
///
/// The last-node rule applies throughout. The preferences of a dependent, and colocations with a finite score, can
/// change which node is chosen. They are ignored if they would leave the resource without any node.
class Choosing {
 public:
  Choosing(const Facts& facts, const Wishes& wishes);
  /// Places all resources and returns the result. It can be called only once.
  Places choose_all();

 private:
  /// By ResourceIndex: whether the resource is already included in a sum. This ends cycles and prevents double
  /// counting.
  using Counted = std::vector<bool>;
  /// Score contributions for the ledger. A function that gets a null Journal records nothing.
  using Journal = std::vector<Contribution>;
  enum class Stage : std::uint8_t { waiting, being_placed, placed };
  /// Options for breaking ties between equal totals.
  struct Equals {
    bool copies_stay;  ///< Nodes that both have an active instance are compared by name, not by load or capacity.
    bool by_room;      ///< The node with the most free capacity wins, regardless of placement-strategy.
  };
  /// Counts one level of recursion along colocations for as long as it lives. The preferences of resources that are
  /// further away are ignored, so that no configuration can exhaust the stack. Their constraints still hold.
  class Descent {
   public:
    explicit Descent(int& depth) : depth_(++depth) {}
    ~Descent() { --depth_; }
    Descent(const Descent&) = delete;
    Descent& operator=(const Descent&) = delete;
    [[nodiscard]] bool is_too_deep() const { return depth_ > deepest; }

   private:
    static constexpr int deepest = 100;
    int& depth_;
  };
  /// A chosen node and the criterion that selected it.
  struct Choice {
    NodeIndex node;
    Decision decided_by = Decision::only_node;
  };

  // places.cpp: the order of placement, and decisions that need no scores
  /// Returns the top-level resources in the order in which they are placed. place() moves primaries ahead.
  [[nodiscard]] std::vector<ResourceIndex> in_order_of_service() const;
  /// Returns the scores that rank a resource in the order of placement: its base scores, with -INFINITY where a
  /// mandatory primary cannot run. The stickiness of clone instances is excluded. `claims` caches the results.
  const Line& claim(ResourceIndex resource, std::vector<Line>& claims) const;
  void place(ResourceIndex top);
  void collect_leaders(ResourceIndex resource, std::vector<ResourceIndex>& leaders) const;
  void place_by_kind(ResourceIndex top);
  /// Returns the reason why an active instance must be left as it is, if there is one.
  [[nodiscard]] std::optional<Outcome> held(InstanceIndex instance) const;
  [[nodiscard]] bool is_frozen(ResourceIndex resource) const;
  /// Returns true if the resource requires quorum, there is none, and no-quorum-policy is not `ignore`.
  [[nodiscard]] bool lacks_quorum(const ResourceOptions& options) const;
  /// Decides an instance that is held or cannot run regardless of scores. Returns false if the scores must decide.
  bool settle(InstanceIndex instance);
  /// Assigns the instance to a node, and adds it to the node's load and utilization.
  void put(InstanceIndex instance, Choice choice, ResourceIndex chosen_by);
  /// Leaves the instance without a node.
  void refuse(InstanceIndex instance, Outcome outcome, std::optional<ResourceIndex> because_of = std::nullopt);
  [[nodiscard]] bool is_disabled(ResourceIndex resource) const;
  /// Returns the reason why the instance must not start in this plan although it has a node.
  [[nodiscard]] Hold hold_of(InstanceIndex instance) const;
  /// Returns true if a stopped resource may be active on a pending node, which cannot be probed yet.
  [[nodiscard]] bool may_run_unseen(InstanceIndex instance) const;
  /// Returns whether the node is available for resources. A remote, guest or bundle node becomes available when its
  /// connection has been placed.
  [[nodiscard]] bool takes(NodeIndex node) const;
  /// Returns the base score of an instance, including those of its parents.
  [[nodiscard]] Sum own_sum(InstanceIndex instance, NodeIndex node) const;
  /// Decides which nodes are fenced. All resources must have been placed.
  void judge_fates(Places& result) const;

  // places_wishes.cpp: totals
  /// Returns the totals of a resource: its base scores plus those of its children and the effects of its colocations.
  [[nodiscard]] Line total(ResourceIndex resource, Counted& counted, Journal* journal) const;
  /// Returns the totals of each group member. Each includes the preferences of the later members.
  [[nodiscard]] std::vector<Line> chain(ResourceIndex group, Counted& counted, Journal* journal) const;
  /// Adds the effects of the resource's placed primaries and the preferences of its unplaced dependents.
  void add_relations(Line& line, ResourceIndex resource, Counted& counted, Journal* journal) const;
  /// Returns the base scores of the resource's parents plus the effects of their mandatory colocations.
  [[nodiscard]] Line around(ResourceIndex part) const;
  /// Runs `step` with `more` temporarily added to `line`. The last-node rule must see the bans in both.
  template <class Step>
  static void among(Line& line, const Line& more, const Step& step) {
    for (std::size_t n = 0; n < line.size(); ++n) line[n].add(more[n]);
    step();
    for (std::size_t n = 0; n < line.size(); ++n) line[n].take(more[n]);
  }
  /// Adds the effect of a placed primary to the scores of its dependent.
  void add_leader(Line& line, const Colocation& colocation, ColocationIndex cause, Journal* journal) const;
  /// Adds the weighted preferences of a dependent to the scores of its primary.
  void add_follower(Line& line, const Colocation& colocation, ColocationIndex cause, Counted& counted,
                    Journal* journal) const;
  /// Adds `other` weighted by `score`, unless the last-node rule prevents it. Returns whether it was added.
  /// `as` is the template for the recorded contributions.
  bool add_share(Line& line, const Line& other, Score score, Contribution as, Journal* journal) const;
  /// Returns true if an available node has a total of 0 or more and the `needed` capacity.
  [[nodiscard]] bool has_place(const Line& line, const Amounts& needed = {}) const;
  /// Returns, by node, whether the primary is placed there. With `node-attribute`, all nodes with its value count.
  [[nodiscard]] std::vector<bool> whereabouts(const Colocation& colocation) const;
  /// Returns, by node, whether the resource is placed there in the role. With `complete`, a group counts only where all
  /// its members are placed. Otherwise its first member is enough.
  [[nodiscard]] std::vector<bool> nodes_of(ResourceIndex resource, Role role, bool complete) const;
  /// Returns true if any instance in the resource is active now.
  [[nodiscard]] bool is_running(ResourceIndex resource) const;

  // places_choice.cpp: choosing a node
  /// Returns the best available node that has a total of 0 or more and the `needed` capacity.
  /// `present` marks the nodes on which the resource counts as active.
  [[nodiscard]] std::optional<Choice> best(const Line& line, const std::vector<bool>& present, const Amounts& needed,
                                           Equals equals = {}) const;
  /// Returns the criterion by which node `a` is better than node `b`, or nothing if `b` is better.
  [[nodiscard]] std::optional<Decision> is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                                  const std::vector<bool>& present, Equals equals) const;
  /// Returns the totals without dependents and optional colocations. For a clone, these decide where an instance may
  /// run at all. The omitted preferences only rank those nodes.
  [[nodiscard]] Line without_followers(ResourceIndex resource) const;
  [[nodiscard]] bool can_be_fenced(NodeIndex node) const;
  /// Returns true if resources on the node can be neither stopped nor recovered by fencing in this plan.
  [[nodiscard]] bool is_out_of_reach(NodeIndex node) const;
  [[nodiscard]] bool waits_to_reconnect(InstanceIndex instance) const;
  /// Returns a node for each instance of a unique clone or bundle that can be placed and is not held.
  /// A node can appear several times. Stickiness counts once for each instance that is active on it.
  [[nodiscard]] std::vector<Choice> choose_slots(ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                                                 const Line& line, const Line& own);
  /// Compares free capacity. Each utilization attribute is one point for the node that has more of it. The result is
  /// positive if `a` has more points.
  [[nodiscard]] int compare_free(NodeIndex a, NodeIndex b) const;
  /// Returns true if the node has enough of each capacity left. A capacity that the node does not define is 0.
  [[nodiscard]] bool fits(NodeIndex node, const Amounts& needed) const;
  /// Returns the utilization of a resource plus that of the unplaced dependents that must share its node.
  [[nodiscard]] Amounts needs_of(ResourceIndex resource, Counted& counted) const;
  /// Adds one instance of the primitive to the node's load, and subtracts its utilization from the free capacity.
  void occupy(ResourceIndex primitive, NodeIndex node);
  /// Adds the primitive's utilization to what is reserved on the node, or removes it if `times` is -1.
  void reserve(ResourceIndex primitive, NodeIndex node, int times);
  /// A resource that arrives on a node must leave the reserved capacity free. One that runs there already need not.
  [[nodiscard]] bool fits_beside_reserved(NodeIndex node, const Amounts& needed) const;
  /// Returns, by node, whether the instance counts as active there for breaking ties.
  [[nodiscard]] std::vector<bool> present(InstanceIndex instance) const;

  // places_kinds.cpp: primitives, groups, clones and bundles
  void place_primitive(ResourceIndex primitive);
  void place_group(ResourceIndex group);
  void place_clone(ResourceIndex clone);
  /// In both functions, `line` has the full totals, and `own` has those of without_followers().
  void place_alike(ResourceIndex clone, Line line, Line own);
  void place_unique(ResourceIndex clone, const Line& line, const Line& own);
  void place_bundle(ResourceIndex bundle);
  void add_agent_scores(ResourceIndex clone, Line& line);

  // places_promotion.cpp: promotion
  /// The parts of the promotion score that come from constraints, by node. A bundle replica uses its container's host.
  struct RoleWishes {
    Line of_role;       ///< Location and colocation constraints for a role of the clone.
    Line of_clone;      ///< Location constraints without a role.
    Line of_followers;  ///< The preferences of dependents.
  };
  /// An instance that can be promoted, with its promotion score. `fails` means that it needs a restart after a failure.
  struct Candidate {
    std::uint32_t copy;
    NodeIndex node;
    Score score;
    bool is_promoted, fails;
  };
  /// Selects the instances of a placed clone or bundle that get the promoted role.
  void promote(ResourceIndex clone);
  /// `content` is the first primitive in the clone or bundle.
  [[nodiscard]] RoleWishes wishes_for_role(ResourceIndex clone, ResourceIndex content);
  /// Adds the effect of a colocation in which a role of the clone is the dependent.
  void add_role_leader(Line& line, ColocationIndex colocation) const;
  /// Returns the instance with its promotion score, or nothing if it cannot be promoted.
  [[nodiscard]] std::optional<Candidate> candidate(InstanceIndex copy, const std::vector<ResourceIndex>& primitives,
                                                   const RoleWishes& wishes);
  /// Returns true if a ticket that the clone depends on is not granted or is in standby.
  [[nodiscard]] bool lacks_ticket(ResourceIndex clone) const;
  [[nodiscard]] bool keeps_promoted(ResourceIndex clone) const;

  // places_copies.cpp: the scores of single instances
  /// Returns the score of a placed instance on its assigned node: its base score plus a positive promotion score.
  [[nodiscard]] Score standing(InstanceIndex copy) const;
  /// Records the scores of each instance of a placed clone in the ledger. It changes no placement.
  void tell_scores_of_copies(ResourceIndex clone, const std::vector<ResourceIndex>& primitives);
  /// Records -INFINITY for the instance in the ledger on each node for which `holds` returns true.
  template <class Test>
  void tell_bans(InstanceIndex instance, ScoreCause because, std::optional<ResourceIndex> other, const Test& holds) {
    for (const NodeIndex n : facts_.nodes.indexes())
      if (holds(n))
        journal_.push_back({facts_.instances[instance].resource, n, Question::place, because, Score(-Score::infinity),
                            facts_.instances[instance].copy, other, 0});
  }
  /// Records that a group member or replica part is banned from all nodes except that of `leader`.
  void tell_follower(InstanceIndex follower, ResourceIndex leader, NodeIndex node) {
    tell_bans(follower, ScoreCause::leader, leader, [&](NodeIndex n) { return n != node; });
  }

  const Facts& facts_;
  const Wishes& wishes_;
  /// By resource: the colocations in which it is the primary (`followers_`) or the dependent (`leaders_`), in the order
  /// in which they apply.
  std::vector<std::vector<ColocationIndex>> followers_, leaders_;
  Table<InstanceIndex, Place> places_;
  Table<ResourceIndex, Stage> stages_;
  std::vector<int> load_;      ///< By node: the number of instances placed so far.
  std::vector<Amounts> free_;  ///< By node: the remaining capacity.
  /// By node: the utilization of blocked and unmanaged resources that is not yet taken from `free_`.
  std::vector<Amounts> reserved_;
  Journal journal_;
  bool by_capacity_;                                       ///< placement-strategy is not `default`.
  mutable int depth_ = 0;                                  ///< See Descent.
  int served_priority_ = std::numeric_limits<int>::min();  ///< The priority of the resource that is being placed.
  /// True while total() evaluates a dependent that was reached through a colocation with a finite score.
  mutable bool is_only_liked_ = false;
};

}  // namespace relevo::scheduler
