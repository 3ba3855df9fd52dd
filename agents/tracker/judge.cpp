// Computes scores from check results, and delays their publication where that avoids a needless failover.
#include "agents/tracker/judge.hpp"

#include <algorithm>
#include <utility>

#include "agents/tracker/question.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr auto owner = worth::highest_priority;  // the VRRP address owner, whose priority weights do not change
/// For this long after the cluster starts, holding an address gives no advantage over a higher priority. If several
/// nodes start together, the address thus ends up on the preferred node, even with nopreempt.
constexpr Duration young = std::chrono::seconds(3);
/// The time allowed for a node to run a check and for the result to reach the other nodes.
constexpr Duration until_told = std::chrono::milliseconds(250);
/// The time allowed for all nodes to publish their scores after new rules, which they receive at about the same time.
constexpr Duration until_settled = std::chrono::milliseconds(600);

/// Returns the points for a tracked file that contains `number`, or nothing if they forbid the address.
/// Source: keepalived.conf(5), "Track files".
Worth points_of_number(const Use& use, std::int64_t number) {
  const auto sum = std::clamp<std::int64_t>(number, -1'000'000, 1'000'000) * use.weight * (use.reverse ? -1 : 1);
  return sum <= -heaviest ? Worth() : std::min(sum, heaviest);
}

/// Returns the next multiple of the interval on the wall clock that is more than half an interval away.
Instant next_look(Instant now, Duration interval, Duration to_wall) {
  const auto since = (now.time_since_epoch() + to_wall) % interval;
  return now - since + (2 * since < interval ? interval : 2 * interval);
}

}  // namespace

std::int64_t added(const Use& use, bool is_good) {
  // A positive weight applies while the check passes. A negative weight applies while it fails.
  const bool counts = use.weight > 0 ? is_good : !is_good;
  if (!counts) return 0;
  return use.reverse ? -use.weight : use.weight;
}

Judge::Judge(Rules rules, bool is_new_life, const Worths& before)
    : rules_(std::move(rules)), is_new_life_(is_new_life), has_former_rules_(!is_new_life && !before.empty()) {
  if (has_former_rules_)
    for (const auto& [name, worth] : before) waiting_[name].reached = worth;
  for (const auto& [name, check] : rules_.checks) seen_[name].has_result = check.begins_failed && is_new_life;
}

std::vector<const Check*> Judge::due(Instant now, Duration to_wall) {
  std::vector<const Check*> out;
  for (auto& [name, seen] : seen_) {
    const auto& check = rules_.checks.at(name);
    if (seen.is_running || !seen.due || now < *seen.due) continue;
    seen.is_running = true;
    seen.begun = now;
    seen.due = check.interval > glance ? next_look(now, check.interval, to_wall) : now + check.interval;
    out.push_back(&check);
  }
  return out;
}

std::optional<Instant> Judge::next() const {
  std::optional<Instant> first;
  for (const auto& [name, seen] : seen_) {
    if (seen.is_running || !seen.due) continue;
    if (!first || *seen.due < *first) first = seen.due;
  }
  for (const auto& [name, waiting] : waiting_)
    for (const auto& at : {waiting.until, waiting.falls})
      if (at && (!first || *at < *first)) first = at;
  if (is_new_life_ && grown_ && (!first || *grown_ < *first)) first = grown_;
  return first;
}

void Judge::has_news(Instant now) {
  for (auto& [name, seen] : seen_)
    // A file that is being replaced can be missing for a moment, so a passing check for its existence runs later.
    if (!seen.is_running && !seen.due) seen.due = seen.is_good && rules_.checks.at(name).blinks ? now + glance : now;
}

void Judge::has_ended(const std::string& check, bool was_good, std::int64_t number, bool is_watched) {
  const auto found = seen_.find(check);
  if (found == seen_.end()) return;
  auto& seen = found->second;
  seen.is_running = false;
  seen.number = number;
  seen.is_watched = is_watched;
  seen.is_awake = seen.is_awake || was_good || !rules_.checks.at(check).sleeps;
  was_good = was_good || !seen.is_awake;
  // The first result applies at once. After that, the state changes only after `fall` or `rise` results in a row.
  const bool is_first = !std::exchange(seen.has_result, true);
  if (is_first) seen.is_good = was_good;
  seen.against = was_good == seen.is_good ? 0 : seen.against + 1;
  const auto& rule = rules_.checks.at(check);
  if (seen.against >= (seen.is_good ? rule.fall : rule.rise)) {
    seen.is_good = was_good;
    seen.against = 0;
    seen.turned = seen.begun;
  }
  // A watched check needs no polling, unless it is still counting results toward `fall` or `rise`.
  if (is_watched && seen.against == 0) seen.due.reset();
}

Worth Judge::points_of(const Use& use) const {
  const auto& seen = seen_.at(use.check);
  if (use.weight != 0 && rules_.checks.at(use.check).is_number) return points_of_number(use, seen.number);
  if (use.weight != 0) return added(use, seen.is_good);
  return seen.is_good == use.reverse ? Worth() : 0;
}

bool Judge::is_hurt_by(const Use& use) const {
  const auto points = points_of(use);
  if (!points || use.weight == 0) return !points;
  if (rules_.checks.at(use.check).is_number) return *points < 0;
  return *points < added(use, !seen_.at(use.check).is_good);
}

Worth Judge::worth_of(const Instance& instance) const {
  auto total = instance.priority;
  bool is_healthy = true;
  for (const auto& use : instance.uses) {
    const auto points = points_of(use);
    if (!points) return std::nullopt;
    total += *points;
    is_healthy = is_healthy && !is_hurt_by(use);
  }
  const auto priority = instance.priority == owner ? owner : std::clamp<std::int64_t>(total, 1, owner - 1);
  const bool is_preferred = (instance.keeps || instance.checks_decide) && is_healthy;
  return worth::point * priority + (is_preferred ? worth::healthy : 0);
}

bool Judge::is_known(const Instance& instance) const {
  return std::all_of(instance.uses.begin(), instance.uses.end(),
                     [&](const Use& use) { return seen_.at(use.check).has_result; });
}

std::optional<Judge::Standing> Judge::standing(const std::string& name) const {
  const auto found =
      std::find_if(rules_.instances.begin(), rules_.instances.end(), [&](const auto& one) { return one.name == name; });
  if (found == rules_.instances.end() || !is_known(*found)) return std::nullopt;
  const auto value = worth_of(*found);
  return Standing{value.has_value(), value ? worth::priority_of(*value) : found->priority};
}

worth::AllReasons Judge::reasons(std::int64_t now) {
  constexpr std::size_t enough = 50;  // limits the size of the node attribute
  worth::AllReasons out;
  for (const auto& instance : rules_.instances) {
    if (!is_known(instance) || out.size() == enough) continue;
    worth::Reasons reasons{instance.priority, {}};
    for (const auto& use : instance.uses) {
      auto& seen = seen_.at(use.check);
      if (seen.since == 0 || seen.was_good != seen.is_good) seen.since = now;
      seen.was_good = seen.is_good;
      const auto points = points_of(use);
      // With `reverse`, a passing check can lower the priority. It is then not shown as failed.
      const bool fails = is_hurt_by(use) && !seen.is_good;
      if (fails || points != 0) reasons.parts.push_back({use.check, points, fails ? seen.since : 0});
    }
    if (!reasons.parts.empty()) out.emplace(instance.name, std::move(reasons));
  }
  return out;
}

/// A check that is watched, or polled at least every `glance`, shows a change on all nodes almost at once.
bool Judge::is_seen_late(const Use& use) const {
  return !seen_.at(use.check).is_watched && rules_.checks.at(use.check).interval > glance;
}

/// A check may recover on all nodes together. The other nodes see that within one more interval.
Instant Judge::seen_by_all(const Instance& instance) const {
  Instant out{};
  for (const auto& use : instance.uses)
    if (const auto turned = seen_.at(use.check).turned; is_seen_late(use) && turned != Instant{})
      out = std::max(out, turned + rules_.checks.at(use.check).interval + until_told);
  return out;
}

bool Judge::falls_with_others(const Instance& instance) const {
  return std::any_of(instance.uses.begin(), instance.uses.end(),
                     [&](const Use& use) { return is_seen_late(use) && is_hurt_by(use); });
}

/// The delays prevent a failover when the scores of all nodes change together:
/// - The active node publishes a lower score last. If a check fails on all nodes, the others are lower by then.
/// - A passive node publishes a higher score last. It also waits for `preempt_delay`.
///
/// During a delay the node keeps its previous score. A node without a previous score, for example one on which the
/// address was forbidden, publishes a very low one. It then takes the address only if no other node holds it.
/// The loss of the score, which forbids the address, is never delayed.
Worth Judge::queued(const Instance& instance, Worth worth, Instant now, const IsHere& is_here) {
  auto& waiting = waiting_[instance.name];
  const bool is_settling = settled_ && now < *settled_;
  if (worth && waiting.reached && *worth < *waiting.reached && is_here &&
      (is_settling || falls_with_others(instance)) && is_here(instance)) {
    waiting.until.reset();
    if (!waiting.falls) waiting.falls = is_settling ? *settled_ : now + until_told;
    if (now < *waiting.falls) return waiting.reached;
  }
  waiting.falls.reset();
  if (worth && (!waiting.reached || *worth > *waiting.reached)) {
    if (!waiting.until) {
      waiting.until = std::max(now + instance.preempt_delay, waiting.reached ? seen_by_all(instance) : Instant{});
      if (is_settling && waiting.reached) waiting.until = std::max(*waiting.until, *settled_);
    }
    if (now < *waiting.until && !(is_here && is_here(instance)))
      return waiting.reached ? waiting.reached : worth::while_waiting(worth::priority_of(*worth));
  }
  waiting = {worth, std::nullopt, std::nullopt};
  return worth;
}

bool Judge::lets_go(const Instance& instance, Instant now, const IsHere& is_here) {
  if (!is_new_life_ || !instance.keeps || instance.checks_decide) return false;
  if (!grown_) grown_ = now + young;
  return is_here && is_here(instance);
}

Judge::Worths Judge::changes(Instant now, const IsHere& is_here) {
  Worths out;
  if (has_former_rules_ && !settled_) settled_ = now + until_settled;
  if (grown_ && now >= *grown_) is_new_life_ = false;
  for (const auto& instance : rules_.instances) {
    if (!is_known(instance)) continue;
    auto worth = queued(instance, worth_of(instance), now, is_here);
    // The address's stickiness equals `healthy`. Removing the bonus here cancels it, so that priorities decide.
    if (worth && *worth >= worth::healthy && lets_go(instance, now, is_here))
      *worth -= worth::healthy - worth::stays;  // among equal priorities, the active node still wins
    const auto before = published_.find(instance.name);
    if (before != published_.end() && before->second == worth) continue;
    published_[instance.name] = out[instance.name] = worth;
  }
  return out;
}

}  // namespace relevo::agents::tracker
