// The rules of the lease, with a keeper and its guard on the kernel of the cluster simulator.
#include <catch2/catch.hpp>

#include "resmgr/lease/guard.hpp"
#include "resmgr/lease/keeper.hpp"
#include "tests/sim/cluster/kernel.hpp"

namespace relevo::lease {
namespace {

/// A node that holds the address `vip`. Each process runs only while it is awake.
struct Holder : GuardProcess {
  Holder() {
    keeper.set_cut_off_rule({{165ms, true}, "socket"});
    keeper.set_unmanaged({});
    kernel.start("vip");
    keeper.set_active("vip", true);
    keeper.allow(true);
    run_for(10s);
  }

  bool start(const std::string& first_message) override {
    guard.emplace(kernel);
    return send(first_message);
  }
  Greeting read_greeting() override { return Greeting::ready_with_extensions; }
  bool send(const std::string& message) override {
    if (guard) guard->on_message(message);
    return guard.has_value();
  }
  void disconnect() override {
    if (guard) guard->on_disconnected();
  }

  void run_for(Duration time) {
    for (const auto end = now + time; now < end;) {
      if (const auto due = keeper.next_deadline(); is_keeper_awake && due && *due <= now) keeper.on_deadline();
      if (guard && guard->advance().exits) guard.reset();
      now += 5ms;
    }
  }

  /// Returns how long the address stays, but at most a minute.
  Duration time_left() {
    const auto start = now;
    while (kernel.has("vip") && now < start + 1min) run_for(5ms);
    return now - start;
  }

  Instant now{100s};
  sim::Kernel kernel{now};
  std::optional<Guard> guard;
  Keeper keeper{kernel, this, {}};
  bool is_keeper_awake = true;
};

TEST_CASE_METHOD(Holder, "an address stays for as long as renewals are allowed") {
  CHECK(time_left() == 1min);
  keeper.allow(false);
  CHECK(time_left() <= net::default_lease);
  CHECK(keeper.take_findings().lost.empty());
}

TEST_CASE_METHOD(Holder, "an expired lease is not renewed, although the guard has died") {
  guard.reset();
  now += 3s;
  REQUIRE(kernel.has("vip"));
  keeper.on_deadline();
  CHECK_FALSE(kernel.has("vip"));
}

TEST_CASE_METHOD(Holder, "the kernel gets the lease back when one of the two processes dies") {
  if (GENERATE(false, true)) {
    guard.reset();
    run_for(1005ms);
  } else {
    disconnect();
    (void)guard->advance();
    guard.reset();
  }
  is_keeper_awake = false;
  CHECK(time_left() <= net::default_lease);
}

TEST_CASE_METHOD(Holder,
                 "the guard removes an address soon after the loss of contact, unless it is renewed with quorum") {
  const bool is_renewed = GENERATE(false, true);
  is_keeper_awake = false;
  guard->on_contact(ClusterContact::without_quorum);
  run_for(100ms);
  guard->on_contact(ClusterContact::quorate);
  if (is_renewed) keeper.on_deadline();
  run_for(100ms);
  CHECK(kernel.has("vip") == is_renewed);
}

TEST_CASE_METHOD(Holder, "a step that hangs extends no lease beyond the earliest takeover") {
  REQUIRE(keeper.needs_backup());
  is_keeper_awake = false;
  const auto takeover = now + 4s;
  while (kernel.has("vip")) {
    run_for(400ms);
    keeper.renew_during_step(takeover);
  }
  CHECK(now > takeover - 1s);
  CHECK(now <= takeover);
}

TEST_CASE_METHOD(Holder, "only the removal by a network manager is undone") {
  const bool is_manager = GENERATE(false, true);
  kernel.take_away("vip", is_manager ? sim::Kernel::Cause::manager : sim::Kernel::Cause::command);
  keeper.on_removals();
  run_for(5s);
  CHECK(kernel.has("vip") == is_manager);
  CHECK(keeper.take_findings().lost.size() == (is_manager ? 0 : 1));
}

TEST_CASE_METHOD(Holder, "the address of an unmanaged resource outlasts both processes") {
  keeper.set_unmanaged({"vip"});
  is_keeper_awake = false;
  guard->on_contact(ClusterContact::without_daemon);
  disconnect();
  CHECK(time_left() == 1min);
  CHECK_FALSE(guard);
}

TEST_CASE("the guard waits for the record of a start that may still be running") {
  Instant now{100s};
  sim::Kernel kernel(now);
  Guard guard(kernel);
  const bool has_rule = GENERATE(false, true);
  if (has_rule) guard.on_message(encode_cut_off_message({{100ms}, "socket"}));
  guard.on_disconnected();
  const auto next = guard.advance();
  CHECK(next.exits == !has_rule);
  now = next.deadline.value();
  CHECK(guard.advance().exits);
}

}  // namespace
}  // namespace relevo::lease
