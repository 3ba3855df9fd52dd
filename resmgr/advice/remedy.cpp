// The search for a remedy. It first tries a single location preference. If that fails, it applies all candidate steps
// together, and then omits each step that is not needed.
#include "resmgr/advice/remedy.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "resmgr/advice/explain.hpp"
#include "resmgr/advice/remedy_steps.hpp"
#include "resmgr/advice/settle.hpp"
#include "resmgr/advice/words.hpp"

namespace relevo::advice {
namespace {

using namespace scheduler;

constexpr auto copy_is_there = "another instance is there, and one is as good as the other";

/// Searches for remedies within a budget, and caches the result for each top-level resource and node.
class Search {
 public:
  explicit Search(const Situation& situation) : now_(situation), facts_(situation.facts) {
    // Each search plans the whole cluster several times, and the command is interactive.
    left_ = std::max<std::size_t>(2, 12'000 / (facts_.instances.size() + 1));
  }

  /// Returns the remedy that moves the instance to the node, or nothing if the budget of searches is used up.
  std::optional<Remedy> find(InstanceIndex instance, NodeIndex node) {
    const auto& row = facts_.instances[instance];
    if (const auto obstacle = fixed_obstacle(instance, node); !obstacle.empty()) return blocked(obstacle);
    const auto top = top_of(facts_, row.resource);
    const auto [found, is_new] = known_.try_emplace({top, node});
    if (is_new) {
      if (left_ == 0) {
        known_.erase(found);
        return std::nullopt;
      }
      --left_;
      found->second = search(top, row.resource, node);
    }
    auto remedy = found->second;
    // The move of the resource itself is not a side effect.
    std::erase_if(remedy.then_also, [&](const Moved& one) { return one.resource == row.history_name; });
    return remedy;
  }

 private:
  using Steps = std::vector<Step>;

  static Remedy blocked(std::string_view obstacle) {
    Remedy remedy;
    remedy.in_the_way.emplace_back(obstacle);
    return remedy;
  }

  /// Returns an obstacle that no step can remove, or an empty string.
  [[nodiscard]] std::string fixed_obstacle(InstanceIndex instance, NodeIndex node) const {
    const auto& row = facts_.instances[instance];
    if (facts_.resources[row.resource].orphan) return "it is not configured any more";
    const auto& place = now_.places.places[instance];
    if (place.outcome == Outcome::stays_pending) return "its node cannot be reached, and is not fenced now";
    for (const auto& one : now_.places.ledger.contributions(row.resource, row.copy, node))
      if (one.because == ScoreCause::kind_of_node && one.score.is_minus_infinity())
        return fmt::format("such resources do not run on {}", facts_.nodes[node].name);
    if (row.lock && *row.lock != node)
      return fmt::format("it waits for {}, which was shut down (shutdown-lock)", facts_.nodes[*row.lock].name);
    if (copied_by(facts_, row.resource))
      for (const auto other : facts_.resources[row.resource].instances)
        if (other != instance && now_.places.places[other].wanted == node) return copy_is_there;
    if (facts_.nodes[node].shutdown) return fmt::format("{} is shutting down", facts_.nodes[node].name);
    return {};
  }

  /// `asked` is the primitive in question, and `top` is its outermost group, clone or bundle, or the primitive itself.
  Remedy search(ResourceIndex top, ResourceIndex asked, NodeIndex node) {
    const auto whole = count_parts(top);
    const std::string id(facts_.resources[top].id), node_name(facts_.nodes[node].name);
    // One preference is usually enough. The smaller score is tried first, because it restricts later placement less.
    for (const auto score : std::set<Score>{enough(facts_, now_.places, asked, node), Score(Score::infinity)}) {
      const Steps one{preference(id, node_name, score)};
      const auto document = changed(one);
      if (promised(document, top, node) != whole) continue;
      if (auto remedy = try_out(document, one, top, node, whole)) return *remedy;
    }
    Steps steps{preference(id, node_name, Score(Score::infinity))};
    for (auto& more : possible_steps(now_, top, node)) steps.push_back(std::move(more));
    // The steps are selected by placement alone, which is cheap. A full simulation then confirms the selection.
    const auto most = promised(changed(steps), top, node);
    if (most == 0) return blocked(obstacle(steps, asked, node));
    auto fewer = without_needless(steps, [&](const Steps& some) { return promised(changed(some), top, node) >= most; });
    lower_preference(fewer, top, asked, node, most);
    if (auto remedy = try_out(changed(fewer), fewer, top, node, most)) return *remedy;
    // The simulation contradicts the placement, so select the steps by simulation. One running primitive is enough.
    if (!try_out(changed(steps), steps, top, node, 1)) return blocked(obstacle(steps, asked, node));
    const auto needed = without_needless(
        steps, [&](const Steps& some) { return try_out(changed(some), some, top, node, 1).has_value(); });
    return *try_out(changed(needed), needed, top, node, 1);
  }

  /// Omits each step in turn, starting with the last, and keeps it only if `works` fails without it.
  template <class Works>
  static Steps without_needless(Steps steps, const Works& works) {
    for (std::size_t i = steps.size(); i-- > 0;) {
      auto fewer = steps;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      if (works(fewer)) steps = std::move(fewer);
    }
    return steps;
  }

  /// Returns a copy of the CIB with the steps applied, or nothing if a step fails.
  [[nodiscard]] std::optional<cib::Document> changed(const Steps& steps) const {
    auto document = now_.document.clone();
    for (const auto& step : steps)
      if (!suppose(document, step.supposition, now_.now)) return {};
    return document;
  }

  /// Returns the smallest preference that gives `node` a higher score than the node that is now chosen.
  [[nodiscard]] static Score enough(const Facts& facts, const Places& places, ResourceIndex resource, NodeIndex node) {
    const auto& instances = facts.resources[resource].instances;
    if (instances.empty()) return Score(Score::infinity);
    const auto score = [&](NodeIndex at) { return places.ledger.total(resource, 0, at); };
    const auto wanted = places.places[instances[0]].wanted;
    const auto here = score(node), best = wanted ? score(*wanted) : Score(0);
    if (here.is_minus_infinity() || best.is_plus_infinity()) return Score(Score::infinity);
    return Score(std::max(best.value - here.value, 0) + 1);
  }

  /// Replaces the preference of INFINITY with a smaller score, if that is enough once the other steps are applied.
  void lower_preference(Steps& steps, ResourceIndex top, ResourceIndex asked, NodeIndex node, std::size_t most) const {
    if (steps.size() < 2 || steps.front().supposition.what != Supposed::location) return;
    const auto document = changed({steps.begin() + 1, steps.end()});
    if (!document) return;
    const auto facts = read_facts(*document, now_.now.at, now_.now.utc_offset);
    const auto resource = find_resource(facts, facts_.resources[asked].id);
    const auto at = find_node(facts, facts_.nodes[node].name);
    if (!resource || !at) return;
    auto smaller = steps;
    smaller.front() = preference(facts_.resources[top].id, facts_.nodes[node].name,
                                 enough(facts, find_places(facts), *resource, *at));
    if (promised(changed(smaller), top, node) >= most) steps = std::move(smaller);
  }

  /// Returns the number of primitives in `top` that can be placed on a cluster node.
  [[nodiscard]] std::size_t count_parts(ResourceIndex top) const {
    const auto parts = primitives_of(facts_, top);
    return static_cast<std::size_t>(std::count_if(parts.begin(), parts.end(), [&](ResourceIndex part) {
      return facts_.resources[part].part != Part::content;  // a bundle's resource runs inside the container
    }));
  }

  /// Returns how many primitives of `top` the scheduler would assign to the node without holding back their start.
  [[nodiscard]] std::size_t promised(const std::optional<cib::Document>& document, ResourceIndex top,
                                     NodeIndex node) const {
    if (!document) return 0;
    const auto facts = read_facts(*document, now_.now.at, now_.now.utc_offset);
    const auto places = find_places(facts);
    return count(facts, top, node, [&](InstanceIndex instance, NodeIndex at) {
      const auto& place = places.places[instance];
      return place.wanted == at && place.hold == Hold::none;
    });
  }

  /// Counts the primitives of `top` that have an instance for which `is_there` holds. `facts` come from a modified CIB,
  /// in which the indexes may differ, so the resource and the node are looked up by name.
  template <class IsThere>
  [[nodiscard]] std::size_t count(const Facts& facts, ResourceIndex top, NodeIndex node,
                                  const IsThere& is_there) const {
    const auto resource = find_resource(facts, facts_.resources[top].id);
    const auto at = find_node(facts, facts_.nodes[node].name);
    if (!resource || !at) return 0;
    std::size_t found = 0;
    for (const auto part : primitives_of(facts, *resource)) {
      const auto& instances = facts.resources[part].instances;
      if (std::any_of(instances.begin(), instances.end(), [&](InstanceIndex one) { return is_there(one, *at); }))
        ++found;
    }
    return found;
  }

  /// Simulates transitions until the cluster is stable. Returns the remedy if at least `wanted` primitives of `top`
  /// then run on the node.
  std::optional<Remedy> try_out(const std::optional<cib::Document>& document, const Steps& steps, ResourceIndex top,
                                NodeIndex node, std::size_t wanted) {
    if (!document) return {};
    const auto settled = settle(*document, now_.now, now_.is_saved);
    if (!settled || !settled->at_rest) return {};
    const auto facts = read_facts(settled->document, now_.now.at, now_.now.utc_offset);
    const auto there = count(facts, top, node, [&](InstanceIndex instance, NodeIndex at) {
      const auto& active = facts.instances[instance].active;
      return std::any_of(active.begin(), active.end(), [&](RecordIndex record) {
        return facts.records[record].node == at && !facts.records[record].failed();
      });
    });
    if (there < wanted) return {};
    Remedy remedy;
    remedy.works = true;
    remedy.steps = steps;
    if (!steps.empty() && steps.front().supposition.what == Supposed::location)
      remedy.replaces = same_pair(now_.document, facts_.resources[top].id, facts_.nodes[node].name);
    remedy.then_also = moved(positions(facts));
    return remedy;
  }

  /// Returns the resources whose position differs from the stable state that the cluster reaches without any step.
  [[nodiscard]] std::vector<Moved> moved(const std::vector<Position>& after) {
    if (before_.empty())
      if (const auto settled = settle(now_.document, now_.now, now_.is_saved))
        for (auto& one : positions(settled->document, now_.now))
          before_.emplace(std::move(one.resource), std::move(one.state));
    std::vector<Moved> all;
    for (const auto& then : after)
      if (const auto old = before_.find(then.resource); old != before_.end() && old->second != then.state)
        all.push_back({then.resource, old->second, then.state});
    return all;
  }

  /// Describes what still keeps the resource off the node after all steps are applied.
  [[nodiscard]] std::string obstacle(const Steps& steps, ResourceIndex asked, NodeIndex node) const {
    const auto document = changed(steps);
    const auto then = document ? look_at(*document, now_.now, now_.is_saved) : fail("");
    const auto told = then ? explain(*then, facts_.resources[asked].id) : fail("");
    if (!told || told->empty()) return "nothing that could be changed in the configuration";
    const auto& name = facts_.nodes[node].name;
    for (const auto& one : told->front().nodes) {
      if (one.node != name) continue;
      if (!one.unusable.empty()) return fmt::format("{} {}", name, one.unusable);
      for (const auto& reason : one.reasons)
        if (reason.score.is_minus_infinity()) return reason.text;
      if (one.chosen && !told->front().cannot_run.empty())
        return fmt::format("it cannot be started: {}", told->front().cannot_run.front());
    }
    if (told->front().outcome != Outcome::best) return told->front().decided_by;
    const bool by_capacity = facts_.options.strategy != Strategy::plain && !facts_.resources[asked].utilization.empty();
    if (by_capacity) return fmt::format("{} has not enough free capacity", name);
    return "what other resources need";
  }

  const Situation& now_;
  const Facts& facts_;
  std::size_t left_;                                             ///< the number of searches that remain
  std::map<std::pair<ResourceIndex, NodeIndex>, Remedy> known_;  ///< by top-level resource and node
  std::map<std::string, std::string, std::less<>> before_;       ///< the stable positions without any step
};

}  // namespace

void add_remedies(const Situation& situation, std::vector<Explanation>& explanations, std::string_view node) {
  Search search(situation);
  for (auto& told : explanations)
    for (auto& one : told.nodes)
      if (!one.chosen && (node.empty() || one.node == node))
        one.remedy = search.find(told.instance, *find_node(situation.facts, one.node));
}

Result<Remedy> find_remedy(const cib::Document& document, LocalTime now, std::string_view resource,
                           std::string_view node) {
  const auto situation = look_at(document, now);
  if (!situation) return pass(situation.error());
  const auto what = find_resource(situation->facts, resource);
  if (!what) return fail(ErrorKind::not_found, "there is no resource '{}'", resource);
  const auto where = find_node(situation->facts, node);
  if (!where) return fail(ErrorKind::not_found, "there is no node '{}'", node);
  const auto parts = primitives_of(situation->facts, *what);
  if (parts.empty() || situation->facts.resources[parts.front()].instances.empty())
    return fail(ErrorKind::not_found, "nothing is in '{}'", resource);
  return *Search(*situation).find(situation->facts.resources[parts.front()].instances[0], *where);
}

}  // namespace relevo::advice
