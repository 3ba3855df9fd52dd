// Collects the changes of all transitions, and removes those that the cluster would make anyway.
#include "resmgr/forecast/effects.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "common/message/codes/forecast.hpp"
#include "common/message/codes/scheduler.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::forecast {
namespace {

Change change_of(const scheduler::Plan& plan, const scheduler::Placement& placement) {
  const auto node_name = [&](std::uint32_t node) { return node == scheduler::no_entry ? "" : plan.nodes[node].name; };
  const auto& resource = plan.resources[placement.resource];
  return {resource.instance,
          node_name(placement.from),
          node_name(placement.to),
          placement.verdict,
          scheduler::reason_message(plan, placement),
          scheduler::details_message(plan, placement),
          resource.inside,
          placement.blocked,
          placement.hold != scheduler::no_entry};
}

/// The instances of an anonymous clone get other numbers in each plan, so the node identifies a change.
std::pair<std::string, std::string> key_of(const Change& change) {
  return {std::string(model::primitive_id(change.resource)), change.to.empty() ? change.from : change.to};
}

class ChangeList {
 public:
  void add(const scheduler::Plan& plan, bool only_blocked) {
    for (const auto& placement : plan.placements) {
      if (placement.verdict == scheduler::Verdict::leave || (only_blocked && !placement.blocked)) continue;
      // The warning about quorum explains this for all resources at once.
      if (placement.blocked && placement.from == scheduler::no_entry &&
          placement.because.why == scheduler::Why::no_quorum)
        continue;
      add(change_of(plan, placement));
    }
  }
  [[nodiscard]] std::vector<Change> take() { return std::move(all_); }

 private:
  void add(Change change) {
    const auto key = key_of(change);
    const auto found = blocked_.find(key);
    if (found == blocked_.end()) {
      if (change.is_blocked) blocked_.emplace(key, all_.size());
      all_.push_back(std::move(change));
      return;
    }
    // A later plan repeats a change that was blocked. The first entry still knows where the resource came from.
    auto& first = all_[found->second];
    if (change.is_blocked || !first.is_held) {
      first.reason = std::move(change.reason);
      first.is_held = change.is_held;
    }
    first.is_blocked = change.is_blocked;
    if (!first.is_blocked) blocked_.erase(found);
  }

  std::vector<Change> all_;
  std::map<std::pair<std::string, std::string>, std::size_t> blocked_;  ///< positions in `all_`
};

/// Completes the changes for the instances that end with their node. No plan stops those.
void add_lost_instances(const Running& before, const Forecast& outcome, std::vector<Change>& changes) {
  std::set<std::pair<std::string, std::string>> listed;
  std::multimap<std::string, std::size_t> starts;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const std::string primitive(model::primitive_id(changes[i].resource));
    listed.emplace(primitive, changes[i].from);
    if (changes[i].verdict == scheduler::Verdict::start) starts.emplace(primitive, i);
  }
  for (const auto& [primitive, locations] : before)
    for (const auto& node : locations.active) {
      if ((!outcome.fenced.contains(node) && !outcome.reset.contains(node)) || listed.contains({primitive, node}))
        continue;
      if (const auto start = starts.find(primitive); start != starts.end()) {
        auto& change = changes[start->second];
        change.verdict = scheduler::Verdict::move;
        change.from = node;
        change.details = msg::scheduler::details_move(node, change.to);
        starts.erase(start);
      } else {
        changes.push_back({primitive, node, "", scheduler::Verdict::stop, msg::scheduler::node_lost(node),
                           msg::scheduler::details_node(node)});
      }
    }
}

}  // namespace

std::vector<Change> changes_of(const Forecast& forecast) {
  ChangeList list;
  for (const auto& transition : forecast.transitions) list.add(transition.plan, false);
  list.add(forecast.last_plan, true);
  return list.take();
}

Result<Effects> effects_of(const cib::Document& before, const cib::Document& after, const Conditions& conditions,
                           const std::vector<SimulatedEvent>& events) {
  auto outcome = predict(after, conditions, events);
  if (!outcome) return pass(outcome.error());
  const auto anyway = predict(before, conditions);
  if (!anyway) return pass(anyway.error());
  Effects effects{changes_of(*outcome), warnings_of(*outcome), std::move(*outcome)};

  // The recovery after a requested fence is always listed. The cluster may be trying the same fence, and its attempts
  // would otherwise change the list while the user reads it.
  const bool has_fence = std::ranges::any_of(events, [](const SimulatedEvent& event) {
    return event.kind == EventKind::fence || event.kind == EventKind::confirm;
  });
  if (!has_fence) {
    const auto identity = [](const Change& one) {
      return std::tuple(key_of(one), one.verdict, one.details, one.is_blocked);
    };
    std::set<decltype(identity(Change()))> known;
    for (const auto& change : changes_of(*anyway)) known.insert(identity(change));
    std::erase_if(effects.changes, [&](const Change& change) { return known.contains(identity(change)); });
    const auto known_warnings = warnings_of(*anyway);
    std::erase_if(effects.warnings,
                  [&](const UserMessage& one) { return std::ranges::count(known_warnings, one) > 0; });
    for (const auto& node : effects.outcome.fenced)
      if (!anyway->fenced.contains(node)) effects.warnings.push_back(msg::forecast::node_fenced(node));
  }
  if (has_fence || !effects.outcome.reset.empty()) {
    const auto cluster = scheduler::read_cluster_state(before, conditions.now.at, conditions.now.utc_offset);
    Running recorded;
    for (const auto& history : cluster.histories)
      if (is_active(history.role))
        recorded[std::string(cluster.resources[history.resource].id)].active.emplace(cluster.nodes[history.node].name);
    add_lost_instances(recorded, effects.outcome, effects.changes);
  }
  if (!effects.outcome.is_stable) effects.warnings.push_back(msg::forecast::unstable());
  return effects;
}

Result<Effects> effects_in_sequence(const cib::Document& document,
                                    const std::vector<std::vector<cib::Operation>>& edits,
                                    const Conditions& conditions) {
  if (edits.empty()) return effects_of(document, document, conditions);
  Effects all{{}, {}, {document.clone()}};
  for (const auto& operations : edits) {
    const auto changed = cib::apply(all.outcome.document, {operations, "", "", "", conditions.now.at});
    if (!changed) return pass(changed.error());
    auto step = effects_of(all.outcome.document, changed->document, conditions);
    if (!step) return pass(step.error());
    all.changes.insert(all.changes.end(), step->changes.begin(), step->changes.end());
    for (const auto& warning : step->warnings)
      if (std::ranges::count(all.warnings, warning) == 0) all.warnings.push_back(warning);
    all.outcome = std::move(step->outcome);
  }
  return all;
}

}  // namespace relevo::forecast
