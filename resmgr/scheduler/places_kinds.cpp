// Places each kind of resource: primitives, groups, anonymous and unique clones, and bundles.
#include <algorithm>
#include <numeric>

#include "resmgr/scheduler/choosing.hpp"

namespace relevo::scheduler {

void Choosing::place_primitive(ResourceIndex primitive) {
  const auto instance = facts_.resources[primitive].instances[0];
  // A resource on an unreachable node stays there, but it already counts towards the node that it will move to.
  const bool goes_later = places_[instance].outcome == Outcome::stays_pending && !is_disabled(primitive);
  if (settle(instance) && !goes_later) return;
  Counted counted(facts_.resources.size()), asked(facts_.resources.size());
  const auto line = total(primitive, counted, goes_later ? nullptr : &journal_);
  const auto here = present(instance);
  // Prefer a node that also has capacity for the mandatory dependents. If there is none, the primitive alone must fit.
  auto node = best(line, here, needs_of(primitive, asked));
  if (!node && by_capacity_) node = best(line, here, facts_.resources[primitive].utilization, {false, true});
  if (goes_later) {
    if (node) occupy(primitive, node->node);
    return;
  }
  // A half-finished live migration is completed unless another node has a strictly higher total.
  if (const auto& migration = facts_.instances[instance].migration; node && migration && migration->half_way) {
    const auto target = migration->target;
    if (takes(target) && line[target.value].score() >= line[node->node.value].score())
      node = Choice{target, Decision::runs_there};
  }
  if (node)
    put(instance, *node, primitive);
  else
    refuse(instance, has_place(line) ? Outcome::no_capacity : Outcome::no_node);
}

/// Places the members in order. The first one chooses the node, and the others follow it. If a member cannot run there,
/// it and all later members get no node. With collocated=false, each member chooses for itself.
void Choosing::place_group(ResourceIndex group) {
  const auto& row = facts_.resources[group];
  Counted counted(facts_.resources.size()), asked(facts_.resources.size());
  auto lines = chain(group, counted, &journal_);
  if (lines.empty()) return;
  const auto first = row.children[0];
  // The group's own scores and colocations count once, for each member that chooses a node.
  auto whole = wishes_.lines[group];
  among(whole, lines[0], [&] { add_relations(whole, group, counted, &journal_); });
  for (std::uint32_t n = 0; n < whole.size(); ++n) {
    for (std::size_t i = 0; i < (row.collocated ? 1 : lines.size()); ++i) lines[i][n].add(whole[n]);
    if (const auto score = whole[n].score(); score.value != 0)
      journal_.push_back({first, NodeIndex(n), Question::place, ScoreCause::whole, score, std::nullopt, group, 0});
  }
  std::optional<ResourceIndex> stopped;  // The member without a node that keeps the later ones stopped.
  std::optional<NodeIndex> together;     // The node of the last placed member.
  for (std::uint32_t i = 0; i < row.children.count; ++i) {
    const auto member = row.children[i];
    const auto instance = facts_.resources[member].instances[0];
    const bool settled = settle(instance);
    auto& place = places_[instance];
    if (together && row.collocated && (!settled || place.wanted))
      tell_follower(instance, row.children[i - 1], *together);
    if (settled) {
      if (place.wanted)
        together = place.wanted;
      else if (!stopped)
        stopped = member;
      continue;
    }
    if (stopped && row.collocated) {
      refuse(instance, Outcome::member_stopped, stopped);
      continue;
    }
    const auto here = present(instance);
    std::optional<Choice> node;
    if (together && row.collocated) {
      auto line = lines[i];
      for (std::uint32_t n = 0; n < line.size(); ++n)
        if (n != together->value) line[n].add(Score(-Score::infinity));
      node = best(line, here, facts_.resources[member].utilization);
    } else {
      // Prefer a node that has capacity for the whole group. If there is none, this member alone must fit.
      node = i == 0 ? best(lines[i], here, needs_of(group, asked)) : std::nullopt;
      if (!node) node = best(lines[i], here, facts_.resources[member].utilization, {false, true});
    }
    if (node) {
      put(instance, *node, first);
      together = node->node;
    } else {
      refuse(instance, Outcome::no_node);
      stopped = member;
    }
  }
  for (const auto member : row.children)
    if (const auto instance = facts_.resources[member].instances[0]; places_[instance].wanted)
      tell_bans(instance, ScoreCause::no_place, group, [&](NodeIndex n) { return !takes(n); });
}

// ---- clones

/// Adds the positive promotion scores to the allocation scores, so that instances go where they can be promoted.
void Choosing::add_agent_scores(ResourceIndex clone, Line& line) {
  for (const auto p : primitives_of(facts_, clone)) {
    const auto& instances = facts_.resources[p].instances;
    if (instances.empty()) continue;  // clone-max=0
    for (std::uint32_t n = 0; n < line.size(); ++n) {
      const auto score = agent_score(facts_, instances[0], NodeIndex(n)).value_or(Score(0));
      if (score <= Score(0)) continue;
      line[n].add(score);
      journal_.push_back({clone, NodeIndex(n), Question::place, ScoreCause::agent, score, std::nullopt, p, 0});
    }
  }
}

void Choosing::place_clone(ResourceIndex clone) {
  if (primitives_of(facts_, clone).empty()) return;
  Counted counted(facts_.resources.size());
  auto line = total(clone, counted, &journal_);
  if (facts_.resources[clone].copies.promotable && !facts_.resources[clone].copies.unique)
    add_agent_scores(clone, line);
  auto own = without_followers(clone);
  const auto primitives = primitives_of(facts_, clone);
  // `care` is the stickiness of the active instances. A node on which the clone's base score is negative is banned, so
  // that stickiness cannot keep an instance there. Unique clones get their stickiness in choose_slots().
  Line care(line.size()), by_itself = around(primitives.front());
  for (std::uint32_t n = 0; n < line.size(); ++n) {
    for (const auto p : primitives) by_itself[n].add(wishes_.lines[p][n]);
    if (by_itself[n].score() < Score(0)) care[n].add(Score(-Score::infinity));
  }
  for (const auto p : primitives)
    for (const auto i : facts_.resources[p].instances)
      for (const auto& [node, score] : wishes_.of_copies[i])
        if (!facts_.resources[clone].copies.unique) care[node.value].add(score);
  for (std::size_t n = 0; n < line.size(); ++n) {
    line[n].add(care[n]);
    own[n].add(care[n]);
  }
  if (facts_.resources[clone].copies.unique)
    place_unique(clone, line, own);
  else
    place_alike(clone, std::move(line), std::move(own));
  tell_scores_of_copies(clone, primitives);
  if (facts_.resources[clone].copies.promotable) promote(clone);
}

/// Places an anonymous clone. Its instances are interchangeable, so it chooses a set of nodes. An instance that is
/// active on a chosen node stays there, and the other chosen nodes get the remaining instances.
void Choosing::place_alike(ResourceIndex clone, Line line, Line own) {
  const auto primitives = primitives_of(facts_, clone);
  const auto copies = facts_.resources[primitives.front()].instances.count;
  std::vector<std::optional<std::uint32_t>> copy_at(line.size());  // By node: the instance that is active there.
  std::vector<std::optional<NodeIndex>> node_of(copies);           // By instance: the assigned node.
  // `alone` marks an instance that is held on a banned or unavailable node. No other group member may join it there.
  std::vector<bool> here(line.size()), alone(copies);
  std::uint32_t left = facts_.resources[clone].copies.max;
  const auto close = [&](NodeIndex node) {
    line[node.value].add(Score(-Score::infinity));
    own[node.value].add(Score(-Score::infinity));
  };
  // Held instances keep their nodes and count against clone-max.
  for (const auto p : primitives)
    for (const auto i : facts_.resources[p].instances) {
      const auto& place = places_[i];
      const auto copy = facts_.instances[i].copy;
      for (const auto r : facts_.instances[i].active) {
        const auto node = facts_.records[r].node;
        here[node.value] = true;
        if (!copy_at[node.value]) copy_at[node.value] = copy;
      }
      if (!place.is_held() || !place.wanted || node_of[copy]) continue;
      node_of[copy] = place.wanted;
      alone[copy] = own[place.wanted->value].score() < Score(0) || !takes(*place.wanted);
      close(*place.wanted);
      if (left > 0) --left;
    }
  Counted asked(facts_.resources.size()), itself(facts_.resources.size(), true);
  const auto with_followers = needs_of(clone, asked), needed = needs_of(clone, itself);
  std::vector<NodeIndex> fresh;
  std::vector<Decision> decisions(line.size());
  // Choose one node per remaining instance. The requirements are relaxed step by step, because dependents must never
  // reduce the number of instances: first their capacity is ignored, then their preferences.
  for (; left > 0; --left) {
    auto choice = best(line, here, with_followers, {true, false});
    if (!choice) choice = best(line, here, needed, {true, by_capacity_});
    if (!choice) choice = best(own, here, needed, {true, by_capacity_});
    // If no node has capacity for a whole cloned group, its first members still run.
    if (!choice && by_capacity_)
      choice = best(own, here, facts_.resources[primitives.front()].utilization, {true, by_capacity_});
    if (!choice) break;
    const auto node = choice->node;
    decisions[node.value] = choice->decided_by;
    close(node);
    const auto copy = copy_at[node.value];
    if (copy && !node_of[*copy])
      node_of[*copy] = node;
    else
      fresh.push_back(node);
  }
  // Each chosen node without an instance gets the lowest number that is neither assigned nor active.
  std::sort(fresh.begin(), fresh.end());
  std::uint32_t next = 0;
  for (const auto node : fresh) {
    const auto is_free = [&](std::uint32_t c) {
      return !node_of[c] && std::none_of(copy_at.begin(), copy_at.end(), [&](const auto& at) { return at == c; });
    };
    while (next < copies && !is_free(next)) ++next;
    std::uint32_t copy = next;
    if (copy >= copies)  // All unassigned instances are active on nodes that were not chosen. One of them moves.
      for (copy = 0; copy < copies && node_of[copy];) ++copy;
    if (copy < copies) node_of[copy] = node;
  }
  // Assign the primitives of each instance. In a cloned group, a member that cannot run stops all later members.
  for (std::uint32_t copy = 0; copy < copies; ++copy) {
    std::optional<ResourceIndex> stopped;
    for (const auto p : primitives) {
      const auto instance = facts_.resources[p].instances[copy];
      if (settle(instance)) {
        if (!places_[instance].wanted && !stopped) stopped = p;
        continue;
      }
      const auto of_member = node_of[copy] ? wishes_.lines[p][node_of[copy]->value].score() : Score(0);
      if (!node_of[copy])
        refuse(instance, Outcome::surplus);
      else if (stopped)
        refuse(instance, Outcome::member_stopped, stopped);
      else if (const bool fit = !by_capacity_ || fits(*node_of[copy], facts_.resources[p].utilization);
               !fit || alone[copy] || of_member.is_minus_infinity()) {
        refuse(instance, fit ? Outcome::no_node : Outcome::no_capacity);
        stopped = p;
      } else {
        put(instance, {*node_of[copy], decisions[node_of[copy]->value]}, clone);
      }
    }
  }
}

std::vector<Choosing::Choice> Choosing::choose_slots(ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                                                     const Line& line, const Line& own) {
  const auto& row = facts_.resources[clone];
  // The slots are occupied temporarily, so that each choice sees the earlier ones. put() occupies them permanently.
  const auto load = load_;
  const auto free = free_;
  std::vector<std::uint32_t> running(line.size()), taken(line.size());
  Sum sticky;
  for (const auto p : primitives) {
    const auto& options = facts_.resources[p].options;
    sticky.add(options.stickiness_given ? options.stickiness : Score(1));
  }
  std::uint32_t left = row.copies.max;
  for (const auto i : facts_.resources[primitives.front()].instances) {
    const auto& place = places_[i];
    if (place.is_held() && left > 0) {
      ++taken[place.wanted->value];
      --left;
    } else {
      for (const auto r : facts_.instances[i].active) ++running[facts_.records[r].node.value];
    }
  }
  Counted alone(facts_.resources.size(), true);
  const auto needed = needs_of(clone, alone);
  // Between equal scores, a node keeps the instances of a unique clone only up to an even share. With
  // resource-stickiness=0 the others spread out again when a node returns.
  std::uint32_t usable = 0;
  for (const auto n : facts_.nodes.indexes()) usable += takes(n) && own[n.value].score() >= Score(0) ? 1U : 0U;
  const std::uint32_t even_share =
      row.kind == ResourceKind::clone && usable > 0 ? (row.copies.max + usable - 1) / usable : row.copies.max;
  std::vector<Choice> slots;
  for (; left > 0; --left) {
    std::vector<bool> here(line.size());
    const auto now = [&](Line sum) {
      for (std::size_t n = 0; n < sum.size(); ++n) {
        here[n] = running[n] > 0 && (taken[n] < even_share || sticky.score() > Score(0));
        if (running[n] > 0) sum[n].add(sticky.score());
        if (taken[n] >= row.copies.node_max) sum[n].add(Score(-Score::infinity));
      }
      return sum;
    };
    auto choice = best(now(line), here, needed);
    if (!choice) choice = best(now(own), here, needed);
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
void Choosing::place_unique(ResourceIndex clone, const Line& line, const Line& own) {
  const auto& row = facts_.resources[clone];
  auto primitives = primitives_of(facts_, clone);
  if (row.kind == ResourceKind::bundle)
    std::erase_if(primitives, [&](ResourceIndex p) { return facts_.resources[p].part != Part::container; });
  auto slots = choose_slots(clone, primitives, line, own);
  const auto count = facts_.resources[primitives.front()].instances.count;
  // The score of one instance on a node: its own stickiness and bans, plus a positive promotion score.
  const auto wish = [&](std::uint32_t copy, NodeIndex node) {
    Sum sum;
    for (const auto p : primitives) {
      const auto instance = facts_.resources[p].instances[copy];
      for (const auto& [n, score] : wishes_.of_copies[instance])
        if (n == node) sum.add(score);
      if (row.copies.promotable) sum.add(std::max(Score(0), agent_score(facts_, instance, node).value_or(Score(0))));
    }
    return sum.score();
  };
  std::vector<std::optional<Choice>> chosen(count);
  const auto take = [&](std::uint32_t copy, std::size_t slot) {
    chosen[copy] = slots[slot];
    slots.erase(slots.begin() + static_cast<std::ptrdiff_t>(slot));
  };
  const auto is_open = [&](std::uint32_t copy) {
    const auto instance = facts_.resources[primitives.front()].instances[copy];
    return !chosen[copy] && !places_[instance].is_held() && !facts_.instances[instance].surplus;
  };
  std::vector<std::uint32_t> order(count);  // Active instances choose before stopped ones.
  std::iota(order.begin(), order.end(), 0U);
  std::stable_partition(order.begin(), order.end(), [&](std::uint32_t copy) {
    return !facts_.instances[facts_.resources[primitives.front()].instances[copy]].active.empty();
  });
  for (const auto copy : order) {
    const auto runs_on = present(facts_.resources[primitives.front()].instances[copy]);
    for (std::size_t s = 0; s < slots.size() && is_open(copy); ++s)
      if (runs_on[slots[s].node.value] && wish(copy, slots[s].node) >= Score(0)) take(copy, s);
  }
  // The remaining slots go to the instances with the highest scores for them.
  struct Pairing {
    std::uint32_t copy;
    NodeIndex node;
    Score score;
  };
  std::vector<NodeIndex> open_nodes;
  for (const Choice& slot : slots)
    if (std::find(open_nodes.begin(), open_nodes.end(), slot.node) == open_nodes.end()) open_nodes.push_back(slot.node);
  std::vector<Pairing> pairings;
  for (const auto copy : order)
    for (const auto node : open_nodes)
      if (is_open(copy)) pairings.push_back({copy, node, wish(copy, node)});
  std::stable_sort(pairings.begin(), pairings.end(),
                   [](const Pairing& a, const Pairing& b) { return a.score > b.score; });
  for (auto first = pairings.begin(); first != pairings.end();) {
    // Between nodes that an instance scores equally, it takes the earliest slot.
    const auto end = std::find_if(first, pairings.end(),
                                  [&](const Pairing& p) { return p.copy != first->copy || p.score != first->score; });
    for (std::size_t s = 0; s < slots.size() && is_open(first->copy); ++s)
      if (std::any_of(first, end, [&](const Pairing& p) { return p.node == slots[s].node; })) take(first->copy, s);
    first = end;
  }
  for (std::uint32_t copy = 0; copy < count; ++copy) {
    std::optional<ResourceIndex> stopped;
    for (const auto p : primitives) {
      const auto instance = facts_.resources[p].instances[copy];
      if (settle(instance)) {
        if (!places_[instance].wanted && !stopped) stopped = p;
        continue;
      }
      const auto& bans = wishes_.of_copies[instance];
      const bool banned = chosen[copy] && std::any_of(bans.begin(), bans.end(), [&](const NodeScore& s) {
                            return s.node == chosen[copy]->node && s.score.is_minus_infinity();
                          });
      if (!chosen[copy])
        refuse(instance, Outcome::surplus);
      else if (stopped)
        refuse(instance, Outcome::member_stopped, stopped);
      else if (banned)
        refuse(instance, Outcome::no_node);
      else
        put(instance, *chosen[copy], clone);
      if (banned && !stopped) stopped = p;
    }
  }
}

/// Places the containers like a unique clone. The address, the connection and the bundled primitive follow them.
void Choosing::place_bundle(ResourceIndex bundle) {
  const auto& row = facts_.resources[bundle];
  std::optional<ResourceIndex> parts[5];  // Indexed by Part.
  for (const auto part : row.children) parts[static_cast<std::size_t>(facts_.resources[part].part)] = part;
  const auto& [none, content, address, container, connection] = parts;
  if (!container) return;
  Counted counted(facts_.resources.size());
  auto line = total(bundle, counted, &journal_);
  // A connection can run only on a cluster node, so a container that has one prefers cluster nodes by 10,000.
  for (const auto n : Range<NodeIndex>{0, connection ? facts_.nodes.next().value : 0})
    if (facts_.nodes[n].kind != NodeKind::member) line[n.value].add(Score(-10'000));
  place_unique(bundle, line, without_followers(bundle));
  tell_scores_of_copies(bundle, {*container});
  for (const auto i : facts_.resources[*container].instances) {
    const auto copy = facts_.instances[i].copy;
    const auto host = places_[i].wanted;
    for (const auto part : {address, connection}) {
      if (!part) continue;
      const auto instance = facts_.resources[*part].instances[copy];
      if (settle(instance)) continue;
      // If the container is on a remote or guest node, its connection runs beside the connection of that node.
      if (const auto link = host && part == connection ? facts_.nodes[*host].connection : std::nullopt) {
        put(instance, {places_[*link].wanted.value_or(*host)}, *part);
        continue;
      }
      if (host) {
        put(instance, {*host}, *container);
        if (part == address) tell_follower(instance, *container, *host);
        if (part == connection)
          journal_.push_back({*part, *host, Question::place, ScoreCause::leader, Score(10'000), copy, container, 0});
        continue;
      }
      refuse(instance, Outcome::leader_stopped, container);
      // The unplaced connection still adds to the load of its best node. Pacemaker counts it too, and later ties would
      // otherwise be broken differently.
      if (part == connection)
        if (const auto near = best(wishes_.lines[*part], present(instance), {})) ++load_[near->node.value];
    }
    if (!content) continue;
    const auto instance = facts_.resources[*content].instances[copy];
    if (settle(instance)) continue;
    const auto inside = facts_.instances[facts_.resources[*connection].instances[copy]].makes;
    if (!host || !inside)
      refuse(instance, Outcome::leader_stopped, container);
    else if (!takes(*inside) || wishes_.lines[*content][inside->value].score() < Score(0))
      refuse(instance, Outcome::no_node);
    else {
      put(instance, {*inside}, *content);
      journal_.push_back(
          {*content, *inside, Question::place, ScoreCause::leader, Score(Score::infinity), copy, container, 0});
    }
  }
  if (row.copies.promotable && content) promote(bundle);
}

}  // namespace relevo::scheduler
