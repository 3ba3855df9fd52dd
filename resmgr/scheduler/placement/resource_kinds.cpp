// Places each kind of resource: primitives, groups, anonymous and unique clones, and bundles.
#include <algorithm>
#include <numeric>

#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {

void Placer::place_primitive(ResourceIndex primitive) {
  const auto instance = cluster_.resources[primitive].instances[0];
  // A resource on an unreachable node stays there, but it already counts towards the node that it will move to.
  const bool moves_later = assignments_[instance].outcome == Outcome::held_pending && !is_disabled(primitive);
  if (decide_without_scores(instance) && !moves_later) return;
  Visited visited(cluster_.resources.size()), capacity_visited(cluster_.resources.size());
  const auto scores = total_scores(primitive, visited, moves_later ? nullptr : &log_);
  const auto here = active_nodes(instance);
  // Prefer a node that also has capacity for the mandatory dependents. If there is none, the primitive alone must fit.
  auto node = best_node(scores, here, utilization_of(primitive, capacity_visited));
  if (!node && by_capacity_) node = best_node(scores, here, cluster_.resources[primitive].utilization, {false, true});
  if (moves_later) {
    if (node) occupy(primitive, node->node);
    return;
  }
  // A half-finished live migration is completed unless another node has a strictly higher total.
  if (const auto& migration = cluster_.instances[instance].migration; node && migration && migration->incomplete) {
    const auto target = migration->target;
    if (is_available(target) && scores[target.value].score() >= scores[node->node.value].score())
      node = Choice{target, Decision::runs_there};
  }
  if (node)
    assign(instance, *node, primitive);
  else
    leave_unassigned(instance, has_allowed_node(scores) ? Outcome::no_capacity : Outcome::no_node);
}

/// Places the members in order. The first one chooses the node, and the others follow it. If a member cannot run there,
/// it and all later members get no node. With collocated=false, each member chooses for itself.
void Placer::place_group(ResourceIndex group) {
  const auto& row = cluster_.resources[group];
  Visited visited(cluster_.resources.size()), capacity_visited(cluster_.resources.size());
  auto member_scores = member_totals(group, visited, &log_);
  if (member_scores.empty()) return;
  const auto first = row.children[0];
  // The group's own scores and colocations count once, for each member that chooses a node.
  auto group_scores = base_scores_.scores[group];
  with_added_scores(group_scores, member_scores[0], [&] { add_colocations(group_scores, group, visited, &log_); });
  for (std::uint32_t n = 0; n < group_scores.size(); ++n) {
    for (std::size_t i = 0; i < (row.collocated ? 1 : member_scores.size()); ++i)
      member_scores[i][n].add(group_scores[n]);
    if (const auto score = group_scores[n].score(); score.value != 0)
      log_.push_back({first, NodeIndex(n), ScoreKind::allocation, ScoreCause::parent, score, std::nullopt, group, 0});
  }
  std::optional<ResourceIndex> stopped;  // The member without a node that keeps the later ones stopped.
  std::optional<NodeIndex> group_node;   // The node of the last placed member.
  for (std::uint32_t i = 0; i < row.children.count; ++i) {
    const auto member = row.children[i];
    const auto instance = cluster_.resources[member].instances[0];
    const bool decided = decide_without_scores(instance);
    auto& assignment = assignments_[instance];
    if (group_node && row.collocated && (!decided || assignment.assigned))
      log_dependent_bans(instance, row.children[i - 1], *group_node);
    if (decided) {
      if (assignment.assigned)
        group_node = assignment.assigned;
      else if (!stopped)
        stopped = member;
      continue;
    }
    if (stopped && row.collocated) {
      leave_unassigned(instance, Outcome::member_stopped, stopped);
      continue;
    }
    const auto here = active_nodes(instance);
    std::optional<Choice> node;
    if (group_node && row.collocated) {
      auto scores = member_scores[i];
      for (std::uint32_t n = 0; n < scores.size(); ++n)
        if (n != group_node->value) scores[n].add(Score(-Score::infinity));
      node = best_node(scores, here, cluster_.resources[member].utilization);
    } else {
      // Prefer a node that has capacity for the whole group. If there is none, this member alone must fit.
      node = i == 0 ? best_node(member_scores[i], here, utilization_of(group, capacity_visited)) : std::nullopt;
      if (!node) node = best_node(member_scores[i], here, cluster_.resources[member].utilization, {false, true});
    }
    if (node) {
      assign(instance, *node, first);
      group_node = node->node;
    } else {
      leave_unassigned(instance, Outcome::no_node);
      stopped = member;
    }
  }
  for (const auto member : row.children)
    if (const auto instance = cluster_.resources[member].instances[0]; assignments_[instance].assigned)
      log_bans(instance, ScoreCause::unavailable, group, [&](NodeIndex n) { return !is_available(n); });
}

// ---- clones

/// Adds the positive promotion scores to the allocation scores, so that instances go where they can be promoted.
void Placer::add_agent_scores(ResourceIndex clone, NodeScores& scores) {
  for (const auto p : primitives_of(cluster_, clone)) {
    const auto& instances = cluster_.resources[p].instances;
    if (instances.empty()) continue;  // clone-max=0
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      const auto score = agent_score(cluster_, instances[0], NodeIndex(n)).value_or(Score(0));
      if (score <= Score(0)) continue;
      scores[n].add(score);
      log_.push_back({clone, NodeIndex(n), ScoreKind::allocation, ScoreCause::agent, score, std::nullopt, p, 0});
    }
  }
}

void Placer::place_clone(ResourceIndex clone) {
  if (primitives_of(cluster_, clone).empty()) return;
  Visited visited(cluster_.resources.size());
  auto scores = total_scores(clone, visited, &log_);
  if (cluster_.resources[clone].clone.promotable && !cluster_.resources[clone].clone.unique)
    add_agent_scores(clone, scores);
  auto own = totals_without_dependents(clone);
  const auto primitives = primitives_of(cluster_, clone);
  // `stickiness` is the stickiness of the active instances. A node on which the clone's base score is negative is
  // banned, so that stickiness cannot keep an instance there. Unique clones get their stickiness in choose_slots().
  NodeScores stickiness(scores.size()), base = parent_scores(primitives.front());
  for (std::uint32_t n = 0; n < scores.size(); ++n) {
    for (const auto p : primitives) base[n].add(base_scores_.scores[p][n]);
    if (base[n].score() < Score(0)) stickiness[n].add(Score(-Score::infinity));
  }
  for (const auto p : primitives)
    for (const auto i : cluster_.resources[p].instances)
      for (const auto& [node, score] : base_scores_.of_instances[i])
        if (!cluster_.resources[clone].clone.unique) stickiness[node.value].add(score);
  for (std::size_t n = 0; n < scores.size(); ++n) {
    scores[n].add(stickiness[n]);
    own[n].add(stickiness[n]);
  }
  if (cluster_.resources[clone].clone.unique)
    place_unique(clone, scores, own);
  else
    place_anonymous(clone, std::move(scores), std::move(own));
  log_instance_scores(clone, primitives);
  if (cluster_.resources[clone].clone.promotable) promote(clone);
}

/// Places an anonymous clone. Its instances are interchangeable, so it chooses a set of nodes. An instance that is
/// active on a chosen node stays there, and the other chosen nodes get the remaining instances.
void Placer::place_anonymous(ResourceIndex clone, NodeScores scores, NodeScores own) {
  const auto primitives = primitives_of(cluster_, clone);
  const auto count = cluster_.resources[primitives.front()].instances.count;
  std::vector<std::optional<std::uint32_t>> instance_at(scores.size());  // By node: the instance that is active there.
  std::vector<std::optional<NodeIndex>> node_of(count);                  // By instance: the assigned node.
  // `isolated` marks an instance that is held on a banned or unavailable node. No other group member may join it there.
  std::vector<bool> here(scores.size()), isolated(count);
  std::uint32_t remaining = cluster_.resources[clone].clone.max;
  const auto ban_node = [&](NodeIndex node) {
    scores[node.value].add(Score(-Score::infinity));
    own[node.value].add(Score(-Score::infinity));
  };
  // Held instances keep their nodes and count against clone-max.
  for (const auto p : primitives)
    for (const auto i : cluster_.resources[p].instances) {
      const auto& assignment = assignments_[i];
      const auto number = cluster_.instances[i].number;
      for (const auto r : cluster_.instances[i].active) {
        const auto node = cluster_.histories[r].node;
        here[node.value] = true;
        if (!instance_at[node.value]) instance_at[node.value] = number;
      }
      if (!assignment.is_held() || !assignment.assigned || node_of[number]) continue;
      node_of[number] = assignment.assigned;
      isolated[number] = own[assignment.assigned->value].score() < Score(0) || !is_available(*assignment.assigned);
      ban_node(*assignment.assigned);
      if (remaining > 0) --remaining;
    }
  Visited capacity_visited(cluster_.resources.size()), all_visited(cluster_.resources.size(), true);
  const auto with_dependents = utilization_of(clone, capacity_visited), needed = utilization_of(clone, all_visited);
  std::vector<NodeIndex> new_nodes;
  std::vector<Decision> decisions(scores.size());
  // Choose one node per remaining instance. The requirements are relaxed step by step, because dependents must never
  // reduce the number of instances: first their capacity is ignored, then their preferences.
  for (; remaining > 0; --remaining) {
    auto choice = best_node(scores, here, with_dependents, {true, false});
    if (!choice) choice = best_node(scores, here, needed, {true, by_capacity_});
    if (!choice) choice = best_node(own, here, needed, {true, by_capacity_});
    // If no node has capacity for a whole cloned group, its first members still run.
    if (!choice && by_capacity_)
      choice = best_node(own, here, cluster_.resources[primitives.front()].utilization, {true, by_capacity_});
    if (!choice) break;
    const auto node = choice->node;
    decisions[node.value] = choice->decided_by;
    ban_node(node);
    const auto number = instance_at[node.value];
    if (number && !node_of[*number])
      node_of[*number] = node;
    else
      new_nodes.push_back(node);
  }
  // Each chosen node without an instance gets the lowest number that is neither assigned nor active.
  std::sort(new_nodes.begin(), new_nodes.end());
  std::uint32_t next = 0;
  for (const auto node : new_nodes) {
    const auto is_free = [&](std::uint32_t c) {
      return !node_of[c] &&
             std::none_of(instance_at.begin(), instance_at.end(), [&](const auto& at) { return at == c; });
    };
    while (next < count && !is_free(next)) ++next;
    std::uint32_t number = next;
    if (number >= count)  // All unassigned instances are active on nodes that were not chosen. One of them moves.
      for (number = 0; number < count && node_of[number];) ++number;
    if (number < count) node_of[number] = node;
  }
  // Assign the primitives of each instance. In a cloned group, a member that cannot run stops all later members.
  for (std::uint32_t number = 0; number < count; ++number) {
    std::optional<ResourceIndex> stopped;
    for (const auto p : primitives) {
      const auto instance = cluster_.resources[p].instances[number];
      if (decide_without_scores(instance)) {
        if (!assignments_[instance].assigned && !stopped) stopped = p;
        continue;
      }
      const auto of_member = node_of[number] ? base_scores_.scores[p][node_of[number]->value].score() : Score(0);
      if (!node_of[number])
        leave_unassigned(instance, Outcome::surplus);
      else if (stopped)
        leave_unassigned(instance, Outcome::member_stopped, stopped);
      else if (const bool fit = !by_capacity_ || fits(*node_of[number], cluster_.resources[p].utilization);
               !fit || isolated[number] || of_member.is_minus_infinity()) {
        leave_unassigned(instance, fit ? Outcome::no_node : Outcome::no_capacity);
        stopped = p;
      } else {
        assign(instance, {*node_of[number], decisions[node_of[number]->value]}, clone);
      }
    }
  }
}

std::vector<Placer::Choice> Placer::choose_slots(ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                                                 const NodeScores& scores, const NodeScores& own) {
  const auto& row = cluster_.resources[clone];
  // The slots are occupied temporarily, so that each choice sees the earlier ones. assign() occupies them permanently.
  const auto load = load_;
  const auto free = free_;
  std::vector<std::uint32_t> running(scores.size()), taken(scores.size());
  ScoreSum stickiness;
  for (const auto p : primitives) {
    const auto& options = cluster_.resources[p].options;
    stickiness.add(options.has_stickiness ? options.stickiness : Score(1));
  }
  std::uint32_t remaining = row.clone.max;
  for (const auto i : cluster_.resources[primitives.front()].instances) {
    const auto& assignment = assignments_[i];
    if (assignment.is_held() && remaining > 0) {
      ++taken[assignment.assigned->value];
      --remaining;
    } else {
      for (const auto r : cluster_.instances[i].active) ++running[cluster_.histories[r].node.value];
    }
  }
  Visited isolated(cluster_.resources.size(), true);
  const auto needed = utilization_of(clone, isolated);
  // Between equal scores, a node keeps the instances of a unique clone only up to an even share. With
  // resource-stickiness=0 the others spread out again when a node returns.
  std::uint32_t usable = 0;
  for (const auto n : cluster_.nodes.indexes()) usable += is_available(n) && own[n.value].score() >= Score(0) ? 1U : 0U;
  const std::uint32_t even_share =
      row.kind == ResourceKind::clone && usable > 0 ? (row.clone.max + usable - 1) / usable : row.clone.max;
  std::vector<Choice> slots;
  for (; remaining > 0; --remaining) {
    std::vector<bool> here(scores.size());
    const auto adjusted = [&](NodeScores sum) {
      for (std::size_t n = 0; n < sum.size(); ++n) {
        here[n] = running[n] > 0 && (taken[n] < even_share || stickiness.score() > Score(0));
        if (running[n] > 0) sum[n].add(stickiness.score());
        if (taken[n] >= row.clone.node_max) sum[n].add(Score(-Score::infinity));
      }
      return sum;
    };
    auto choice = best_node(adjusted(scores), here, needed);
    if (!choice) choice = best_node(adjusted(own), here, needed);
    if (!choice) break;
    const auto n = choice->node.value;
    ++taken[n];
    if (running[n] > 0) --running[n];
    for (const auto p : primitives) occupy(p, choice->node);
    slots.push_back(*choice);
  }
  load_ = load;
  free_ = free;
  return slots;
}

/// Places a globally unique clone or the containers of a bundle. It first decides how many instances each node gets
/// (the slots), and then which instances. An active instance takes a slot on its current node unless it is banned
/// there.
void Placer::place_unique(ResourceIndex clone, const NodeScores& scores, const NodeScores& own) {
  const auto& row = cluster_.resources[clone];
  auto primitives = primitives_of(cluster_, clone);
  if (row.kind == ResourceKind::bundle)
    std::erase_if(primitives, [&](ResourceIndex p) { return cluster_.resources[p].part != BundlePart::container; });
  auto slots = choose_slots(clone, primitives, scores, own);
  const auto count = cluster_.resources[primitives.front()].instances.count;
  // The score of one instance on a node: its own stickiness and bans, plus a positive promotion score.
  const auto instance_score = [&](std::uint32_t number, NodeIndex node) {
    ScoreSum sum;
    for (const auto p : primitives) {
      const auto instance = cluster_.resources[p].instances[number];
      for (const auto& [n, score] : base_scores_.of_instances[instance])
        if (n == node) sum.add(score);
      if (row.clone.promotable) sum.add(std::max(Score(0), agent_score(cluster_, instance, node).value_or(Score(0))));
    }
    return sum.score();
  };
  std::vector<std::optional<Choice>> chosen(count);
  const auto take = [&](std::uint32_t number, std::size_t slot) {
    chosen[number] = slots[slot];
    slots.erase(slots.begin() + static_cast<std::ptrdiff_t>(slot));
  };
  const auto is_unassigned = [&](std::uint32_t number) {
    const auto instance = cluster_.resources[primitives.front()].instances[number];
    return !chosen[number] && !assignments_[instance].is_held() && !cluster_.instances[instance].surplus;
  };
  std::vector<std::uint32_t> order(count);  // Active instances choose before stopped ones.
  std::iota(order.begin(), order.end(), 0U);
  std::stable_partition(order.begin(), order.end(), [&](std::uint32_t number) {
    return !cluster_.instances[cluster_.resources[primitives.front()].instances[number]].active.empty();
  });
  for (const auto number : order) {
    const auto runs_on = active_nodes(cluster_.resources[primitives.front()].instances[number]);
    for (std::size_t s = 0; s < slots.size() && is_unassigned(number); ++s)
      if (runs_on[slots[s].node.value] && instance_score(number, slots[s].node) >= Score(0)) take(number, s);
  }
  // The remaining slots go to the instances with the highest scores for them.
  struct Pairing {
    std::uint32_t number;
    NodeIndex node;
    Score score;
  };
  std::vector<NodeIndex> open_nodes;
  for (const Choice& slot : slots)
    if (std::find(open_nodes.begin(), open_nodes.end(), slot.node) == open_nodes.end()) open_nodes.push_back(slot.node);
  std::vector<Pairing> pairings;
  for (const auto number : order)
    for (const auto node : open_nodes)
      if (is_unassigned(number)) pairings.push_back({number, node, instance_score(number, node)});
  std::stable_sort(pairings.begin(), pairings.end(),
                   [](const Pairing& a, const Pairing& b) { return a.score > b.score; });
  for (auto first = pairings.begin(); first != pairings.end();) {
    // Between nodes that an instance scores equally, it takes the earliest slot.
    const auto end = std::find_if(
        first, pairings.end(), [&](const Pairing& p) { return p.number != first->number || p.score != first->score; });
    for (std::size_t s = 0; s < slots.size() && is_unassigned(first->number); ++s)
      if (std::any_of(first, end, [&](const Pairing& p) { return p.node == slots[s].node; })) take(first->number, s);
    first = end;
  }
  for (std::uint32_t number = 0; number < count; ++number) {
    std::optional<ResourceIndex> stopped;
    for (const auto p : primitives) {
      const auto instance = cluster_.resources[p].instances[number];
      if (decide_without_scores(instance)) {
        if (!assignments_[instance].assigned && !stopped) stopped = p;
        continue;
      }
      const auto& bans = base_scores_.of_instances[instance];
      const bool banned = chosen[number] && std::any_of(bans.begin(), bans.end(), [&](const NodeScore& s) {
                            return s.node == chosen[number]->node && s.score.is_minus_infinity();
                          });
      if (!chosen[number])
        leave_unassigned(instance, Outcome::surplus);
      else if (stopped)
        leave_unassigned(instance, Outcome::member_stopped, stopped);
      else if (banned)
        leave_unassigned(instance, Outcome::no_node);
      else
        assign(instance, *chosen[number], clone);
      if (banned && !stopped) stopped = p;
    }
  }
}

/// Places the containers like a unique clone. The address, the connection and the bundled primitive follow them.
void Placer::place_bundle(ResourceIndex bundle) {
  const auto& row = cluster_.resources[bundle];
  std::optional<ResourceIndex> parts[5];  // Indexed by BundlePart.
  for (const auto part : row.children) parts[static_cast<std::size_t>(cluster_.resources[part].part)] = part;
  const auto& [none, content, address, container, connection] = parts;
  if (!container) return;
  Visited visited(cluster_.resources.size());
  auto scores = total_scores(bundle, visited, &log_);
  // A connection can run only on a cluster node, so a container that has one prefers cluster nodes by 10,000.
  for (const auto n : Range<NodeIndex>{0, connection ? cluster_.nodes.next().value : 0})
    if (cluster_.nodes[n].kind != NodeKind::cluster) scores[n.value].add(Score(-10'000));
  place_unique(bundle, scores, totals_without_dependents(bundle));
  log_instance_scores(bundle, {*container});
  for (const auto i : cluster_.resources[*container].instances) {
    const auto number = cluster_.instances[i].number;
    const auto host = assignments_[i].assigned;
    for (const auto part : {address, connection}) {
      if (!part) continue;
      const auto instance = cluster_.resources[*part].instances[number];
      if (decide_without_scores(instance)) continue;
      // If the container is on a remote or guest node, its connection runs beside the connection of that node.
      if (const auto host_connection = host && part == connection ? cluster_.nodes[*host].connection : std::nullopt) {
        assign(instance, {assignments_[*host_connection].assigned.value_or(*host)}, *part);
        continue;
      }
      if (host) {
        assign(instance, {*host}, *container);
        if (part == address) log_dependent_bans(instance, *container, *host);
        if (part == connection)
          log_.push_back(
              {*part, *host, ScoreKind::allocation, ScoreCause::primary, Score(10'000), number, container, 0});
        continue;
      }
      leave_unassigned(instance, Outcome::primary_stopped, container);
      // The unplaced connection still adds to the load of its best node. Pacemaker counts it too, and later ties would
      // otherwise be broken differently.
      if (part == connection)
        if (const auto best_host = best_node(base_scores_.scores[*part], active_nodes(instance), {}))
          ++load_[best_host->node.value];
    }
    if (!content) continue;
    const auto instance = cluster_.resources[*content].instances[number];
    if (decide_without_scores(instance)) continue;
    const auto bundle_node = cluster_.instances[cluster_.resources[*connection].instances[number]].remote_node;
    if (!host || !bundle_node)
      leave_unassigned(instance, Outcome::primary_stopped, container);
    else if (!is_available(*bundle_node) || base_scores_.scores[*content][bundle_node->value].score() < Score(0))
      leave_unassigned(instance, Outcome::no_node);
    else {
      assign(instance, {*bundle_node}, *content);
      log_.push_back({*content, *bundle_node, ScoreKind::allocation, ScoreCause::primary, Score(Score::infinity),
                      number, container, 0});
    }
  }
  if (row.clone.promotable && content) promote(bundle);
}

}  // namespace relevo::scheduler
