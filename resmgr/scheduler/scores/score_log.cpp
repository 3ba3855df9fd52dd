// Sorts the score contributions, and looks up and sums those of one instance on one node.
#include "resmgr/scheduler/scores/score_log.hpp"

#include <algorithm>
#include <tuple>

namespace relevo::scheduler {
namespace {

auto key(const Contribution& c) { return std::tuple(c.resource, c.kind, c.node); }

/// Calls `action` for each contribution that applies to this instance or to all instances. `all` must be sorted.
template <class Action>
void for_each(const std::vector<Contribution>& all, ResourceIndex resource, std::uint32_t number, NodeIndex node,
              ScoreKind kind, const Action& action) {
  const std::tuple wanted(resource, kind, node);
  auto at = std::lower_bound(all.begin(), all.end(), wanted, [](const auto& c, const auto& k) { return key(c) < k; });
  for (; at != all.end() && key(*at) == wanted; ++at)
    if (!at->number || *at->number == number) action(*at);
}

}  // namespace

ScoreLog::ScoreLog(std::vector<Contribution> contributions) : contributions_(std::move(contributions)) {
  std::erase_if(contributions_, [](const Contribution& c) { return c.score.value == 0; });
  std::stable_sort(contributions_.begin(), contributions_.end(),
                   [](const Contribution& a, const Contribution& b) { return key(a) < key(b); });
}

std::vector<Contribution> ScoreLog::contributions(ResourceIndex resource, std::uint32_t number, NodeIndex node,
                                                  ScoreKind kind) const {
  std::vector<Contribution> found;
  for_each(contributions_, resource, number, node, kind, [&](const Contribution& c) { found.push_back(c); });
  return found;
}

Score ScoreLog::total(ResourceIndex resource, std::uint32_t number, NodeIndex node, ScoreKind kind) const {
  ScoreSum sum;
  for_each(contributions_, resource, number, node, kind, [&](const Contribution& c) { sum.add(c.score); });
  return sum.score();
}

}  // namespace relevo::scheduler
