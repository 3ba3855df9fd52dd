// Computes effective priorities and scores from check results, and selects the node that holds an address.
// Source: keepalived.conf(5), the weights of track_script, track_file, track_process and track_interface.
#include "cli/keepalived/priority.hpp"

#include <algorithm>

#include "common/base/worth.hpp"

namespace relevo::cli::keepalived {
namespace {

constexpr int healthy = worth::healthy;
constexpr int owner = 255;  ///< the priority of the VRRP address owner, which weights do not change

/// The effect of one check on a node.
struct Points {
  std::int64_t sum = 0;  ///< the amount that is added to the priority
  bool may_hold = true;
  bool is_hurt = false;  ///< a weighted check is in its unhealthy state
};

/// Returns the effect of a tracked file that contains `number`.
///
/// With weight 0, any value other than 0 makes the node ineligible, and `reverse` inverts that. With another weight,
/// the value is multiplied by the weight, and a product of -254 or less makes the node ineligible.
Points points_of_file(const Part& part, std::int64_t number) {
  if (part.weight.points == 0) return {0, (number == 0) != part.weight.reverse, false};
  const auto limited = std::clamp<std::int64_t>(number, -1'000'000, 1'000'000);
  const auto sum = limited * part.weight.points * (part.weight.reverse ? -1 : 1);
  return {std::clamp<std::int64_t>(sum, -254, 254), sum > -254, sum < 0};
}

Points points_of(const Part& part, const Trouble& trouble) {
  if (part.check.kind == CheckKind::file) {
    const auto number = trouble.numbers.find(part.check.name);
    return points_of_file(part, number == trouble.numbers.end() ? 0 : number->second);
  }
  const bool is_good = !trouble.failed.contains(part.check);
  const auto [points, reverse] = part.weight;
  if (points == 0) return {0, is_good != reverse, false};
  // A positive weight applies while the check passes, and a negative weight applies while it fails.
  const bool counts = is_good == (points > 0);
  return {counts ? (reverse ? -points : points) : 0, true, is_good == reverse};
}

}  // namespace

Standing standing(const Candidate& candidate, const Trouble& trouble) {
  Standing out;
  std::int64_t total = candidate.base;
  for (const auto& part : candidate.parts) {
    const auto points = points_of(part, trouble);
    total += points.sum;
    out.may_hold = out.may_hold && points.may_hold;
    out.is_hurt = out.is_hurt || points.is_hurt;
  }
  out.may_hold = out.may_hold && !trouble.is_down;
  out.priority = candidate.base == owner ? owner : static_cast<int>(std::clamp<std::int64_t>(total, 1, owner - 1));
  return out;
}

std::optional<int> published(const Candidate& candidate, const Trouble& trouble, bool checks_decide) {
  const auto now = standing(candidate, trouble);
  if (!now.may_hold) return std::nullopt;
  const bool health_counts = candidate.nopreempt || checks_decide;
  return static_cast<int>(worth::point) * now.priority + (health_counts && !now.is_hurt ? healthy : 0);
}

bool wins_draw(const Candidate& one, const Candidate& other) {
  return one.source != other.source ? one.source > other.source : one.server < other.server;
}

std::optional<std::size_t> next_holder(const std::vector<Candidate>& candidates, const std::vector<Trouble>& troubles,
                                       std::optional<std::size_t> holder, bool checks_decide) {
  std::optional<std::size_t> best;
  int best_value = 0;
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const auto number = published(candidates[i], troubles[i], checks_decide);
    if (!number) continue;
    // The current holder also gets the resource-stickiness that the import configures.
    const int stays = holder != i ? 0 : static_cast<int>(worth::stickiness(candidates[i].nopreempt && !checks_decide));
    const int value = *number + stays;
    if (best && (value < best_value || (value == best_value && !wins_draw(candidates[i], candidates[*best])))) continue;
    best = i;
    best_value = value;
  }
  return best;
}

}  // namespace relevo::cli::keepalived
