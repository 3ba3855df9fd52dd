// Each thread owns one slot and an equal share of the memory, and takes the next order when its trial has ended.
#include "cli/diagnosis/trial/overlap.hpp"

#include <algorithm>
#include <atomic>
#include <thread>

#include "cli/diagnosis/trial/plan/schedule.hpp"
#include "cli/diagnosis/trial/sandbox/sandbox.hpp"
#include "cli/support/resolve.hpp"
#include "common/message/codes/trial.hpp"

namespace relevo::cli::trial {
namespace {

/// A trial has no name server. If it fails after a query, the host resolves the names, and the trial runs again.
Outcome run_with_names(Order& order, std::size_t slot) {
  using Clock = std::chrono::steady_clock;
  const auto deadline = Clock::now() + std::chrono::milliseconds(order.time_limit_ms);
  for (std::set<std::string> known;;) {
    auto limited = order;
    limited.time_limit_ms = std::max<std::int64_t>((deadline - Clock::now()) / 1ms, 1);
    auto outcome = run_isolated(limited, slot);
    if (outcome.obstacle != Obstacle::none || outcome.reason.empty()) return outcome;
    const auto count = order.host_entries.size();
    for (const auto& name : outcome.queried_names)
      if (known.insert(name).second && Clock::now() < deadline)
        for (const auto& address : resolve_name(name))
          order.host_entries.push_back(fmt::format("{} {} {}.", address, name, name));
    if (order.host_entries.size() == count && Clock::now() < deadline) return outcome;
  }
}

/// Returns whether the smaller limits or the load of the other trials can explain the outcome.
bool may_need_whole_node(const Order& order, const Outcome& outcome) {
  if (outcome.obstacle == Obstacle::none)
    return !outcome.reason.empty() && !(order.is_expected_to_fail && outcome.sought_peers);
  // A second run would double the time that the caller has allowed.
  return (outcome.obstacle == Obstacle::limit && !outcome.reason.is(msg::trial::time_limit)) ||
         outcome.obstacle == Obstacle::no_isolation;
}

void share_cancellation(std::vector<Order>& orders) {
  Strings all;
  for (const auto& order : orders)
    for (const auto& unit : order.stopped_units)
      // A copy that is running already concerns only its own trial.
      if (!has_real_start(unit)) all.push_back(unit);
  for (auto& order : orders) order.stopped_units.insert(order.stopped_units.end(), all.begin(), all.end());
}

}  // namespace

std::vector<Outcome> run_overlapping(std::vector<Order> orders) {
  discard_trials();
  const auto memory = spare_memory();
  const auto overlap = overlap_of(orders.size(), memory);
  if (orders.size() > 1) share_cancellation(orders);
  std::vector<Outcome> outcomes(orders.size());
  const auto run = [&](std::size_t index, std::size_t slot, std::size_t sharing) {
    orders[index].overlap = sharing;
    orders[index].memory_limit = memory / sharing;
    outcomes[index] = run_with_names(orders[index], slot);
  };
  std::atomic<std::size_t> next = 0;
  std::vector<std::thread> threads;
  threads.reserve(overlap);
  for (std::size_t slot = 0; slot < overlap; ++slot)
    threads.emplace_back([&, slot] {
      for (auto index = next++; index < orders.size(); index = next++) run(index, slot, overlap);
    });
  for (auto& thread : threads) thread.join();
  for (std::size_t index = 0; overlap > 1 && index < orders.size(); ++index)
    if (may_need_whole_node(orders[index], outcomes[index])) run(index, 0, 1);
  discard_trials();
  return outcomes;
}

}  // namespace relevo::cli::trial
