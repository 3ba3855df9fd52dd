// Simulates takeovers from hosts whose kernels still have the addresses.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <vector>

#include "common/base/rng.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/lease/leftovers.hpp"

namespace relevo::lease {
namespace {

constexpr Mac first_host{2, 0, 0, 0, 0, 1}, second_host{2, 0, 0, 0, 0, 2};
constexpr Duration longest_leftover = 9s;

Leftovers::Target numbered_target(unsigned number) {
  return {{Address::Family::v4, {10, 0, static_cast<std::uint8_t>(number / 256), static_cast<std::uint8_t>(number)}},
          2};
}

/// A node that takes addresses over, and the hosts that answer its probes.
struct Takeover {
  struct Copy {
    Mac host;
    Instant until;
    unsigned lost_in_a_row = 0;
  };

  /// Runs one step, and delivers the answers to its probes.
  void step() {
    const auto output = core.step(now);
    notes.insert(notes.end(), output.notes.begin(), output.notes.end());
    largest_round = std::max(largest_round, output.probes.size());
    for (const auto& [target, receiver] : output.probes) {
      const auto found = copies.find(target);
      if (found == copies.end() || now >= found->second.until) continue;
      auto& copy = found->second;
      if (receiver.value_or(copy.host) != copy.host) continue;
      copy.lost_in_a_row = is_lossy && copy.lost_in_a_row < 2 && rng.below(2) == 0 ? copy.lost_in_a_row + 1 : 0;
      if (copy.lost_in_a_row == 0) core.on_answer(target, copy.host);
    }
    for (const auto& target : output.to_cancel)
      if (std::erase(waiting, target) > 0) cancelled[target] = now;
    // The shell looks at its waiting starts only if the step asks for that.
    if (output.has_freed) std::erase_if(waiting, [this](const auto& target) { return try_start(target); });
  }

  bool try_start(const Leftovers::Target& target) {
    return !core.is_held(target) && started.emplace(target, now).second;
  }

  void order_start(const Leftovers::Target& target) {
    core.watch(target, /*has_start=*/true);
    if (!try_start(target)) waiting.push_back(target);
  }

  void run_for(Duration time) {
    const auto end = now + time;
    for (auto next = core.next_deadline(); next && *next <= end && now <= end; next = core.next_deadline()) {
      const bool is_paused = is_lossy && rng.below(40) == 0;
      now = std::max(now, *next) + (is_paused ? 200ms : 0ms);
      step();
    }
    now = std::max(now, end);
  }

  Leftovers core;
  Instant now{1h};
  std::map<Leftovers::Target, Copy> copies;
  std::vector<Leftovers::Target> waiting;
  std::map<Leftovers::Target, Instant> started, cancelled;
  Notes notes;
  std::size_t largest_round = 0;
  bool is_lossy = false;
  Rng rng{1};
};

TEST_CASE("an address starts at once unless a node has just been lost") {
  Takeover node;
  node.order_start(numbered_target(1));
  node.core.on_loss(node.now + longest_leftover);
  node.run_for(longest_leftover);
  node.order_start(numbered_target(2));
  CHECK(node.started.size() == 2);
  CHECK(!node.core.next_deadline());
}

TEST_CASE("the probes for a host without power pass during the guard time") {
  Takeover node;
  node.core.on_loss(node.now + longest_leftover);
  node.core.watch(numbered_target(1), /*has_start=*/false);
  node.run_for(100ms);
  node.order_start(numbered_target(1));
  CHECK(node.started.size() == 1);
  CHECK(node.notes.empty());
}

TEST_CASE("a host that never stops answering delays the start only until the lifetime has ended") {
  Takeover node;
  const auto target = numbered_target(1);
  const auto expiry = node.now + longest_leftover;
  node.copies[target] = {first_host, Instant::max()};
  node.core.on_loss(expiry);
  node.order_start(target);
  node.run_for(1min);
  CHECK(node.cancelled.at(target) == expiry);
  CHECK(node.started.empty());
  node.order_start(target);
  CHECK(node.started.size() == 1);
  REQUIRE(node.notes.size() == 2);
  CHECK(node.notes[0].message.is(msg::resmgrd::awaiting_leftover));
  CHECK(node.notes[1].message.is(msg::resmgrd::leftover_remains));
}

TEST_CASE("with relevo run, no start passes while a host answers, however often it is planned again") {
  const auto seed = GENERATE(range(1U, 21U));
  CAPTURE(seed);
  Takeover node;
  node.rng = Rng(seed);
  node.is_lossy = true;
  node.core.probe_every_start();
  const auto target = numbered_target(1);
  const auto until = node.now + 30s;
  node.copies[target] = {first_host, until};
  node.core.on_loss(node.now + 4s);
  node.run_for(std::chrono::milliseconds(node.rng.below(8000)));
  while (node.started.empty() && node.now < until + 1min) {
    if (node.waiting.empty()) node.order_start(target);
    node.run_for(std::chrono::milliseconds(1 + node.rng.below(300)));
  }
  CHECK(node.cancelled.contains(target));
  CHECK(node.notes.size() == 2);
  CHECK(node.started.at(target) >= until);
  CHECK(node.started.at(target) < until + 2s);
  node.run_for(2s);
  CHECK(!node.core.next_deadline());
}

TEST_CASE("with relevo run, a start that has not been probed is cancelled") {
  Takeover node;
  node.core.probe_every_start();
  constexpr unsigned count = Leftovers::probes_per_round + 50;
  for (unsigned number = 0; number < count; ++number) {
    node.copies[numbered_target(number)] = {first_host, Instant::max()};
    node.order_start(numbered_target(number));
  }
  node.run_for(1min);
  CHECK(node.started.empty());
  CHECK(node.cancelled.size() == count);
}

TEST_CASE("with relevo run, a start passes after its wait if the interface cannot send") {
  Takeover node;
  node.core.probe_every_start();
  const auto target = numbered_target(1);
  node.order_start(target);
  for (int round = 0; round < 100; ++round) {
    node.run_for(20ms);
    node.core.on_unsent(target);
  }
  CHECK(node.started.size() == 1);
  CHECK(node.cancelled.empty());
}

TEST_CASE("probes do not count if they were not sent, or if an answer or a loss follows") {
  Takeover node;
  const auto target = numbered_target(1);
  node.core.on_loss(node.now + longest_leftover);
  const bool has_start = GENERATE(true, false);
  node.core.watch(target, has_start);
  enum class Event : std::uint8_t { no_carrier, answer, loss };
  const auto event = GENERATE(Event::no_carrier, Event::answer, Event::loss);
  for (int round = 0; round < 10; ++round) {
    node.run_for(20ms);
    if (event == Event::no_carrier) node.core.on_unsent(target);
  }
  if (event == Event::answer) node.core.on_answer(target, first_host);
  if (event == Event::loss) node.core.on_loss(node.now + longest_leftover);
  if (!has_start) node.core.watch(target, /*has_start=*/true);
  CHECK(node.core.is_held(target));
}

TEST_CASE("starts are probed first, and a cancelled start causes no warning") {
  Takeover node;
  node.core.on_loss(node.now + longest_leftover);
  for (unsigned number = 0; number < Leftovers::probes_per_round; ++number) {
    node.copies[numbered_target(number)] = {first_host, Instant::max()};
    node.core.watch(numbered_target(number), /*has_start=*/true);
    node.core.end_start(numbered_target(number));
  }
  node.order_start(numbered_target(500));
  node.run_for(100ms);
  CHECK(node.started.size() == 1);
  node.run_for(1min);
  CHECK(node.notes.empty());
}

TEST_CASE("a second loss discards the results of the first") {
  Takeover node;
  const auto target = numbered_target(1);
  node.copies[target] = {first_host, node.now + GENERATE(0s, 5s)};
  node.core.on_loss(node.now + longest_leftover);
  node.core.watch(target, /*has_start=*/false);
  node.run_for(4s);
  node.copies[target] = {second_host, node.now + 8s};
  node.core.on_loss(node.now + longest_leftover);
  node.order_start(target);
  node.run_for(1min);
  CHECK(node.started.at(target) >= node.copies[target].until);
}

TEST_CASE("no address starts before its leftover has expired, despite lost probes and pauses") {
  const auto seed = GENERATE(range(1U, 101U));
  CAPTURE(seed);
  Takeover node;
  node.rng = Rng(seed);
  node.is_lossy = true;
  const auto count = seed % 10 == 0 ? 300 : 1 + seed % 5;
  Instant last_expiry = node.now;
  node.core.on_loss(node.now + longest_leftover);
  for (unsigned number = 0; number < count; ++number) {
    const auto until = node.now + std::chrono::milliseconds(node.rng.below(3000));
    node.copies[numbered_target(number)] = {first_host, until};
    last_expiry = std::max(last_expiry, until);
    if (node.rng.below(2) == 0) node.core.watch(numbered_target(number), /*has_start=*/false);
  }
  node.run_for(std::chrono::milliseconds(node.rng.below(600)));
  for (const auto& [target, copy] : node.copies) node.order_start(target);
  node.run_for(1min);
  REQUIRE(node.started.size() == count);
  CHECK(std::ranges::all_of(node.started, [&](const auto& one) { return one.second >= node.copies[one.first].until; }));
  CHECK(std::ranges::all_of(node.started, [&](const auto& one) { return one.second < last_expiry + 2s; }));
  CHECK(node.largest_round <= Leftovers::probes_per_round);
}

}  // namespace
}  // namespace relevo::lease
