// The checks of verify() for contradictory constraints and for cycles of order constraints.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "resmgr/advice/verify_parts.hpp"

namespace relevo::advice {

using namespace scheduler;

// ---- contradictions

void find_contradictions(const Facts& facts, Findings& findings) {
  const auto name = [&](ResourceIndex resource) { return facts.resources[resource].id; };
  for (std::uint32_t i = 0; i < facts.colocations.size(); ++i)
    for (std::uint32_t j = i + 1; j < facts.colocations.size(); ++j) {
      const auto &a = facts.colocations[ColocationIndex(i)], &b = facts.colocations[ColocationIndex(j)];
      const bool same = (a.follower == b.follower && a.leader == b.leader && a.follower_role == b.follower_role &&
                         a.leader_role == b.leader_role) ||
                        (a.follower == b.leader && a.leader == b.follower && a.follower_role == b.leader_role &&
                         a.leader_role == b.follower_role);
      if (same && a.node_attribute == b.node_attribute &&
          ((a.score.is_plus_infinity() && b.score.is_minus_infinity()) ||
           (a.score.is_minus_infinity() && b.score.is_plus_infinity())))
        findings.push_back(
            {Level::warning, FindingCode::contradiction, std::string(a.id),
             fmt::format("rsc_colocation \"{}\" and \"{}\" contradict each other: one wants {} and {} on one node, the "
                         "other on different ones",
                         a.id, b.id, name(a.follower), name(a.leader))});
    }
  // For each resource and node: the first constraint with INFINITY, and the first with -INFINITY.
  std::map<std::pair<ResourceIndex, NodeIndex>, std::pair<std::string_view, std::string_view>> bound;
  for (const auto& location : facts.locations)
    for (const auto& one : location.scores) {
      auto& [must, must_not] = bound[{location.resource, one.node}];
      if (location.role != Role::started) continue;
      if (one.score.is_plus_infinity() && must.empty()) must = location.id;
      if (one.score.is_minus_infinity() && must_not.empty()) must_not = location.id;
    }
  for (const auto& [where, ids] : bound)
    if (!ids.first.empty() && !ids.second.empty())
      findings.push_back({Level::warning, FindingCode::contradiction, std::string(ids.first),
                          fmt::format("rsc_location \"{}\" and \"{}\" contradict each other: one gives {} INFINITY on "
                                      "{}, the other -INFINITY; -INFINITY wins",
                                      ids.first, ids.second, name(where.first), facts.nodes[where.second].name)});
}

// ---- ordering cycles

namespace {

/// The vertices of the graph for one resource, in order. The actions of its members lie between the begin and the end.
enum Moment : std::uint32_t { start_begins, start_ends, promote_begins, promote_ends, moments };

/// The graph of the start and promote orderings, explicit and implicit. Stop and demote orderings are not included.
class OrderGraph {
 public:
  explicit OrderGraph(const Facts& facts) : facts_(facts), links_(facts.resources.size() * moments) {
    for (std::uint32_t i = 0; i < facts.resources.size(); ++i) put_resource(ResourceIndex(i));
    for (const auto& order : facts.orders)
      if (order.kind != OrderKind::serialize) put_order(order);
  }

  void report(Findings& findings) {
    state_.assign(links_.size(), 0);
    for (std::uint32_t at = 0; at < links_.size(); ++at) visit(at, findings);
  }

 private:
  struct Link {
    std::uint32_t to;
    std::string_view constraint;  ///< empty for an implicit ordering
  };
  static std::uint32_t at(ResourceIndex resource, Moment moment) { return resource.value * moments + moment; }
  void link(ResourceIndex a, Moment x, ResourceIndex b, Moment y, std::string_view why = {}) {
    links_[at(a, x)].push_back({at(b, y), why});
  }

  void put_resource(ResourceIndex resource) {
    const auto& row = facts_.resources[resource];
    for (const auto moment : {start_begins, start_ends, promote_begins})
      link(resource, moment, resource, static_cast<Moment>(moment + 1));
    std::optional<ResourceIndex> before;
    for (const auto child : row.children) {
      for (const auto moment : {start_begins, promote_begins}) {
        link(resource, moment, child, moment);
        link(child, static_cast<Moment>(moment + 1), resource, static_cast<Moment>(moment + 1));
      }
      if (before && row.kind == ResourceKind::group && row.ordered) link(*before, start_ends, child, start_begins);
      before = child;
    }
  }

  static std::optional<Moment> begin_of(AgentTask task) {
    if (task == AgentTask::start) return start_begins;
    if (task == AgentTask::promote) return promote_begins;
    return {};
  }

  void put_order(const Order& order) {
    for (std::size_t i = 0; i < order.sets.size(); ++i) {
      const auto& set = order.sets[i];
      const auto own = begin_of(set.task);
      if (!own) continue;
      for (std::size_t m = 1; set.sequential && m < set.members.size(); ++m)
        link(set.members[m - 1], static_cast<Moment>(*own + 1), set.members[m], *own, order.id);
      if (i + 1 == order.sets.size()) continue;
      const auto next = begin_of(order.sets[i + 1].task);
      for (const auto first : set.members)
        for (const auto then : order.sets[i + 1].members)
          if (next) link(first, static_cast<Moment>(*own + 1), then, *next, order.id);
    }
  }

  /// Searches depth-first for cycles. It uses an explicit stack, because a large CIB could overflow the call stack.
  void visit(std::uint32_t start, Findings& findings) {
    if (state_[start] != 0) return;
    std::vector<std::pair<std::uint32_t, std::size_t>> path = {{start, 0}};
    state_[start] = 1;
    while (!path.empty()) {
      auto& [here, next] = path.back();
      if (next == links_[here].size()) {
        state_[here] = 2;
        path.pop_back();
        continue;
      }
      const auto to = links_[here][next++].to;
      if (state_[to] == 1) tell(path, to, findings);
      if (state_[to] != 0) continue;
      state_[to] = 1;
      path.emplace_back(to, 0);
    }
  }

  [[nodiscard]] std::string moment(std::uint32_t at) const {
    return fmt::format("{} of {}", at % moments < promote_begins ? "start" : "promotion",
                       facts_.resources[ResourceIndex(at / moments)].id);
  }

  /// Reports the cycle that consists of `path` from the vertex `back_to` onward.
  void tell(const std::vector<std::pair<std::uint32_t, std::size_t>>& path, std::uint32_t back_to, Findings& findings) {
    const auto begin = std::find_if(path.begin(), path.end(), [&](const auto& step) { return step.first == back_to; });
    std::string way;
    std::set<std::string_view> constraints;
    // Implicit orderings, such as those within a group, can lie between two constraints. Only their ends are shown.
    std::string last;
    for (auto step = begin; step != path.end(); ++step) {
      const auto& link = links_[step->first][step->second - 1];
      if (link.constraint.empty()) continue;
      constraints.insert(link.constraint);
      if (moment(step->first) != last) way += (way.empty() ? "" : " -> ") + moment(step->first);
      last = moment(link.to);
      way += fmt::format(" -> {} (\"{}\")", last, link.constraint);
    }
    if (constraints.empty()) return;
    findings.push_back({Level::warning, FindingCode::order_loop, std::string(*constraints.begin()),
                        fmt::format("rsc_order \"{}\": they wait for each other in a circle: {}",
                                    fmt::join(constraints, "\", \""), way)});
  }

  const Facts& facts_;
  std::vector<std::vector<Link>> links_;
  std::vector<std::uint8_t> state_;  ///< by vertex: 0 not visited, 1 on the current path, 2 finished
};

}  // namespace

void find_order_loops(const Facts& facts, Findings& findings) { OrderGraph(facts).report(findings); }

}  // namespace relevo::advice
