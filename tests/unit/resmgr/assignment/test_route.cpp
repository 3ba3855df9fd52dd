// What a node publishes about the provider of an address, in virtual time.
#include <catch2/catch.hpp>

#include "resmgr/assignment/route.hpp"

namespace relevo::assignment {
namespace {

using enum HookResult::Kind;
constexpr WallTime wall{1'800'000'000};

struct RoutedNode {
  Instant now{1h};
  Route route;

  void report(Call call, const HookResult& result) { route.on_result(call, result, now, wall); }
  void confirm() {
    route.on_start(now);
    report(Call::owner, {done, "self"});
  }
  /// Holds the address while `assign` fails, and gives it up.
  void fail_as_holder() {
    route.on_start(now);
    now += 10s;
    report(Call::assign, {temporary});
    REQUIRE(access() == Access::failed);
    route.on_stop(now);
  }
  void probe(const HookResult& result) {
    now = std::max(now, route.next_deadline(now));
    REQUIRE(route.begin_probe(now));
    report(Call::owner, result);
  }
  /// Returns how long successful probes take to end a failure.
  Duration time_to_recover() {
    const auto start = now;
    while (access() == Access::failed) probe({done, "other"});
    return now - start;
  }
  [[nodiscard]] Access access() const { return route.access(now); }
};

TEST_CASE("route: a node remembers its confirmation until another node knows better", "[assignment]") {
  RoutedNode node;
  node.confirm();
  node.route.on_stop(node.now);
  const auto number = node.route.number();
  REQUIRE(number != 0);
  CHECK(node.route.next_deadline(node.now) == Instant::max());
  node.route.observe({.newest_route = number - 1});
  CHECK(node.route.number() == number);
  node.route.observe(GENERATE(Peers{.newest_route = UINT32_MAX}, Peers{.is_confirmed = true}));
  CHECK(node.route.number() == 0);
}

TEST_CASE("route: a new number exceeds that of a node whose clock is ahead", "[assignment]") {
  RoutedNode node;
  node.route.observe({.newest_route = UINT32_MAX});
  node.route.observe({});
  node.confirm();
  CHECK(node.route.number() > UINT32_MAX);
}

TEST_CASE("route: neither a short outage nor a slow provider is a failure", "[assignment]") {
  RoutedNode node;
  node.route.on_start(node.now);
  node.now += 9s;
  node.report(Call::assign, {temporary});
  CHECK(node.access() != Access::failed);
  node.report(Call::assign, {done});
  node.now += 80s;
  node.report(Call::owner, {done, "other"});
  CHECK(node.access() != Access::failed);
  CHECK(node.route.number() != 0);
  node.now += 10s;
  node.report(Call::owner, {done, "other"});
  CHECK(node.access() == Access::failed);
  CHECK(node.route.number() == 0);
}

TEST_CASE("route: a failure outlasts the stop, and ends when the API answers again", "[assignment]") {
  RoutedNode node;
  node.fail_as_holder();
  for (int i = 0; i < 100; ++i) node.probe({temporary});
  CHECK(node.access() == Access::failed);
  CHECK(node.time_to_recover() <= 30s);
  CHECK(node.route.next_deadline(node.now) == Instant::max());
}

TEST_CASE("route: a fault that the probes miss, or that returns, is retried ever more rarely", "[assignment]") {
  RoutedNode node;
  node.fail_as_holder();
  CHECK(node.time_to_recover() >= 5min);
  node.fail_as_holder();
  node.probe({temporary});
  CHECK(node.time_to_recover() >= 10min);
}

TEST_CASE("route: a node asks the provider while another has failed, or on request", "[assignment]") {
  RoutedNode node;
  CHECK_FALSE(node.route.begin_probe(node.now));
  node.route.observe({.has_failure = true});
  node.probe({done, "self"});
  CHECK(node.access() == Access::ok);
  CHECK(node.route.number() != 0);
  node.route.observe({});
  CHECK(node.access() == Access::unknown);
  node.route.request_probe(node.now);
  node.probe({temporary});
  CHECK_FALSE(node.route.is_probe_requested());
  CHECK(node.access() == Access::failed);
}

TEST_CASE("assignment: an expired token does not fail the node that the provider routes to", "[assignment]") {
  const bool is_routed = GENERATE(false, true);
  Assignment assignment(Instant(1h), true);
  bool has_failed = false;
  for (int i = 0; i < 20; ++i) {
    const auto now = assignment.next_deadline();
    (void)assignment.take_alert(now);
    if (assignment.begin_call(now, {})) has_failed = assignment.on_result({permanent}, now, 0, is_routed) || has_failed;
  }
  CHECK(has_failed != is_routed);
}

}  // namespace
}  // namespace relevo::assignment
