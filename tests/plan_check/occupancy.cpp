// See occupancy.hpp.
#include "tests/plan_check/occupancy.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

namespace relevo::plan_check {
namespace {

class OccupancyBuilder {
 public:
  OccupancyBuilder(const Cluster& cluster, const Graph& graph) : cluster_(cluster), graph_(graph) {
    for (StepId id = 0; id < graph.steps().size(); ++id)
      if (const Step& step = graph.steps()[id]; step.runnable)
        steps_[{step.task, cluster.normalized(step.resource), step.node}].push_back(id);
  }

  Occupancy build() {
    for (const Presence& presence : cluster_.presences) add_history(presence);
    for (StepId id = 0; id < graph_.steps().size(); ++id)
      if (graph_.steps()[id].runnable) add_step(id);
    return std::move(result_);
  }

 private:
  void append(const std::string& task, const std::string& name, const std::string& node,
              std::vector<StepId>& to) const {
    if (const auto found = steps_.find({task, name, node}); found != steps_.end())
      to.insert(to.end(), found->second.begin(), found->second.end());
  }

  /// A probe counts as an end: if it finds the resource active, the plan is aborted before the next step.
  [[nodiscard]] std::vector<StepId> ends_of(const std::string& name, const std::string& node, int depth = 0) const {
    std::vector<StepId> ends;
    append("stop", name, node, ends);
    append("probe", name, node, ends);
    append("fence", "", node, ends);
    if (const std::string around = get(cluster_.primitive(name).meta, "container"); !around.empty())
      append("stop", around, node, ends);
    const std::string& container = cluster_.node(node).container;
    if (container.empty() || depth > 1) return ends;
    for (const Presence& host : cluster_.presences)
      if (host.name == container && host.may_run)
        for (const StepId end : ends_of(container, host.node, depth + 1)) ends.push_back(end);
    return ends;
  }

  void add_history(const Presence& presence) {
    if (!presence.may_run) return;
    Period period{presence.name,
                  presence.resource,
                  presence.node,
                  std::nullopt,
                  ends_of(presence.name, presence.node),
                  &presence,
                  ""};
    result_.active.push_back(period);
    if (!presence.may_be_promoted) return;
    append("demote", presence.name, presence.node, period.ends);
    result_.promoted.push_back(std::move(period));
  }

  void add_step(StepId id) {
    const Step& step = graph_.steps()[id];
    const bool leaves = step.task == "migrate_to", arrives = step.task == "migrate_from";
    if (step.task != "start" && step.task != "promote" && !leaves && !arrives) return;
    Period period;
    period.name = cluster_.normalized(step.resource);
    period.resource = without_instance(period.name);
    period.node = leaves ? step.peer : step.node;
    period.migration_source = leaves ? step.node : arrives ? step.peer : "";
    period.begins = id;
    // A step that repeats a pending operation, or completes a migration, adds nothing to what may be active.
    std::vector<Period>& periods = step.task == "promote" ? result_.promoted : result_.active;
    // A probe on the target proves nothing if the resource can arrive after it.
    const auto is_inconclusive = [&](StepId end) {
      return graph_.steps()[end].task == "probe" && !graph_.precedes(end, id);
    };
    for (Period& other : periods)
      if (leaves && other.name == period.name && other.node == period.node) std::erase_if(other.ends, is_inconclusive);
    const bool continues = std::any_of(periods.begin(), periods.end(), [&](const Period& other) {
      // The resource may leave the target again after the migration has been completed.
      const auto is_later = [&](StepId end) { return (leaves || arrives) && graph_.precedes(id, end); };
      return other.name == period.name && other.node == period.node && std::ranges::all_of(other.ends, is_later);
    });
    if (!continues) periods.push_back(std::move(period));
  }

  const Cluster& cluster_;
  const Graph& graph_;
  std::map<std::tuple<std::string, std::string, std::string>, std::vector<StepId>> steps_;
  Occupancy result_;
};

using PeriodSet = std::set<std::size_t>;

}  // namespace

Occupancy find_occupancy(const Cluster& cluster, const Graph& graph) {
  return OccupancyBuilder(cluster, graph).build();
}

bool ends_before(const Graph& graph, const Period& period, StepId step) {
  return std::any_of(period.ends.begin(), period.ends.end(), [&](StepId end) { return graph.precedes(end, step); });
}

// The worst order delays every stop for as long as the graph allows. Each new period forces a set of old periods to
// have ended, so the candidates for the worst moment are the unions of those sets. There are few distinct unions in
// practice. Every reported state is reachable, even if the search ends early.
std::optional<std::string> find_excess(const Graph& graph, const std::vector<Period>& periods, std::int64_t limit) {
  constexpr std::size_t most_candidates = 1024;
  std::map<std::size_t, PeriodSet> forced;  // by new period
  for (std::size_t fresh = 0; fresh < periods.size(); ++fresh) {
    if (!periods[fresh].begins) continue;
    PeriodSet& ended = forced[fresh];
    for (std::size_t old = 0; old < periods.size(); ++old) {
      // A live migration moves one instance. It does not make a second one.
      const bool moves =
          periods[old].name == periods[fresh].name && periods[old].node == periods[fresh].migration_source;
      if (!periods[old].begins && (moves || ends_before(graph, periods[old], *periods[fresh].begins)))
        ended.insert(old);
    }
  }
  std::set<PeriodSet> candidates;
  for (const auto& [fresh, ended] : forced) {
    std::set<PeriodSet> unions{ended};
    if (candidates.size() < most_candidates)
      for (PeriodSet other : candidates) {
        other.insert(ended.begin(), ended.end());
        unions.insert(std::move(other));
      }
    candidates.merge(unions);
  }
  for (const PeriodSet& ended : candidates) {
    std::int64_t total = 0;
    std::string who;
    const auto has_begun = [&](std::size_t i) { return std::ranges::includes(ended, forced[i]); };
    // A second migration moves the instance that the first one has brought.
    const auto has_moved_on = [&](const Period& period) {
      return std::ranges::any_of(forced, [&](const auto& entry) {
        const Period& next = periods[entry.first];
        return next.name == period.name && next.migration_source == period.node && has_begun(entry.first) &&
               graph.precedes(*period.begins, *next.begins);
      });
    };
    for (std::size_t i = 0; i < periods.size(); ++i) {
      const Period& period = periods[i];
      const bool holds = period.begins ? has_begun(i) && !has_moved_on(period) : !ended.contains(i);
      if (!holds) continue;
      total += period.weight;
      who += who.empty() ? "" : ", ";
      who +=
          period.begins ? describe(graph.steps()[*period.begins]) : fmt::format("{} on {}", period.name, period.node);
    }
    if (total > limit) return fmt::format("{} exceeds the limit of {}: {}", total, limit, who);
  }
  return std::nullopt;
}

}  // namespace relevo::plan_check
