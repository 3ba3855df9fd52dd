// The checks of verify() for contradictory constraints and for cycles of order constraints.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "common/message/codes/verify.hpp"
#include "resmgr/explain/verify_parts.hpp"

namespace relevo::explain {

using namespace scheduler;

// ---- contradictions

void find_contradictions(const ClusterState& cluster, Findings& findings) {
  const auto name = [&](ResourceIndex resource) { return cluster.resources[resource].id; };
  for (std::uint32_t i = 0; i < cluster.colocations.size(); ++i)
    for (std::uint32_t j = i + 1; j < cluster.colocations.size(); ++j) {
      const auto &a = cluster.colocations[ColocationIndex(i)], &b = cluster.colocations[ColocationIndex(j)];
      const bool same = (a.dependent == b.dependent && a.primary == b.primary && a.dependent_role == b.dependent_role &&
                         a.primary_role == b.primary_role) ||
                        (a.dependent == b.primary && a.primary == b.dependent && a.dependent_role == b.primary_role &&
                         a.primary_role == b.dependent_role);
      if (same && a.node_attribute == b.node_attribute &&
          ((a.score.is_plus_infinity() && b.score.is_minus_infinity()) ||
           (a.score.is_minus_infinity() && b.score.is_plus_infinity())))
        findings.push_back({Level::warning, FindingCode::contradiction, std::string(a.id),
                            msg::verify::colocation_conflict(a.id, b.id, name(a.dependent), name(a.primary))});
    }
  // For each resource and node: the first constraint with INFINITY, and the first with -INFINITY.
  std::map<std::pair<ResourceIndex, NodeIndex>, std::pair<std::string_view, std::string_view>> mandatory;
  for (const auto& location : cluster.locations)
    for (const auto& one : location.scores) {
      auto& [must, must_not] = mandatory[{location.resource, one.node}];
      if (location.role != Role::started) continue;
      if (one.score.is_plus_infinity() && must.empty()) must = location.id;
      if (one.score.is_minus_infinity() && must_not.empty()) must_not = location.id;
    }
  for (const auto& [where, ids] : mandatory)
    if (!ids.first.empty() && !ids.second.empty())
      findings.push_back(
          {Level::warning, FindingCode::contradiction, std::string(ids.first),
           msg::verify::location_conflict(ids.first, ids.second, name(where.first), cluster.nodes[where.second].name)});
}

// ---- ordering cycles

namespace {

/// The vertices of the graph for one resource, in order. The actions of its members lie between the begin and the end.
enum Phase : std::uint32_t { start_begins, start_ends, promote_begins, promote_ends, phase_count };

/// The graph of the start and promote orderings, explicit and implicit. Stop and demote orderings are not included.
class OrderGraph {
 public:
  explicit OrderGraph(const ClusterState& cluster) : cluster_(cluster), links_(cluster.resources.size() * phase_count) {
    for (std::uint32_t i = 0; i < cluster.resources.size(); ++i) put_resource(ResourceIndex(i));
    for (const auto& order : cluster.orders)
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
  static std::uint32_t at(ResourceIndex resource, Phase moment) { return resource.value * phase_count + moment; }
  void link(ResourceIndex a, Phase x, ResourceIndex b, Phase y, std::string_view why = {}) {
    links_[at(a, x)].push_back({at(b, y), why});
  }

  void put_resource(ResourceIndex resource) {
    const auto& row = cluster_.resources[resource];
    for (const auto moment : {start_begins, start_ends, promote_begins})
      link(resource, moment, resource, static_cast<Phase>(moment + 1));
    std::optional<ResourceIndex> before;
    for (const auto child : row.children) {
      for (const auto moment : {start_begins, promote_begins}) {
        link(resource, moment, child, moment);
        link(child, static_cast<Phase>(moment + 1), resource, static_cast<Phase>(moment + 1));
      }
      if (before && row.kind == ResourceKind::group && row.ordered) link(*before, start_ends, child, start_begins);
      before = child;
    }
  }

  static std::optional<Phase> begin_of(AgentTask task) {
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
        link(set.members[m - 1], static_cast<Phase>(*own + 1), set.members[m], *own, order.id);
      if (i + 1 == order.sets.size()) continue;
      const auto next = begin_of(order.sets[i + 1].task);
      for (const auto first : set.members)
        for (const auto then : order.sets[i + 1].members)
          if (next) link(first, static_cast<Phase>(*own + 1), then, *next, order.id);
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
      if (state_[to] == 1) report_cycle(path, to, findings);
      if (state_[to] != 0) continue;
      state_[to] = 1;
      path.emplace_back(to, 0);
    }
  }

  [[nodiscard]] UserMessage vertex_name(std::uint32_t at) const {
    const auto resource = cluster_.resources[ResourceIndex(at / phase_count)].id;
    return at % phase_count < promote_begins ? msg::verify::cycle_start(resource)
                                             : msg::verify::cycle_promotion(resource);
  }

  /// Reports the cycle that consists of `path` from the vertex `back_to` onward.
  void report_cycle(const std::vector<std::pair<std::uint32_t, std::size_t>>& path, std::uint32_t back_to,
                    Findings& findings) {
    const auto begin = std::find_if(path.begin(), path.end(), [&](const auto& step) { return step.first == back_to; });
    std::vector<UserMessage> cycle;
    std::set<std::string_view> constraints;
    // Implicit orderings, such as those within a group, can lie between two constraints. Only their ends are shown.
    UserMessage last;
    for (auto step = begin; step != path.end(); ++step) {
      const auto& link = links_[step->first][step->second - 1];
      if (link.constraint.empty()) continue;
      constraints.insert(link.constraint);
      if (vertex_name(step->first) != last) cycle.push_back(vertex_name(step->first));
      last = vertex_name(link.to);
      cycle.push_back(msg::verify::cycle_step(last, link.constraint));
    }
    if (constraints.empty()) return;
    findings.push_back(
        {Level::warning, FindingCode::order_loop, std::string(*constraints.begin()),
         msg::verify::order_cycle(fmt::to_string(fmt::join(constraints, "\", \"")), join_messages(cycle, " -> "))});
  }

  const ClusterState& cluster_;
  std::vector<std::vector<Link>> links_;
  std::vector<std::uint8_t> state_;  ///< by vertex: 0 not visited, 1 on the current path, 2 finished
};

}  // namespace

void find_order_loops(const ClusterState& cluster, Findings& findings) { OrderGraph(cluster).report(findings); }

}  // namespace relevo::explain
