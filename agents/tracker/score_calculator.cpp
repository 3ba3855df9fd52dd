// Computes scores from check results, and delays their publication where that avoids a needless failover.
#include "agents/tracker/score_calculator.hpp"

#include <algorithm>
#include <utility>

#include "agents/tracker/builtin_check.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr auto owner_priority =
    vip_score::highest_priority;  // the VRRP address owner, whose priority weights do not change
/// For this long after the cluster starts, holding an address gives no advantage over a higher priority. If several
/// nodes start together, the address thus ends up on the preferred node, even with nopreempt.
constexpr Duration startup_period = std::chrono::seconds(3);
/// The time allowed for a node to run a check and for the result to reach the other nodes.
constexpr Duration propagation_delay = std::chrono::milliseconds(250);
/// The time allowed for all nodes to publish their scores after new rules, which they receive at about the same time.
constexpr Duration rules_change_delay = std::chrono::milliseconds(600);

/// Returns the points for a tracked file that contains `number`, or nothing if they forbid the address.
/// Source: keepalived.conf(5), "Track files".
NodeScore tracked_file_points(const CheckWeight& weighted, std::int64_t number) {
  const auto sum =
      std::clamp<std::int64_t>(number, -1'000'000, 1'000'000) * weighted.weight * (weighted.reverse ? -1 : 1);
  return sum <= -max_weight ? NodeScore() : std::min(sum, max_weight);
}

/// Returns the next multiple of the interval on the wall clock that is more than half an interval away.
Instant next_check_time(Instant now, Duration interval, Duration wall_offset) {
  const auto since = (now.time_since_epoch() + wall_offset) % interval;
  return now - since + (2 * since < interval ? interval : 2 * interval);
}

}  // namespace

std::int64_t weight_points(const CheckWeight& weighted, bool is_passing) {
  // A positive weight applies while the check passes. A negative weight applies while it fails.
  const bool counts = weighted.weight > 0 ? is_passing : !is_passing;
  if (!counts) return 0;
  return weighted.reverse ? -weighted.weight : weighted.weight;
}

ScoreCalculator::ScoreCalculator(Rules rules, bool is_new_run, const NodeScores& previous)
    : rules_(std::move(rules)), is_new_run_(is_new_run), has_previous_scores_(!is_new_run && !previous.empty()) {
  if (has_previous_scores_)
    for (const auto& [name, score] : previous) delays_[name].effective = score;
  for (const auto& [name, check] : rules_.checks) check_states_[name].has_result = check.init_fail && is_new_run;
}

std::vector<const Check*> ScoreCalculator::start_due_checks(Instant now, Duration wall_offset) {
  std::vector<const Check*> out;
  for (auto& [name, state] : check_states_) {
    const auto& check = rules_.checks.at(name);
    if (state.is_running || !state.due || now < *state.due) continue;
    state.is_running = true;
    state.started_at = now;
    state.due =
        check.interval > fast_interval ? next_check_time(now, check.interval, wall_offset) : now + check.interval;
    out.push_back(&check);
  }
  return out;
}

std::optional<Instant> ScoreCalculator::next_deadline() const {
  std::optional<Instant> first;
  for (const auto& [name, state] : check_states_) {
    if (state.is_running || !state.due) continue;
    if (!first || *state.due < *first) first = state.due;
  }
  for (const auto& [name, delay] : delays_)
    for (const auto& at : {delay.raise_at, delay.lower_at})
      if (at && (!first || *at < *first)) first = at;
  if (is_new_run_ && startup_end_ && (!first || *startup_end_ < *first)) first = startup_end_;
  return first;
}

void ScoreCalculator::on_watch_event(Instant now) {
  for (auto& [name, state] : check_states_)
    // A file that is being replaced can be missing for a moment, so a passing check for its existence runs later.
    if (!state.is_running && !state.due)
      state.due = state.is_passing && rules_.checks.at(name).requires_file ? now + fast_interval : now;
}

void ScoreCalculator::on_check_result(const std::string& check, bool passed, std::int64_t number, bool is_watched) {
  const auto found = check_states_.find(check);
  if (found == check_states_.end()) return;
  auto& state = found->second;
  state.is_running = false;
  state.has_run = true;
  state.number = number;
  state.is_watched = is_watched;
  state.counts_failures = state.counts_failures || passed || !rules_.checks.at(check).ignores_initial_failures;
  passed = passed || !state.counts_failures;
  // The first result applies at once. After that, the state changes only after `fall` or `rise` results in a row.
  const bool is_first = !std::exchange(state.has_result, true);
  if (is_first) state.is_passing = passed;
  state.contrary_results = passed == state.is_passing ? 0 : state.contrary_results + 1;
  const auto& rule = rules_.checks.at(check);
  if (state.contrary_results >= (state.is_passing ? rule.fall : rule.rise)) {
    state.is_passing = passed;
    state.contrary_results = 0;
    state.changed_at = state.started_at;
  }
  // A watched check needs no polling, unless it is still counting results toward `fall` or `rise`.
  if (is_watched && state.contrary_results == 0) state.due.reset();
}

NodeScore ScoreCalculator::points_of(const CheckWeight& weighted) const {
  const auto& state = check_states_.at(weighted.check);
  if (weighted.weight != 0 && rules_.checks.at(weighted.check).is_tracked_file)
    return tracked_file_points(weighted, state.number);
  if (weighted.weight != 0) return weight_points(weighted, state.is_passing);
  return state.is_passing == weighted.reverse ? NodeScore() : 0;
}

bool ScoreCalculator::is_penalized_by(const CheckWeight& weighted) const {
  const auto points = points_of(weighted);
  if (!points || weighted.weight == 0) return !points;
  if (rules_.checks.at(weighted.check).is_tracked_file) return *points < 0;
  return *points < weight_points(weighted, !check_states_.at(weighted.check).is_passing);
}

NodeScore ScoreCalculator::score_of(const Instance& instance) const {
  auto total = instance.priority;
  bool is_healthy = true;
  for (const auto& weighted : instance.check_weights) {
    const auto points = points_of(weighted);
    if (!points) return std::nullopt;
    total += *points;
    is_healthy = is_healthy && !is_penalized_by(weighted);
  }
  const auto priority =
      instance.priority == owner_priority ? owner_priority : std::clamp<std::int64_t>(total, 1, owner_priority - 1);
  const bool is_preferred = (instance.nopreempt || instance.checks_decide) && is_healthy;
  return vip_score::priority_point * priority + (is_preferred ? vip_score::healthy_bonus : 0);
}

bool ScoreCalculator::has_all_results(const Instance& instance) const {
  return std::all_of(instance.check_weights.begin(), instance.check_weights.end(),
                     [&](const CheckWeight& weighted) { return check_states_.at(weighted.check).has_result; });
}

std::optional<ScoreCalculator::InstanceState> ScoreCalculator::instance_state(const std::string& name) const {
  const auto found =
      std::find_if(rules_.instances.begin(), rules_.instances.end(), [&](const auto& one) { return one.name == name; });
  return found == rules_.instances.end() ? std::nullopt : instance_state(*found);
}

std::optional<ScoreCalculator::InstanceState> ScoreCalculator::instance_state(const Instance& instance) const {
  if (!has_all_results(instance)) return std::nullopt;
  const auto value = score_of(instance);
  return InstanceState{value.has_value(), value ? vip_score::priority_of(*value) : instance.priority};
}

vip_score::AllReasons ScoreCalculator::reasons(std::int64_t now) {
  constexpr std::size_t max_instances = 50;  // limits the size of the node attribute
  vip_score::AllReasons out;
  for (const auto& instance : rules_.instances) {
    if (!has_all_results(instance) || out.size() == max_instances) continue;
    vip_score::Reasons reasons{instance.priority, {}};
    for (const auto& weighted : instance.check_weights) {
      auto& state = check_states_.at(weighted.check);
      if (state.since == 0 || state.passed != state.is_passing) state.since = now;
      state.passed = state.is_passing;
      const auto points = points_of(weighted);
      // With `reverse`, a passing check can lower the priority. It is then not shown as failed.
      const bool fails = is_penalized_by(weighted) && !state.is_passing;
      if (fails || points != 0) reasons.effects.push_back({weighted.check, points, fails ? state.since : 0});
    }
    if (!reasons.effects.empty()) out.emplace(instance.name, std::move(reasons));
  }
  return out;
}

std::optional<std::set<std::string>> ScoreCalculator::failing_checks() const {
  std::set<std::string> failing;
  for (const auto& [name, state] : check_states_) {
    if (!state.has_run) return std::nullopt;
    if (!state.is_passing || !state.counts_failures) failing.insert(name);
  }
  return failing;
}

/// A check that is watched, or polled at least every `fast_interval`, shows a change on all nodes almost at once.
bool ScoreCalculator::is_polled_slowly(const CheckWeight& weighted) const {
  return !check_states_.at(weighted.check).is_watched && rules_.checks.at(weighted.check).interval > fast_interval;
}

/// A check may recover on all nodes together. The other nodes see that within one more interval.
Instant ScoreCalculator::propagation_deadline(const Instance& instance) const {
  Instant out{};
  for (const auto& weighted : instance.check_weights)
    if (const auto turned = check_states_.at(weighted.check).changed_at;
        is_polled_slowly(weighted) && turned != Instant{})
      out = std::max(out, turned + rules_.checks.at(weighted.check).interval + propagation_delay);
  return out;
}

bool ScoreCalculator::may_fail_on_all_nodes(const Instance& instance) const {
  return std::any_of(instance.check_weights.begin(), instance.check_weights.end(), [&](const CheckWeight& weighted) {
    return is_polled_slowly(weighted) && is_penalized_by(weighted);
  });
}

/// The delays prevent a failover when the scores of all nodes change together:
/// - The active node publishes a lower score last. If a check fails on all nodes, the others are lower by then.
/// - A passive node publishes a higher score last. It also waits for `preempt_delay`.
///
/// During a delay the node keeps its previous score. A node without a previous score, for example one on which the
/// address was forbidden, publishes a very low one. It then takes the address only if no other node holds it.
/// The loss of the score, which forbids the address, is never delayed.
NodeScore ScoreCalculator::delayed_score(const Instance& instance, NodeScore score, Instant now,
                                         const IsHeld& is_held) {
  auto& delay = delays_[instance.name];
  const bool is_changing_rules = rules_change_end_ && now < *rules_change_end_;
  if (score && delay.effective && *score < *delay.effective && is_held &&
      (is_changing_rules || may_fail_on_all_nodes(instance)) && is_held(instance)) {
    delay.raise_at.reset();
    if (!delay.lower_at) delay.lower_at = is_changing_rules ? *rules_change_end_ : now + propagation_delay;
    if (now < *delay.lower_at) return delay.effective;
  }
  delay.lower_at.reset();
  if (score && (!delay.effective || *score > *delay.effective)) {
    if (!delay.raise_at) {
      delay.raise_at =
          std::max(now + instance.preempt_delay, delay.effective ? propagation_deadline(instance) : Instant{});
      if (is_changing_rules && delay.effective) delay.raise_at = std::max(*delay.raise_at, *rules_change_end_);
    }
    if (now < *delay.raise_at && !(is_held && is_held(instance)))
      return delay.effective ? delay.effective : vip_score::waiting_score(vip_score::priority_of(*score));
  }
  delay = {score, std::nullopt, std::nullopt};
  return score;
}

bool ScoreCalculator::yields_at_startup(const Instance& instance, Instant now, const IsHeld& is_held) {
  if (!is_new_run_ || !instance.nopreempt || instance.checks_decide) return false;
  if (!startup_end_) startup_end_ = now + startup_period;
  return is_held && is_held(instance);
}

ScoreCalculator::NodeScores ScoreCalculator::changes(Instant now, const IsHeld& is_held) {
  NodeScores out;
  if (has_previous_scores_ && !rules_change_end_) rules_change_end_ = now + rules_change_delay;
  if (startup_end_ && now >= *startup_end_) is_new_run_ = false;
  for (const auto& instance : rules_.instances) {
    if (!has_all_results(instance)) continue;
    auto score = delayed_score(instance, score_of(instance), now, is_held);
    // The address's stickiness equals `healthy_bonus`. Removing the bonus here cancels it, so that priorities decide.
    if (score && *score >= vip_score::healthy_bonus && yields_at_startup(instance, now, is_held))
      *score -= vip_score::healthy_bonus -
                vip_score::failback_stickiness;  // among equal priorities, the active node still wins
    const auto previous = published_.find(instance.name);
    if (previous != published_.end() && previous->second == score) continue;
    published_[instance.name] = out[instance.name] = score;
  }
  return out;
}

}  // namespace relevo::agents::tracker
