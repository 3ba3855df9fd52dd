// Tests how far apart in time two nodes detect a link failure. An isolated node must stop its resources before the
// other node starts them, so the resource manager's guard time must cover this difference.
#include <catch2/catch.hpp>

#include <cmath>

#include "tests/unit/membership/links/net.hpp"

using namespace relevo;

namespace {

struct Verdicts {
  Duration first, second;  ///< the earlier and the later detection, measured from the failure
};

/// Breaks the link between two nodes with the default profile, and returns the detection times. `phase` shifts the
/// failure relative to the heartbeats. `cut` returns true for the directions in which packets are dropped.
Verdicts verdicts(Duration phase, bool icmp, const std::function<bool(std::uint32_t from, std::uint32_t to)>& cut) {
  test::Net net(2);
  net.icmp = icmp;
  net.base.heartbeat = 200ms;
  net.base.link_timeout = 400ms;
  net.base.ask_hosts = true;
  net.start(1);
  net.run(31ms);
  net.start(2);
  net.run(5s + phase);
  const auto start = net.now;
  net.cut = [&cut](auto from, auto to, LinkId) { return cut(from, to); };
  net.run(2s);
  REQUIRE(net.texts(1) == std::vector<std::string>{"up 2", "down 2"});
  REQUIRE(net.texts(2) == std::vector<std::string>{"up 1", "down 1"});
  const auto a = net.events[1].back().when - start, b = net.events[2].back().when - start;
  return {std::min(a, b), std::max(a, b)};
}

struct Extremes {
  Duration soonest{1h}, latest{}, widest{};
};

Extremes over_all_phases(bool icmp, const std::function<bool(std::uint32_t from, std::uint32_t to)>& cut) {
  Extremes out;
  for (Duration phase{}; phase < 400ms; phase += 3ms) {
    const auto v = verdicts(phase, icmp, cut);
    out.soonest = std::min(out.soonest, v.first);
    out.latest = std::max(out.latest, v.second);
    out.widest = std::max(out.widest, v.second - v.first);
  }
  return out;
}

}  // namespace

TEST_CASE("link failure detection: both nodes detect a one-way failure within 5 ms of each other", "[links]") {
  for (const bool icmp : {true, false}) {
    for (const std::uint32_t deaf : {1U, 2U}) {
      const auto seen = over_all_phases(icmp, [deaf](auto, auto to) { return to == deaf; });
      INFO("icmp " << icmp << ", deaf " << deaf << ", latest " << to_ms(seen.latest) << " ms");
      CHECK(seen.widest <= 5ms);
    }
  }
}

TEST_CASE("link failure detection: with reordered packets, both ends recover from a short outage and stay up",
          "[links]") {
  Rng rng(5);
  test::Net net(2);
  net.jitter = [&rng] { return Duration{rng.between(0, 5'000'000)}; };
  net.start(1);
  net.start(2);
  net.run(2s);
  for (int i = 0; i < 20; ++i) {
    net.cut = [i](auto from, auto, auto) { return i % 2 == 0 || from == 1; };
    net.run(900ms);
    net.cut = [](auto, auto, auto) { return false; };
    net.run(1s);
    const auto downs = net.path(1).down_count + net.path(2).down_count;
    CHECK(net.path(1).active);
    CHECK(net.path(2).active);
    net.run(1s);
    CHECK(net.path(1).down_count + net.path(2).down_count == downs);
  }
}

TEST_CASE("link failure detection: both nodes detect a two-way failure within one heartbeat of each other", "[links]") {
  for (const bool icmp : {true, false}) {
    const auto seen = over_all_phases(icmp, [](auto, auto) { return true; });
    INFO("icmp " << icmp << ", " << to_ms(seen.soonest) << " to " << to_ms(seen.latest) << " ms, apart "
                 << to_ms(seen.widest));
    CHECK(seen.widest <= 200ms);
  }
}

TEST_CASE("link failure detection: the takeover waits for a peer with the jitter of this or an earlier release",
          "[links]") {
  test::Net net(2);
  net.base.heartbeat = 300ms;
  net.base.link_timeout = 3s;
  net.start(1);
  net.start(2);
  net.run(5s);
  net.stop(2);
  for (;;) {
    net.now = net.node(1).next_deadline().value();
    const auto output = net.node(1).tick(net.now);
    if (output.events.empty()) continue;
    const auto takeover = std::get<links::PeerDown>(output.events.front()).takeover;
    CHECK(to_ms(takeover.earliest - net.now) == Approx(600).margin(10));
    CHECK(takeover.with_earlier_release - takeover.earliest == 200ms);
    break;
  }
}
