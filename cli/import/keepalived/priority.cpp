// Computes effective priorities and scores from check results, and selects the node that holds an address.
// Source: keepalived.conf(5), the weights of track_script, track_file, track_process and track_interface.
#include "cli/import/keepalived/priority.hpp"

#include <algorithm>

#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::keepalived {
namespace {

constexpr int health_bonus = vip_score::healthy_bonus;
constexpr int owner_priority = 255;  ///< the priority of the VRRP address owner, which weights do not change

/// The effect of one check on a node.
struct CheckEffect {
  std::int64_t sum = 0;  ///< the amount that is added to the priority
  bool is_eligible = true;
  bool is_degraded = false;  ///< a weighted check is in its unhealthy state
};

/// Returns the effect of a tracked file that contains `number`.
///
/// With weight 0, any value other than 0 makes the node ineligible, and `reverse` inverts that. With another weight,
/// the value is multiplied by the weight, and a product of -254 or less makes the node ineligible.
CheckEffect points_of_file(const WeightedCheck& weighted, std::int64_t number) {
  if (weighted.weight.points == 0) return {0, (number == 0) != weighted.weight.reverse, false};
  const auto limited = std::clamp<std::int64_t>(number, -1'000'000, 1'000'000);
  const auto sum = limited * weighted.weight.points * (weighted.weight.reverse ? -1 : 1);
  return {std::clamp<std::int64_t>(sum, -254, 254), sum > -254, sum < 0};
}

CheckEffect points_of(const WeightedCheck& weighted, const SimulatedFailures& simulated) {
  if (weighted.check.kind == CheckKind::file) {
    const auto number = simulated.file_values.find(weighted.check.name);
    return points_of_file(weighted, number == simulated.file_values.end() ? 0 : number->second);
  }
  const bool is_passing = !simulated.failed.contains(weighted.check);
  const auto [points, reverse] = weighted.weight;
  if (points == 0) return {0, is_passing != reverse, false};
  // A positive weight applies while the check passes, and a negative weight applies while it fails.
  const bool counts = is_passing == (points > 0);
  return {counts ? (reverse ? -points : points) : 0, true, is_passing == reverse};
}

}  // namespace

EffectivePriority effective_priority(const Candidate& candidate, const SimulatedFailures& simulated) {
  EffectivePriority out;
  std::int64_t total = candidate.base_priority;
  for (const auto& weighted : candidate.checks) {
    const auto points = points_of(weighted, simulated);
    total += points.sum;
    out.is_eligible = out.is_eligible && points.is_eligible;
    out.is_degraded = out.is_degraded || points.is_degraded;
  }
  out.is_eligible = out.is_eligible && !simulated.is_down;
  out.priority = candidate.base_priority == owner_priority
                     ? owner_priority
                     : static_cast<int>(std::clamp<std::int64_t>(total, 1, owner_priority - 1));
  return out;
}

std::optional<int> node_score(const Candidate& candidate, const SimulatedFailures& simulated, bool checks_decide) {
  const auto now = effective_priority(candidate, simulated);
  if (!now.is_eligible) return std::nullopt;
  const bool health_counts = candidate.nopreempt || checks_decide;
  return static_cast<int>(vip_score::priority_point) * now.priority +
         (health_counts && !now.is_degraded ? health_bonus : 0);
}

bool wins_tie(const Candidate& one, const Candidate& other) {
  return one.source != other.source ? one.source > other.source : one.node_name < other.node_name;
}

std::optional<std::size_t> next_holder(const std::vector<Candidate>& candidates,
                                       const std::vector<SimulatedFailures>& simulated,
                                       std::optional<std::size_t> holder, bool checks_decide) {
  std::optional<std::size_t> best;
  int best_value = 0;
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const auto number = node_score(candidates[i], simulated[i], checks_decide);
    if (!number) continue;
    // The current holder also gets the resource-stickiness that the import configures.
    const int stickiness =
        holder != i ? 0 : static_cast<int>(vip_score::stickiness(candidates[i].nopreempt && !checks_decide));
    const int value = *number + stickiness;
    if (best && (value < best_value || (value == best_value && !wins_tie(candidates[i], candidates[*best])))) continue;
    best = i;
    best_value = value;
  }
  return best;
}

}  // namespace relevo::cli::keepalived
