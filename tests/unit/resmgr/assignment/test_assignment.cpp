// The schedule of a provider's hook, against a simulated provider in virtual time.
#include <catch2/catch.hpp>
#include <random>

#include "resmgr/assignment/hook/hook.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::assignment {
namespace {

using enum HookResult::Kind;

struct Provider {
  Instant now{1h};
  Assignment assignment{now, true};
  Conditions conditions{};
  std::mt19937 random{1};  // NOLINT(bugprone-random-generator-seed): the test must be repeatable
  HookResult::Kind assign_result = done, owner_result = done;
  Duration latency = 100ms, move_time = 500ms;
  std::map<Instant, std::string> owners{{Instant(), "other"}};  ///< from that time on
  int calls = 0, requests = 0, alerts = 0, failures = 0;

  [[nodiscard]] std::string owner() const { return std::prev(owners.upper_bound(now))->second; }

  void run(Duration time) {
    const auto end = now + time;
    while (now <= end && assignment.next_deadline() <= end) {
      now = std::max(now, assignment.next_deadline());
      if (assignment.take_alert(now)) ++alerts;
      const auto call = assignment.begin_call(now, conditions);
      if (!call) continue;
      ++calls;
      now += latency;
      const auto kind = call == Call::assign ? assign_result : owner_result;
      if (call == Call::assign) ++requests;
      if (call == Call::assign && kind == done) owners[now + move_time] = "self";
      if (assignment.on_result({kind, owner()}, now, static_cast<std::uint32_t>(random()))) ++failures;
    }
    now = std::max(now, end);
  }
};

TEST_CASE("assignment: a start sends one request, and an idle address costs 60 calls an hour", "[assignment]") {
  Provider provider;
  provider.run(2s);
  CHECK(provider.assignment.is_confirmed());
  provider.run(1min);
  provider.calls = 0;
  provider.run(1h);
  CHECK(provider.calls == 60);
  CHECK(provider.requests == 1);
  CHECK(provider.alerts == 0);
}

TEST_CASE("assignment: an outage of any length gives one alert, and ends within 35 s of its end", "[assignment]") {
  for (unsigned seed = 0; seed < 200; ++seed) {
    CAPTURE(seed);
    Provider provider;
    provider.random.seed(seed);
    provider.assign_result = provider.owner_result = temporary;
    provider.latency = seed % 2 == 0 ? Duration(30s) : Duration(10ms);
    const auto outage = std::chrono::seconds(100 + 7 * seed);
    const auto limit = provider.now + outage + 35s;
    provider.run(outage);
    provider.assign_result = provider.owner_result = done;
    provider.latency = 100ms;
    provider.run(limit - provider.now);
    CHECK(provider.assignment.is_confirmed());
    CHECK(provider.alerts == 1);
    CHECK(provider.failures == 0);
  }
}

TEST_CASE("assignment: a late request of the previous holder is corrected", "[assignment]") {
  for (auto delay = 0ms; delay < 30s; delay += 100ms) {
    Provider provider;
    provider.conditions.may_have_rival = true;
    provider.owners[provider.now + delay] = "other";
    provider.run(40s);
    CHECK(provider.owner() == "self");
  }
}

TEST_CASE("assignment: a refusal fails the resource, unless the traffic arrives anyway", "[assignment]") {
  Provider refused, owning;
  refused.assign_result = owning.assign_result = permanent;
  owning.owners[owning.now] = "self";
  refused.run(5s);
  owning.run(5s);
  CHECK(refused.failures == 1);
  CHECK(owning.assignment.is_confirmed());
  owning.owner_result = permanent;
  owning.run(1h);
  CHECK(owning.failures == 0);
  CHECK(owning.alerts == 1);
}

TEST_CASE("assignment: a node with a possible rival corrects the owner at most once a minute", "[assignment]") {
  Provider provider;
  provider.conditions.may_have_rival = true;
  for (auto time = 0s; time < 10min; time += 3s) provider.owners[provider.now + time] = "other";
  provider.run(10min);
  CHECK(provider.requests >= 6);
  CHECK(provider.requests <= 11);
}

TEST_CASE("assignment: an unmanaged address is assigned only after it is managed again", "[assignment]") {
  Provider provider;
  provider.conditions.is_managed = false;
  provider.run(5min);
  CHECK(provider.requests == 0);
  provider.conditions.is_managed = true;
  provider.run(15s);
  CHECK(provider.assignment.is_confirmed());
}

TEST_CASE("assignment: the token is in neither the arguments nor the result of a hook", "[assignment]") {
  const Parameters parameters{{"ip", "192.0.2.1"}, {"via", "hook:/bin/move"}, {"via_token", "s3cret"}};
  CHECK(hook_process(Call::owner, parameters, "n1", {}).arguments == std::vector<std::string>{"owner", "192.0.2.1"});
  io::ChildResult ended;
  ended.started = true;
  ended.exit_code = 1;
  ended.err = "connecting\ns3cret is revoked\r\n\n";
  CHECK(hook_result(Call::assign, parameters, ended).reason.text() == "*** is revoked");
  CHECK(hook_result(Call::assign, parameters, ended).kind == permanent);
  ended.timed_out = true;
  CHECK(hook_result(Call::assign, parameters, ended).kind == temporary);
}

TEST_CASE("assignment: a malformed method is refused", "[assignment]") {
  for (const auto* text : {"", "probe", "probe:", "probe:0", "probe:65536", "probe:-1", "hook:", "hook:move", "aws:1"})
    CHECK_FALSE(model::parse_via(text));
}

}  // namespace
}  // namespace relevo::assignment
