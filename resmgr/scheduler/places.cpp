// The main loop of placement: the order in which resources are placed, the decisions that need no scores, and the
// choice of nodes to fence. See docs/internals/scheduling.md.
#include "resmgr/scheduler/places.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/choosing.hpp"
#include "resmgr/scheduler/past.hpp"
#include "resmgr/scheduler/step_parts.hpp"

namespace relevo::scheduler {
namespace {

/// Returns true if the resource contains the connection of a remote or guest node. Bundle connections do not count.
bool makes_nodes(const Facts& facts, ResourceIndex top) {
  const auto primitives = primitives_of(facts, top);
  return std::any_of(primitives.begin(), primitives.end(), [&](ResourceIndex p) {
    const auto& r = facts.resources[p];
    return r.is_connection() && (r.part != Part::connection || !r.parent);
  });
}

/// Returns true if a cluster node is available for resources.
bool is_free(const Node& node) {
  return node.online && !node.pending && !node.unclean && !node.standby && !node.maintenance && !node.shutdown;
}

}  // namespace

Choosing::Choosing(const Facts& facts, const Wishes& wishes)
    : facts_(facts),
      wishes_(wishes),
      followers_(facts.resources.size()),
      leaders_(facts.resources.size()),
      places_(facts.instances.size()),
      stages_(facts.resources.size(), Stage::waiting),
      load_(facts.nodes.size()),
      free_(facts.nodes.size()),
      reserved_(facts.nodes.size()),
      journal_(wishes.contributions),
      by_capacity_(facts.options.strategy != Strategy::plain) {
  // If dependents conflict, the last-node rule ignores the later ones. Colocations therefore apply in this order:
  // higher priority of the dependent, mandatory before optional, constraint ID.
  std::vector<ColocationIndex> order;
  for (const auto c : facts.colocations.indexes()) order.push_back(c);
  const auto key = [&](ColocationIndex c) {
    const auto& colocation = facts.colocations[c];
    const bool mandatory = colocation.score.is_plus_infinity() || colocation.score.is_minus_infinity();
    return std::tuple(-facts.resources[top_of(facts, colocation.follower)].options.priority, !mandatory);
  };
  std::stable_sort(order.begin(), order.end(), [&](ColocationIndex a, ColocationIndex b) { return key(a) < key(b); });
  for (const auto c : order) {
    followers_[facts.colocations[c].leader.value].push_back(c);
    leaders_[facts.colocations[c].follower.value].push_back(c);
  }
  for (std::uint32_t n = 0; n < free_.size(); ++n) free_[n] = facts.nodes[NodeIndex(n)].capacity;
}

Places Choosing::choose_all() {
  // Record the current state, and fix the held instances first because other placements must work around them.
  for (const auto i : facts_.instances.indexes()) {
    const auto& instance = facts_.instances[i];
    auto& place = places_[i];
    if (instance.active.empty()) continue;
    const auto& record = facts_.records[instance.active.front()];
    place.now = instance.migration && !instance.migration->half_way ? instance.migration->target : record.node;
    place.role_now = record.role;
    if (const auto outcome = held(i)) {
      place.outcome = *outcome;
      place.wanted = place.now;
      place.role_wanted = place.role_now;
      // It keeps its capacity on every node where it may be active, whatever its priority.
      for (const auto r : instance.active) reserve(instance.resource, facts_.records[r].node, 1);
      journal_.push_back({instance.resource, *place.now, Question::place, ScoreCause::stays, Score(Score::infinity),
                          instance.copy, std::nullopt, 0});
      if (is_disabled(instance.resource))
        tell_bans(i, ScoreCause::no_place, std::nullopt, [](NodeIndex) { return true; });
    }
  }
  for (const auto top : in_order_of_service()) place(top);
  Places result;
  for (const auto i : facts_.instances.indexes()) {
    auto& place = places_[i];
    // If the instance is active on several nodes and is assigned to one of them, that one is its current node.
    for (const auto r : facts_.instances[i].active)
      if (place.wanted == facts_.records[r].node && !facts_.instances[i].migration) {
        place.now = place.wanted;
        place.role_now = facts_.records[r].role;
      }
    place.must_leave =
        place.now && place.wanted && place.now != place.wanted && own_sum(i, *place.now).score() < Score(0);
  }
  judge_fates(result);
  result.places = std::move(places_);
  result.ledger = Ledger(std::move(journal_));
  return result;
}

std::vector<ResourceIndex> Choosing::in_order_of_service() const {
  // The sort key of one top-level resource. It is unrelated to guest nodes.
  struct Guest {
    ResourceIndex top;
    bool makes_nodes = false, runs = false;
    int priority = 0;
    Score here{};               ///< The total on the current node, or -INFINITY if the resource is stopped.
    std::vector<Score> totals;  ///< By node: available nodes first, and with `balanced` by most free capacity.
  };
  std::vector<NodeIndex> nodes;
  for (const auto n : Range<NodeIndex>{0, facts_.nodes.next().value})
    if (facts_.nodes[n].kind != NodeKind::inside) nodes.push_back(n);
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeIndex a, NodeIndex b) {
    if (takes(a) != takes(b)) return takes(a);
    return facts_.options.strategy == Strategy::balanced && compare_free(a, b) > 0;
  });
  std::vector<Guest> guests;
  std::vector<Line> claims(facts_.resources.size());
  for (const auto r : facts_.resources.indexes()) {
    if (facts_.resources[r].parent) continue;
    Guest guest{r, makes_nodes(facts_, r), false, facts_.resources[r].options.priority, Score(-Score::infinity), {}};
    // Scores affect the order only if resources compete for capacity.
    if (by_capacity_ && !nodes.empty()) {
      const auto& line = claim(r, claims);
      for (const auto n : nodes) guest.totals.push_back(line[n.value].score());
      const auto primitives = primitives_of(facts_, r);
      for (const auto i : facts_.resources[primitives.empty() ? r : primitives.front()].instances)
        for (const auto record : facts_.instances[i].active) {
          const auto node = facts_.records[record].node;
          guest.here =
              std::max({guest.here, line[node.value].score(), Score(places_[i].is_held() ? 0 : -Score::infinity)});
        }
      guest.runs = !guest.here.is_minus_infinity();  // A resource that is banned from its node counts as stopped.
    }
    guests.push_back(std::move(guest));
  }
  // Connections come first, because their nodes are unavailable until they are placed. The configuration order breaks
  // any remaining tie.
  std::stable_sort(guests.begin(), guests.end(), [](const Guest& a, const Guest& b) {
    if (a.makes_nodes != b.makes_nodes) return a.makes_nodes;
    if (a.priority != b.priority) return a.priority > b.priority;
    if (a.runs != b.runs) return a.runs;
    if (a.here != b.here) return a.here > b.here;
    return a.totals > b.totals;
  });
  std::vector<ResourceIndex> tops;
  tops.reserve(guests.size());
  for (const auto& guest : guests) tops.push_back(guest.top);
  return tops;
}

const Line& Choosing::claim(ResourceIndex resource, std::vector<Line>& claims) const {
  auto& line = claims[resource.value];  // Filled in before the recursion, so that a colocation cycle ends.
  if (!line.empty()) return line;
  const auto& row = facts_.resources[resource];
  const bool has_copies = row.kind == ResourceKind::clone || copied_by(facts_, resource);
  line = has_copies ? wishes_.lines[resource] : without_followers(resource);
  const Descent descent(depth_);
  if (descent.is_too_deep()) return line;
  const auto confine = [&](const Colocation& colocation) {
    if (!colocation.score.is_plus_infinity() || !colocation.node_attribute.empty()) return;
    const auto& of_leader = claim(colocation.leader, claims);
    for (std::uint32_t n = 0; n < line.size(); ++n) {
      const auto node = NodeIndex(n);
      if (of_leader[n].score() < Score(0) || (facts_.nodes[node].kind == NodeKind::member && !takes(node)))
        line[n].add(Score(-Score::infinity));
    }
  };
  for (const auto c : leaders_[resource.value]) confine(facts_.colocations[c]);
  if (row.kind == ResourceKind::bundle) return line;
  // Without a clone, `line` already has the children's scores, so only the bans from their primaries are added.
  for (const auto child : row.children) {
    const auto& more = claim(child, claims);
    for (std::size_t n = 0; n < line.size(); ++n)
      if (has_copies || more[n].score().is_minus_infinity()) line[n].add(more[n]);
  }
  return line;
}

/// Appends the top-level resources that `resource` or its members are colocated with.
void Choosing::collect_leaders(ResourceIndex resource, std::vector<ResourceIndex>& leaders) const {
  for (const bool runs : {true, false})  // Active primaries come first, so that stopped ones can follow them.
    for (const auto c : leaders_[resource.value]) {
      const auto leader = top_of(facts_, facts_.colocations[c].leader);
      if (stages_[leader] == Stage::waiting && is_running(leader) == runs) leaders.push_back(leader);
    }
  for (const auto child : facts_.resources[resource].children) collect_leaders(child, leaders);
}

/// Places a resource after everything that it is colocated with. The search keeps its own stack, because a chain of
/// colocations can have any length.
void Choosing::place(ResourceIndex top) {
  struct Visit {
    ResourceIndex resource;
    std::vector<ResourceIndex> leaders{};
    std::size_t next = 0;
  };
  std::vector<Visit> stack;
  const auto enter = [&](ResourceIndex resource) {
    // In a colocation cycle, the primary is already on the stack. The dependent is then placed first.
    if (stages_[resource] != Stage::waiting) return;
    stages_[resource] = Stage::being_placed;
    stack.push_back({resource});
    collect_leaders(resource, stack.back().leaders);
  };
  enter(top);
  while (!stack.empty()) {
    if (Visit& visit = stack.back(); visit.next < visit.leaders.size()) {
      enter(visit.leaders[visit.next++]);
    } else {
      place_by_kind(visit.resource);
      stack.pop_back();
    }
  }
}

void Choosing::place_by_kind(ResourceIndex top) {
  served_priority_ = facts_.resources[top].options.priority;
  switch (facts_.resources[top].kind) {
    case ResourceKind::primitive:
      place_primitive(top);
      break;
    case ResourceKind::group:
      place_group(top);
      break;
    case ResourceKind::clone:
      place_clone(top);
      break;
    case ResourceKind::bundle:
      place_bundle(top);
      break;
  }
  stages_[top] = Stage::placed;
}

bool Choosing::takes(NodeIndex node) const {
  const auto& row = facts_.nodes[node];
  if (row.kind == NodeKind::member) return is_free(row);
  if (row.standby || row.maintenance || row.shutdown || row.unclean || !row.connection) return false;
  return places_[*row.connection].wanted.has_value();
}

bool Choosing::is_disabled(ResourceIndex resource) const {
  return facts_.options.stop_all || facts_.resources[resource].options.target_role == Role::stopped;
}

// ---- decisions that need no scores

std::optional<Outcome> Choosing::held(InstanceIndex instance) const {
  const auto& row = facts_.instances[instance];
  const auto& options = facts_.resources[row.resource].options;
  if (row.active.empty()) return std::nullopt;
  const auto any = [&](auto test) {
    return std::any_of(row.active.begin(), row.active.end(), [&](RecordIndex r) { return test(facts_.records[r]); });
  };
  if (!is_managed(facts_, instance) || is_frozen(row.resource)) return Outcome::stays_unmanaged;
  const auto runs_twice = [](const Instance& i) { return i.active.size() > 1 && !i.migration; };
  bool several = runs_twice(row);
  // With multiple-active=block, all members of a group are blocked if one of them is active on several nodes.
  if (const auto whole = facts_.resources[row.resource].parent)
    for (const auto member : facts_.resources[*whole].children)
      for (const auto i : facts_.resources[member].instances) several |= runs_twice(facts_.instances[i]);
  // Fencing the node ends a block, because it proves that the resource has stopped.
  const auto is_freed = [&](const Record& r) { return facts_.nodes[r.node].unclean && can_be_fenced(r.node); };
  if (any([&](const Record& r) { return r.failed() && r.response == OnFail::block && !is_freed(r); }) ||
      (several && options.multiple_active == MultipleActive::block))
    return Outcome::stays_blocked;
  if (any([&](const Record& r) { return is_out_of_reach(r.node); })) return Outcome::stays_pending;
  return std::nullopt;
}

/// Returns true if the resource or a parent has lost a ticket with loss-policy=freeze.
bool Choosing::is_frozen(ResourceIndex resource) const {
  return std::any_of(facts_.ticket_needs.begin(), facts_.ticket_needs.end(), [&](const TicketNeed& need) {
    if (need.loss != LossPolicy::freeze || need.role != Role::started || facts_.tickets[need.ticket].granted)
      return false;
    std::optional at = resource;
    while (at && at != need.resource) at = facts_.resources[*at].parent;
    return at.has_value();
  });
}

bool Choosing::is_out_of_reach(NodeIndex node) const {
  const auto& row = facts_.nodes[node];
  // A remote node that may have active resources and gets no connection can be recovered only by fencing.
  const bool is_cut_off =
      row.fence_cause == FenceCause::thought_active && row.connection && !places_[*row.connection].wanted;
  if (row.unclean || is_cut_off ? !can_be_fenced(node) : row.pending) return true;
  if (row.kind == NodeKind::member || !row.container) return false;
  // A guest or bundle node is out of reach if its host is. Comparing the kinds ends the recursion even if the history
  // shows a container as active inside itself.
  const auto& active = facts_.instances[*row.container].active;
  return std::any_of(active.begin(), active.end(), [&](RecordIndex r) {
    return facts_.nodes[facts_.records[r].node].kind < row.kind && is_out_of_reach(facts_.records[r].node);
  });
}

bool Choosing::can_be_fenced(NodeIndex node) const {
  if (facts_.options.maintenance || !facts_.can_fence) return false;
  if (facts_.quorum || facts_.options.no_quorum == QuorumPolicy::ignore) return true;
  // Without quorum, only a node of this partition may be fenced.
  const auto& row = facts_.nodes[node];
  return row.online && (row.kind != NodeKind::remote || facts_.options.fence_remote_without_quorum);
}

bool Choosing::lacks_quorum(const ResourceOptions& options) const {
  return !facts_.quorum && facts_.options.no_quorum != QuorumPolicy::ignore && options.requires_ != Requires::nothing;
}

void Choosing::put(InstanceIndex instance, Choice choice, ResourceIndex chosen_by) {
  auto& place = places_[instance];
  const auto& resource = facts_.resources[facts_.instances[instance].resource];
  place.wanted = choice.node;
  place.decided_by = choice.decided_by;
  place.role_wanted = resource.has_roles() ? Role::unpromoted : Role::started;
  place.outcome = Outcome::best;
  place.chosen_by = chosen_by;
  place.hold = hold_of(instance);
  occupy(facts_.instances[instance].resource, choice.node);
}

void Choosing::refuse(InstanceIndex instance, Outcome outcome, std::optional<ResourceIndex> because_of) {
  auto& place = places_[instance];
  place.wanted = std::nullopt;
  place.role_wanted = Role::stopped;
  place.outcome = outcome;
  place.because_of = because_of;
  const auto& row = facts_.instances[instance];
  // If the scores do not explain why the instance has no node, the ledger gets a ban on all nodes with the reason.
  const bool whatever_its_scores = outcome == Outcome::surplus || outcome == Outcome::leader_stopped ||
                                   outcome == Outcome::member_stopped || outcome == Outcome::failed ||
                                   is_disabled(row.resource);
  if (whatever_its_scores) tell_bans(instance, ScoreCause::no_place, because_of, [](NodeIndex) { return true; });
}

Hold Choosing::hold_of(InstanceIndex instance) const {
  const auto& row = facts_.instances[instance];
  const auto& options = facts_.resources[row.resource].options;
  if (facts_.options.fencing && !facts_.can_fence) return Hold::no_fence_device;
  if (may_run_unseen(instance)) return Hold::node_pending;
  // Without quorum, an active resource that no-quorum-policy leaves running may still move or be recovered.
  return lacks_quorum(options) && row.active.empty() ? Hold::no_quorum : Hold::none;
}

bool Choosing::may_run_unseen(InstanceIndex instance) const {
  const auto resource = facts_.instances[instance].resource;
  if (!facts_.options.startup_probes || is_running(resource)) return false;
  const auto is_asked = [&](NodeIndex node) {
    // As in add_probes(), resource-discovery does not restrict implicit connections.
    if (facts_.resources[resource].part == Part::connection) return true;
    // Discoveries indexes all constraints, so it is built only if one of them restricts probes.
    const bool is_restricted = std::any_of(facts_.locations.begin(), facts_.locations.end(),
                                           [](const Location& l) { return l.discovery != Discovery::always; });
    return !is_restricted || Discoveries(facts_).allow(resource, node);
  };
  for (const auto n : facts_.nodes.indexes())
    if (facts_.nodes[n].pending && is_out_of_reach(n) && record_at(facts_, instance, n) == nullptr && is_asked(n))
      return true;
  return false;
}

bool Choosing::settle(InstanceIndex instance) {
  const auto& row = facts_.instances[instance];
  const auto& resource = facts_.resources[row.resource];
  const bool active = !row.active.empty();
  if (places_[instance].is_held() && places_[instance].wanted) {
    // The capacity that choose_all() has reserved becomes ordinary utilization.
    reserve(row.resource, *places_[instance].wanted, -1);
    occupy(row.resource, *places_[instance].wanted);
    return true;
  }
  // Without quorum, no-quorum-policy=freeze continues with placement, and hold_of() prevents new starts.
  // no-quorum-policy=demote keeps only the active instances of promotable clones.
  const auto policy = facts_.options.no_quorum;
  const bool is_one_too_many =
      row.active.size() > 1 && !row.migration && resource.options.multiple_active == MultipleActive::stop_only;
  std::optional<Outcome> out;
  if (!active && !is_managed(facts_, instance))
    out = Outcome::stays_unmanaged;
  else if (row.surplus)
    out = resource.orphan ? Outcome::orphan : Outcome::surplus;
  else if (is_disabled(row.resource))
    out = Outcome::disabled;
  else if (lacks_quorum(resource.options) && policy != QuorumPolicy::freeze &&
           !(policy == QuorumPolicy::demote && active && resource.copies.promotable))
    out = Outcome::no_quorum;
  else if (is_one_too_many || waits_to_reconnect(instance))
    out = Outcome::failed;
  if (!out) return false;
  refuse(instance, *out);
  return true;
}

/// Returns true if a failed remote connection must stay stopped because of `reconnect_interval`.
/// It starts in a later plan, after its node has been fenced and the interval has passed.
bool Choosing::waits_to_reconnect(InstanceIndex instance) const {
  const auto& row = facts_.instances[instance];
  if (!row.makes || facts_.nodes[*row.makes].kind != NodeKind::remote || !facts_.options.fencing) return false;
  const auto again = reconnects_at(facts_, instance);
  if (!again) return false;
  if (row.active.empty()) return facts_.nodes[*row.makes].unclean || *again > facts_.now;
  return std::any_of(row.active.begin(), row.active.end(), [&](RecordIndex r) { return facts_.records[r].failed(); });
}

void Choosing::judge_fates(Places& result) const {
  result.fates = Table<NodeIndex, Fate>(facts_.nodes.size());
  std::vector<bool> is_known(facts_.nodes.size()), runs_something(facts_.nodes.size());
  for (const auto& record : facts_.records) is_known[record.node.value] = true;
  for (const auto& instance : facts_.instances)
    for (const auto r : instance.active) runs_something[facts_.records[r].node.value] = true;
  for (const auto n : facts_.nodes.indexes()) {
    const auto& node = facts_.nodes[n];
    auto& fate = result.fates[n];
    fate.takes_resources = takes(n);
    fate.fence = node.unclean && can_be_fenced(n);
    fate.cause = node.fence_cause;
    fate.subject = node.fence_subject;
    // A remote node is also fenced if resources may be active on it and its connection cannot be started, because
    // nothing else can stop them.
    if (node.kind != NodeKind::remote || !facts_.can_fence || !node.connection) continue;
    const auto& place = places_[*node.connection];
    const auto& connection = facts_.instances[*node.connection];
    const bool wanted =
        !connection.surplus && !is_disabled(connection.resource) && is_managed(facts_, *node.connection);
    const bool comes = place.wanted && (place.hold == Hold::none || !connection.active.empty());
    const bool may_run_something = runs_something[n.value] || (!is_known[n.value] && !connection.active.empty());
    // Disabling an active connection stops the node's resources first, so it needs no fencing. That is impossible if
    // the connection is already down.
    const bool is_cut_off = fate.cause == FenceCause::thought_active;
    if (fate.fence || comes || !(wanted || is_cut_off) || !may_run_something) continue;
    fate.fence = facts_.quorum || facts_.options.no_quorum == QuorumPolicy::ignore;
    fate.cause = FenceCause::connection_lost;
    fate.subject = node.connection;
  }
}

Places find_places(const Facts& facts) {
  const auto wishes = find_wishes(facts);
  return Choosing(facts, wishes).choose_all();
}

}  // namespace relevo::scheduler
