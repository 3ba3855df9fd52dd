// Turns the scheduler's scores into explanations. It makes no decisions: the scheduler's ledger has every contribution.
#include "resmgr/advice/explain.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "common/base/text.hpp"
#include "resmgr/advice/words.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::advice {
namespace {

using namespace scheduler;

/// Builds the explanation of one instance. Without a plan, it omits the verdict and the blocked actions.
class Teller {
 public:
  Teller(const Facts& facts, const Places& places, const Plan* plan) : facts_(facts), places_(places), plan_(plan) {}

  Explanation tell(InstanceIndex at) const {
    const auto& instance = facts_.instances[at];
    const auto& place = places_.places[at];
    Explanation told;
    told.instance = at;
    told.resource = instance.name;
    told.outcome = place.outcome;
    const bool promotable = facts_.resources[instance.resource].copies.promotable;
    told.role = shown(place.role_now, promotable);
    told.next_role = place.wanted ? shown(place.role_wanted, promotable) : "Stopped";
    for (std::uint32_t n = 0; n < facts_.nodes.size(); ++n) told.nodes.push_back(node(at, NodeIndex(n)));
    std::stable_sort(told.nodes.begin(), told.nodes.end(), [](const auto& a, const auto& b) {
      if (a.chosen != b.chosen) return a.chosen;
      return a.unusable.empty() != b.unusable.empty() ? a.unusable.empty() : a.score > b.score;
    });
    settle(place, told);
    told.failures = failures(at);
    if (promotable && place.wanted) {
      told.promotion = places_.ledger.total(instance.resource, instance.copy, *place.wanted, Question::promotion);
      told.promotion_reasons = reasons(instance, *place.wanted, Question::promotion);
    }
    if (plan_ != nullptr) look_at_plan(at, told);
    return told;
  }

 private:
  static std::string_view shown(Role role, bool promotable) {
    return role_word(role == Role::started && promotable ? Role::unpromoted : role);
  }
  [[nodiscard]] std::string name(NodeIndex node) const { return std::string(facts_.nodes[node].name); }
  [[nodiscard]] std::string name(std::optional<ResourceIndex> resource) const {
    return resource ? std::string(facts_.resources[*resource].id) : std::string();
  }

  // ---- planned actions

  void look_at_plan(InstanceIndex at, Explanation& told) const {
    for (const auto& placement : plan_->placements)
      if (placement.resource == at.value) told.verdict = verdict_text(*plan_, placement);
    for (const auto& action : plan_->actions)
      if (!action.runnable && action.resource == at.value && action.task != Task::milestone)
        told.cannot_run.push_back(fmt::format("{}{}", action_name(*plan_, action), blocker(action)));
  }

  /// Returns `: REASON` for an action that cannot run, or an empty string if no reason is known.
  [[nodiscard]] std::string blocker(const Action& action) const {
    const auto own = text_of(*plan_, blocked_because(*plan_, action));
    return own.empty() ? "" : ": " + own;
  }

  // ---- the deciding factor

  /// Fills in `decided_by`, and `settled` with the scores of the chosen node and the runner-up.
  void settle(const Place& place, Explanation& told) const {
    told.decided_by = decision(place);
    told.settled = told.decided_by;
    if (place.outcome != Outcome::best || told.nodes.empty() || !told.nodes.front().chosen) return;
    const auto& chosen = told.nodes.front();
    told.settled = fmt::format("{}: {}", chosen.node, told.decided_by);
    if (place.decided_by == Decision::only_node || place.decided_by == Decision::none) return;
    const auto next = std::find_if(told.nodes.begin() + 1, told.nodes.end(),
                                   [](const auto& one) { return one.unusable.empty() && one.score.value >= 0; });
    // An enclosing clone or group may have chosen the node by other scores. Show them only if they fit the reason.
    const bool fits = next != told.nodes.end() &&
                      (place.decided_by == Decision::score ? next->score < chosen.score : next->score == chosen.score);
    if (fits)
      fmt::format_to(std::back_inserter(told.settled), " ({}; next: {} with {})", to_string(chosen.score), next->node,
                     to_string(next->score));
  }

  [[nodiscard]] static std::string_view word(Decision decision) {
    switch (decision) {
      case Decision::none:
      case Decision::only_node:
        return "the only node that can run it";
      case Decision::score:
        return "the highest score";
      case Decision::capacity:
        return "equal scores, more free capacity";
      case Decision::load:
        return "equal scores, fewer resources";
      case Decision::runs_there:
        return "equal in everything else, and it runs there";
      case Decision::name:
        return "equal in everything: the first by name";
    }
    return "";
  }

  [[nodiscard]] std::string decision(const Place& place) const {
    switch (place.outcome) {
      case Outcome::best:
        return std::string(word(place.decided_by));
      case Outcome::stays_unmanaged:
        return "it is not managed and stays where it is";
      case Outcome::stays_blocked:
        return "a failure blocks it until it is cleaned up";
      case Outcome::stays_pending:
        return "its node cannot be reached, and is not fenced now";
      case Outcome::disabled:
        return "it is disabled";
      case Outcome::orphan:
        return "it is not configured any more";
      case Outcome::surplus:
        return "there are more copies than nodes for them, or than wanted";
      case Outcome::no_quorum:
        return "this part of the cluster has no quorum";
      case Outcome::failed:
        return "it failed, and the configuration says that it shall stay stopped then";
      case Outcome::no_node:
        return "no node can run it";
      case Outcome::no_capacity:
        return "no node that could run it has enough free capacity";
      case Outcome::leader_stopped:
        return fmt::format("{} does not run, and it must be where that is", name(place.because_of));
      case Outcome::member_stopped:
        return fmt::format("{}, which stands before it in its group, does not run", name(place.because_of));
      case Outcome::not_wanted:
        return "nothing asks for it";
    }
    return {};
  }

  // ---- scores

  [[nodiscard]] NodeAnswer node(InstanceIndex at, NodeIndex index) const {
    const auto& instance = facts_.instances[at];
    const auto& place = places_.places[at];
    NodeAnswer answer;
    answer.node = name(index);
    answer.score = places_.ledger.total(instance.resource, instance.copy, index);
    answer.reasons = reasons(instance, index, Question::place);
    if (!places_.fates[index].takes_resources) answer.unusable = unusable(facts_.nodes[index]);
    answer.chosen = place.wanted == index;
    answer.runs_here = place.now == index;
    return answer;
  }

  [[nodiscard]] std::vector<Reason> reasons(const Instance& instance, NodeIndex node, Question question) const {
    std::vector<Reason> all;
    for (const auto& one : contributions(instance, node, question)) {
      Reason reason{cause_word(one.because), one.score, constraint(one), {}, {}};
      reason.text = sentence(one, instance, reason.constraint);
      reason.subject = one.because == ScoreCause::ticket ? ticket(one)
                       : reason.constraint.empty()       ? name(one.other)
                                                         : reason.constraint;
      all.push_back(std::move(reason));
    }
    std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.score < b.score; });
    return all;
  }

  /// Returns the contributions to a score. A contribution from the enclosing clone is replaced by its own parts, if
  /// they add up to the same score.
  [[nodiscard]] std::vector<Contribution> contributions(const Instance& instance, NodeIndex node,
                                                        Question question) const {
    std::vector<Contribution> all;
    for (const auto& one : places_.ledger.contributions(instance.resource, instance.copy, node, question)) {
      std::vector<Contribution> inner;
      if (one.because == ScoreCause::whole && one.other)
        inner = places_.ledger.contributions(*one.other, instance.copy, node, question);
      Sum sum;
      for (const auto& each : inner) sum.add(each.score);
      if (inner.empty() || sum.score() != one.score) inner = {one};
      all.insert(all.end(), inner.begin(), inner.end());
    }
    return all;
  }

  /// Returns whether a contribution comes from the implicit colocation between the members of a group.
  [[nodiscard]] bool is_group_mate(const Contribution& one) const {
    if (!one.other) return false;
    const auto parent = facts_.resources[one.resource].parent;
    return parent && parent == facts_.resources[*one.other].parent &&
           facts_.resources[*parent].kind == ResourceKind::group;
  }

  /// Returns the ID of the constraint that causes a contribution, or an empty string.
  [[nodiscard]] std::string constraint(const Contribution& one) const {
    if (is_group_mate(one)) return {};
    switch (one.because) {
      case ScoreCause::location:
        return std::string(facts_.locations[LocationIndex(one.cause)].id);
      case ScoreCause::leader:
      case ScoreCause::follower:
        // The instances of a bundle are colocated implicitly, without a constraint.
        if (one.copy || one.cause >= facts_.colocations.size()) return {};
        return std::string(facts_.colocations[ColocationIndex(one.cause)].id);
      case ScoreCause::ticket:
        return std::string(facts_.ticket_needs[TicketNeedIndex(one.cause)].id);
      default:
        return {};
    }
  }

  [[nodiscard]] std::string ticket(const Contribution& one) const {
    return std::string(facts_.tickets[facts_.ticket_needs[TicketNeedIndex(one.cause)].ticket].id);
  }

  /// Describes a resource with its assigned nodes: `db, which is on n1` or `db, which has no node`.
  [[nodiscard]] std::string with(std::optional<ResourceIndex> resource) const {
    if (!resource) return "another resource";
    std::vector<std::string> nodes;
    for (const auto part : primitives_of(facts_, *resource))
      for (const auto instance : facts_.resources[part].instances)
        if (const auto wanted = places_.places[instance].wanted;
            wanted && std::find(nodes.begin(), nodes.end(), name(*wanted)) == nodes.end())
          nodes.push_back(name(*wanted));
    return nodes.empty() ? fmt::format("{}, which has no node", name(resource))
                         : fmt::format("{}, which is on {}", name(resource), fmt::join(nodes, ", "));
  }

  [[nodiscard]] std::string sentence(const Contribution& one, const Instance& instance,
                                     const std::string& constraint) const {
    const auto by = is_group_mate(one) ? "within the group " : constraint.empty() ? "" : constraint + " ";
    switch (one.because) {
      case ScoreCause::location:
        return fmt::format("location constraint {}", constraint);
      case ScoreCause::not_opened:
        return "no constraint names this node, and the cluster is opt-in (symmetric-cluster=false)";
      case ScoreCause::not_discovered:
        return "exclusive resource-discovery on other nodes";
      case ScoreCause::failures:
        return "migration-threshold reached: it failed here as often as that allows";
      case ScoreCause::cannot_run:
        return "failed operation: its agent says that it cannot run here";
      case ScoreCause::ticket:
        return fmt::format("ticket {} ({}), which is not granted", ticket(one), constraint);
      case ScoreCause::shutdown_lock:
        return "shutdown lock: it waits for the node that was shut down";
      case ScoreCause::kind_of_node:
        return "such resources do not run on this kind of node";
      case ScoreCause::leader:
        return fmt::format("colocation {}with {}", by, with(one.other));
      case ScoreCause::follower:
        return fmt::format("wish of a colocated resource {}with {}", by, with(one.other));
      case ScoreCause::member:
        return fmt::format("wish of {}, which is a part of it", name(one.other));
      case ScoreCause::whole:
        return fmt::format("what holds for {} as a whole", name(one.other));
      case ScoreCause::agent:
        return fmt::format("promotion score {}", instance.name);
      case ScoreCause::stays:
      case ScoreCause::no_place:
        return decision(places_.places[facts_.resources[instance.resource].instances[instance.copy]]);
      case ScoreCause::occupied:
        return "limit of the clone: another copy is here";
      default:
        return std::string(cause_word(one.because));
    }
  }

  /// Describes the recorded failures of an instance. Operation status 2 and exit code 124 both mean a timeout.
  [[nodiscard]] std::vector<std::string> failures(InstanceIndex at) const {
    std::vector<std::string> all;
    const auto& resource = facts_.resources[facts_.instances[at].resource];
    for (const auto index : resource.records) {
      const auto& record = facts_.records[index];
      if (!record.failure || (record.instance && *record.instance != at)) continue;
      const auto& event = facts_.events[*record.failure];
      const auto reason = event.text("exit-reason");
      all.push_back(
          fmt::format("{} on {} said: {} ({}){}{}", event.operation, name(record.node),
                      event.status == 2 || event.result == 124 ? "timed out" : model::agent_result(event.result),
                      event.result, reason.empty() ? "" : ": ", reason));
    }
    return all;
  }

  const Facts& facts_;
  const Places& places_;
  const Plan* plan_;
};

std::vector<Explanation> tell_all(const Facts& facts, const Places& places, const Plan* plan, ResourceIndex resource) {
  const Teller teller(facts, places, plan);
  std::vector<Explanation> all;
  for (const auto part : primitives_of(facts, resource))
    for (const auto instance : facts.resources[part].instances) all.push_back(teller.tell(instance));
  return all;
}

}  // namespace

Result<Situation> look_at(const cib::Document& document, LocalTime now, bool is_saved) {
  PlanOptions how;
  how.is_saved = is_saved;
  how.utc_offset = now.utc_offset;
  auto plan = scheduler::plan(document, now.at, how);
  if (!plan) return pass(plan.error());
  auto facts = read_facts(document, now.at, now.utc_offset);
  auto places = find_places(facts);
  return Situation{document, now, is_saved, std::move(facts), std::move(places), std::move(*plan)};
}

Result<std::vector<Explanation>> explain(const Situation& situation, std::string_view resource) {
  const auto& facts = situation.facts;
  if (const auto found = find_resource(facts, resource))
    return tell_all(facts, situation.places, &situation.plan, *found);
  for (std::uint32_t i = 0; i < facts.instances.size(); ++i)
    if (facts.instances[InstanceIndex(i)].name == resource)
      return std::vector{Teller(facts, situation.places, &situation.plan).tell(InstanceIndex(i))};
  std::vector<std::string> known;
  for (const auto& one : facts.resources) known.emplace_back(one.id);
  const auto near = did_you_mean(resource, known);
  return fail(ErrorKind::not_found, "there is no resource '{}'{}", resource,
              near ? fmt::format("; did you mean '{}'?", *near) : "");
}

std::vector<Explanation> explain(const Facts& facts, const Places& places, ResourceIndex resource) {
  return tell_all(facts, places, nullptr, resource);
}

}  // namespace relevo::advice
