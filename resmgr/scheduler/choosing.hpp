// The working table of find_places(): what has got a place so far, and how the next one is chosen. Internal to
// places*.cpp.
#pragma once

#include <limits>
#include <vector>

#include "resmgr/scheduler/places.hpp"
#include "resmgr/scheduler/wishes.hpp"

namespace relevo::scheduler {

/// How much of each capacity is left on a node, or asked for; sorted by name.
using Amounts = std::vector<std::pair<std::string_view, int>>;

/// What the agent of a copy has set with crm_attribute or crm_master. Old ones add a number to the name, which means
/// nothing for a copy of an anonymous clone.
[[nodiscard]] std::optional<Score> agent_score(const Facts& facts, InstanceIndex instance, NodeIndex node);

class Choosing {
 public:
  Choosing(const Facts& facts, const Wishes& wishes);
  /// Gives a place to everything, in the order in which they are served.
  Places choose_all();

 private:
  /// Resources whose wishes are already in a sum, so that each counts once.
  using Counted = std::vector<bool>;
  using Journal = std::vector<Contribution>;
  enum class Stage : std::uint8_t { waiting, being_placed, placed };
  /// What else counts between equal totals.
  struct Equals {
    bool copies_stay;  ///< copies that run are not sent away for the sake of load
    bool by_room;      ///< most free capacity first, whatever the strategy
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
  struct Choice {
    NodeIndex node;
    Decision decided_by = Decision::only_node;
  };

  // places.cpp: who is served, and what needs no score
  [[nodiscard]] std::vector<ResourceIndex> in_order_of_service() const;
  /// What a resource can say for itself among others: its own scores where its leaders may be too. That copies of a
  /// clone run already is no claim. `claims` keeps what was asked before.
  const Line& claim(ResourceIndex resource, std::vector<Line>& claims) const;
  void place(ResourceIndex top);
  void collect_leaders(ResourceIndex resource, std::vector<ResourceIndex>& leaders) const;
  void place_by_kind(ResourceIndex top);
  /// Why nothing may be done with it where it runs, if so.
  [[nodiscard]] std::optional<Outcome> held(InstanceIndex instance) const;
  [[nodiscard]] bool is_frozen(ResourceIndex resource) const;
  [[nodiscard]] bool lacks_quorum(const ResourceOptions& options) const;
  /// Held, disabled and the like: true when scores have no say.
  bool settle(InstanceIndex instance);
  void put(InstanceIndex instance, Choice choice, ResourceIndex chosen_by);
  void refuse(InstanceIndex instance, Outcome outcome, std::optional<ResourceIndex> because_of = std::nullopt);
  [[nodiscard]] bool is_disabled(ResourceIndex resource) const;
  [[nodiscard]] Hold hold_of(InstanceIndex instance) const;
  /// It may run on a node that cannot be asked yet.
  [[nodiscard]] bool may_run_unseen(InstanceIndex instance) const;
  [[nodiscard]] bool takes(NodeIndex node) const;
  /// What it wishes for by itself.
  [[nodiscard]] Sum own_sum(InstanceIndex instance, NodeIndex node) const;
  void judge_fates(Places& result) const;

  // places_wishes.cpp: sums
  /// Everything that speaks for and against a place of this resource, its parts and followers included.
  [[nodiscard]] Line total(ResourceIndex resource, Counted& counted, Journal* journal) const;
  /// The same for each member of a group, those behind it included.
  [[nodiscard]] std::vector<Line> chain(ResourceIndex group, Counted& counted, Journal* journal) const;
  void add_relations(Line& line, ResourceIndex resource, Counted& counted, Journal* journal) const;
  /// What holds for the group or clone around it, and where that must be or must not.
  [[nodiscard]] Line around(ResourceIndex part) const;
  /// Does a step to a sum while `more` is in it: whether a wish leaves any place is a question about both.
  template <class Step>
  static void among(Line& line, const Line& more, const Step& step) {
    for (std::size_t n = 0; n < line.size(); ++n) line[n].add(more[n]);
    step();
    for (std::size_t n = 0; n < line.size(); ++n) line[n].take(more[n]);
  }
  void add_leader(Line& line, const Colocation& colocation, ColocationIndex cause, Journal* journal) const;
  void add_follower(Line& line, const Colocation& colocation, ColocationIndex cause, Counted& counted,
                    Journal* journal) const;
  /// Adds `other` times `score`, unless that would leave no node. Whether it was added.
  bool add_share(Line& line, const Line& other, Score score, Contribution as, Journal* journal) const;
  [[nodiscard]] bool has_place(const Line& line, const Amounts& needed = {}) const;
  /// Where the leader is, as far as the constraint cares: nodes with the same node-attribute count as one.
  [[nodiscard]] std::vector<bool> whereabouts(const Colocation& colocation) const;
  [[nodiscard]] std::vector<bool> nodes_of(ResourceIndex resource, Role role, bool complete) const;
  [[nodiscard]] bool is_running(ResourceIndex resource) const;

  // places_choice.cpp: the best node
  [[nodiscard]] std::optional<Choice> best(const Line& line, const std::vector<bool>& present, const Amounts& needed,
                                           Equals equals = {}) const;
  /// What speaks for a against b; nothing: b is better.
  [[nodiscard]] std::optional<Decision> is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                                  const std::vector<bool>& present, Equals equals) const;
  /// Of a clone: its own scores alone, which say where a copy may be at all. What others wish only ranks those nodes.
  [[nodiscard]] Line without_followers(ResourceIndex resource) const;
  [[nodiscard]] bool can_be_fenced(NodeIndex node) const;
  /// What runs there cannot be touched in this plan: neither stopped nor made sure of by fencing.
  [[nodiscard]] bool is_out_of_reach(NodeIndex node) const;
  [[nodiscard]] bool waits_to_reconnect(InstanceIndex instance) const;
  /// How many copies each node gets: those that run there count as sticky.
  [[nodiscard]] std::vector<Choice> choose_slots(ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                                                 const Line& line, const Line& own);
  [[nodiscard]] int compare_free(NodeIndex a, NodeIndex b) const;
  [[nodiscard]] bool fits(NodeIndex node, const Amounts& needed) const;
  [[nodiscard]] Amounts needs_of(ResourceIndex resource, Counted& counted) const;
  void occupy(ResourceIndex primitive, NodeIndex node);
  /// Adds the primitive's utilization to what is reserved on the node, or removes it if `times` is -1.
  void reserve(ResourceIndex primitive, NodeIndex node, int times);
  /// A resource that arrives on a node must leave the reserved capacity free. One that runs there already need not.
  [[nodiscard]] bool fits_beside_reserved(NodeIndex node, const Amounts& needed) const;
  [[nodiscard]] std::vector<bool> present(InstanceIndex instance) const;

  // places_kinds.cpp: primitives, groups, clones, bundles
  void place_primitive(ResourceIndex primitive);
  void place_group(ResourceIndex group);
  void place_clone(ResourceIndex clone);
  /// `own`: see without_followers().
  void place_alike(ResourceIndex clone, Line line, Line own);
  void place_unique(ResourceIndex clone, const Line& line, const Line& own);
  void place_bundle(ResourceIndex bundle);
  void add_agent_scores(ResourceIndex clone, Line& line);

  // places_promotion.cpp: who is promoted
  /// What speaks for the promoted role on each node; a replica counts where its container is.
  struct RoleWishes {
    Line of_role;   ///< constraints that name the role
    Line of_clone;  ///< constraints that name the clone
    Line of_followers;
  };
  struct Candidate {
    std::uint32_t copy;
    NodeIndex node;
    Score score;
    bool is_promoted, fails;
  };
  void promote(ResourceIndex clone);
  /// `content`: the first primitive that is copied.
  [[nodiscard]] RoleWishes wishes_for_role(ResourceIndex clone, ResourceIndex content);
  void add_role_leader(Line& line, ColocationIndex colocation) const;
  /// A copy, if it may be promoted.
  [[nodiscard]] std::optional<Candidate> candidate(InstanceIndex copy, const std::vector<ResourceIndex>& primitives,
                                                   const RoleWishes& wishes);
  [[nodiscard]] bool lacks_ticket(ResourceIndex clone) const;
  [[nodiscard]] bool keeps_promoted(ResourceIndex clone) const;

  // places_copies.cpp: why copies have the scores that they have
  /// What speaks for a copy where it shall be.
  [[nodiscard]] Score standing(InstanceIndex copy) const;
  void tell_scores_of_copies(ResourceIndex clone, const std::vector<ResourceIndex>& primitives);
  /// Writes down that an instance cannot be on all nodes for which `holds` says so.
  template <class Test>
  void tell_bans(InstanceIndex instance, ScoreCause because, std::optional<ResourceIndex> other, const Test& holds) {
    for (const NodeIndex n : facts_.nodes.indexes())
      if (holds(n))
        journal_.push_back({facts_.instances[instance].resource, n, Question::place, because, Score(-Score::infinity),
                            facts_.instances[instance].copy, other, 0});
  }
  /// A part of a group or replica is where the one before it is.
  void tell_follower(InstanceIndex follower, ResourceIndex leader, NodeIndex node) {
    tell_bans(follower, ScoreCause::leader, leader, [&](NodeIndex n) { return n != node; });
  }

  const Facts& facts_;
  const Wishes& wishes_;
  std::vector<std::vector<ColocationIndex>> followers_, leaders_;  ///< by resource, in the order in which they count
  Table<InstanceIndex, Place> places_;
  Table<ResourceIndex, Stage> stages_;
  std::vector<int> load_;      ///< placed primitives by node
  std::vector<Amounts> free_;  ///< capacity left by node
  /// By node: the utilization of blocked and unmanaged resources that is not yet taken from `free_`.
  std::vector<Amounts> reserved_;
  Journal journal_;
  bool by_capacity_;
  mutable int depth_ = 0;                                  ///< see Descent
  int served_priority_ = std::numeric_limits<int>::min();  ///< of what is being placed
  mutable bool is_only_liked_ = false;                     ///< what is asked for its wishes follows by a finite score
};

}  // namespace relevo::scheduler
