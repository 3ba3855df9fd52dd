// The transition engine: what may be fired when, and what a new plan does to work in flight.
#include "resmgr/transition/engine.hpp"

#include <fmt/format.h>

#include <catch2/catch.hpp>

#include "tests/unit/resmgr/transition/plan_builder.hpp"

namespace {

using namespace relevo;
using namespace std::chrono_literals;
using scheduler::Task;
using Maker = test::PlanBuilder;
using transition::Engine;
using transition::State;
using transition::Verdict;

std::string told(const std::vector<transition::Firing>& firings) {
  std::string text;
  for (const auto& firing : firings)
    text += fmt::format("{}{} {} on {}", text.empty() ? "" : ", ", firing.action.operation(),
                        firing.action.resource().name, firing.action.node());
  return text;
}

Verdict ok(Engine& engine, const char* resource, const char* task, const char* node) {
  return engine.on_result(resource, node, task, {}, 0, true);
}

constexpr Instant start{};

/// Stop on a, then start on b, then its monitor.
scheduler::Plan move_of(const char* resource) {
  Maker maker;
  const auto stop = maker.add(resource, Task::stop, "a");
  const auto begin = maker.add(resource, Task::start, "b", {stop});
  maker.add(resource, Task::monitor, "b", {begin});
  return maker.plan;
}

}  // namespace

TEST_CASE("engine: an action is fired when all it waits for has succeeded", "[transition]") {
  Engine engine;
  engine.set_plan(move_of("vip"), {});
  CHECK(told(engine.fire(start)) == "stop vip on a");
  CHECK(told(engine.fire(start)).empty());
  CHECK(engine.state() == State::running);
  CHECK(ok(engine, "vip", "stop", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "start vip on b");
  CHECK(ok(engine, "vip", "start", "b") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "monitor vip on b");
  CHECK(engine.on_result("vip", "b", "monitor", 10s, 0, true) == Verdict::expected);
  CHECK(engine.state() == State::idle);
}

TEST_CASE("engine: a failure keeps what waits for it from being fired, and nothing else", "[transition]") {
  Maker maker;
  const auto stop = maker.add("vip", Task::stop, "a");
  maker.add("vip", Task::start, "b", {stop});
  const auto other = maker.add("web", Task::stop, "a");
  maker.add("web", Task::start, "b", {other});
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "stop vip on a, stop web on a");
  CHECK(engine.on_result("vip", "a", "stop", {}, 1, true) == Verdict::failed);
  CHECK(ok(engine, "web", "stop", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "start web on b");
  CHECK(ok(engine, "web", "start", "b") == Verdict::expected);
  CHECK(engine.state() == State::stuck);
  CHECK(texts_of(engine.waiting()) == std::vector<std::string>{"start of vip on b"});
}

TEST_CASE("engine: a probe succeeds with the code that is expected of it", "[transition]") {
  Maker maker;
  maker.add("vip", Task::probe, "a");
  maker.plan.actions[0].expected_rc = 7;
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(engine.fire(start).size() == 1);
  CHECK(engine.on_result("vip", "a", "monitor", {}, 7, true) == Verdict::expected);
}

TEST_CASE("engine: what cannot be done is neither fired nor waited for", "[transition]") {
  Maker maker;
  const auto begin = maker.add("vip", Task::start, "a");
  maker.add("vip", Task::monitor, "a", {begin});
  maker.plan.actions[0].runnable = maker.plan.actions[1].runnable = false;
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(engine.fire(start).empty());
  CHECK(engine.state() == State::idle);
}

TEST_CASE("engine: limits hold actions back, in the cluster and on one node", "[transition]") {
  Maker maker;
  for (const char* resource : {"p", "q", "r"}) maker.add(resource, Task::start, "a");
  maker.add("s", Task::start, "b");
  Engine engine;
  engine.set_plan(maker.plan, {.batch_limit = 3, .node_limit = 2, .cluster_delay = 60s});
  CHECK(told(engine.fire(start)) == "start p on a, start q on a, start s on b");
  CHECK(engine.fire(start).empty());
  ok(engine, "p", "start", "a");
  CHECK(told(engine.fire(start)) == "start r on a");
}

TEST_CASE("engine: virtual IPs are sent in batches, and take no turn from other resources", "[transition]") {
  Maker maker;
  for (int i = 0; i < 12; ++i) {
    const auto name = std::to_string(i);
    maker.add(name, Task::monitor, "a", {maker.add(name, Task::start, "a")});
  }
  for (auto& resource : maker.plan.resources) {
    resource.standard = "ocf";
    resource.provider = "heartbeat";
    resource.type = "IPaddr2";
  }
  maker.add("web", Task::start, "a");
  Engine engine;
  engine.set_plan(maker.plan, {.node_limit = 1, .address_limit = 8});
  CHECK(engine.fire(start).size() == 9);
  for (int i = 0; i < 4; ++i) {
    CHECK(engine.fire(start).empty());
    ok(engine, std::to_string(i).c_str(), "start", "a");
  }
  CHECK(told(engine.fire(start)) == "start 8 on a, start 9 on a, start 10 on a, start 11 on a");
  for (int i = 4; i < 12; ++i) ok(engine, std::to_string(i).c_str(), "start", "a");
  CHECK(engine.fire(start).size() == 8);
}

TEST_CASE("engine: a new plan that wants the same adopts what is in flight and does not fire it twice",
          "[transition]") {
  Maker first;
  const auto begin = first.add("vip", Task::start, "a");
  first.add("vip", Task::monitor, "a", {begin});
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(told(engine.fire(start)) == "start vip on a");
  engine.set_plan(first.plan, {});
  CHECK(engine.fire(start).empty());
  CHECK(ok(engine, "vip", "start", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "monitor vip on a");
}

TEST_CASE("engine: a slow start does not block the recovery of something unrelated", "[transition]") {
  Maker slow;
  slow.add("slow", Task::start, "a");
  Engine engine;
  engine.set_plan(slow.plan, {});
  CHECK(engine.fire(start).size() == 1);
  Maker next;
  next.add("slow", Task::start, "a");
  next.add("vip", Task::start, "b");
  engine.set_plan(next.plan, {});
  CHECK(told(engine.fire(start)) == "start vip on b");
}

TEST_CASE("engine: other work on the same resource waits for what an older plan has in flight", "[transition]") {
  Maker first;
  first.add("vip", Task::start, "a");
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(engine.fire(start).size() == 1);
  engine.set_plan(move_of("vip"), {});  // now it shall be on b: a stop on a first
  CHECK(engine.fire(start).empty());
  CHECK(engine.state() == State::running);
  CHECK(ok(engine, "vip", "start", "a") == Verdict::foreign);
  CHECK(told(engine.fire(start)) == "stop vip on a");
}

TEST_CASE("engine: a monitor from before a restart is not taken for the monitor after it", "[transition]") {
  Maker first;
  first.add("vip", Task::monitor, "a");
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(engine.fire(start).size() == 1);
  Maker restart;
  const auto stop = restart.add("vip", Task::stop, "a");
  const auto begin = restart.add("vip", Task::start, "a", {stop});
  restart.add("vip", Task::monitor, "a", {begin});
  engine.set_plan(restart.plan, {});
  CHECK(told(engine.fire(start)) == "stop vip on a");  // it only looks, so the stop need not wait for it
  CHECK(engine.on_result("vip", "a", "monitor", 10s, 0, false) == Verdict::foreign);
  ok(engine, "vip", "stop", "a");
  CHECK(told(engine.fire(start)) == "start vip on a");
  ok(engine, "vip", "start", "a");
  CHECK(told(engine.fire(start)) == "monitor vip on a");
}

TEST_CASE("engine: the same task with other parameters is other work", "[transition]") {
  Maker first;
  first.add("vip", Task::start, "a");
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(engine.fire(start).size() == 1);
  first.plan.actions[0].parameters = first.add_attribute("ip", "10.0.0.2");
  engine.set_plan(first.plan, {});
  CHECK(engine.fire(start).empty());
  CHECK(ok(engine, "vip", "start", "a") == Verdict::foreign);
  CHECK(told(engine.fire(start)) == "start vip on a");
}

TEST_CASE("engine: an action that stays silent beyond its timeout and the cluster-delay fails once", "[transition]") {
  Engine engine;
  engine.set_plan(move_of("vip"), {.batch_limit = 0, .node_limit = 0, .cluster_delay = 60s});
  CHECK(engine.fire(start).size() == 1);
  CHECK(engine.next_deadline() == start + 80s);
  CHECK(engine.expire(start + 79s).empty());
  CHECK(told(engine.expire(start + 80s)) == "stop vip on a");
  CHECK(engine.expire(start + 99s).empty());
  CHECK(engine.state() == State::stuck);
  CHECK(ok(engine, "vip", "stop", "a") == Verdict::foreign);  // too late
}

TEST_CASE("engine: the loss of a node ends what is in flight there", "[transition]") {
  Maker maker;
  maker.add("vip", Task::start, "a");
  maker.add("web", Task::start, "b");
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(engine.fire(start).size() == 2);
  CHECK(told(engine.on_node_lost("a")) == "start vip on a");
  CHECK(told(engine.in_flight()) == "start web on b");
}

TEST_CASE("engine: a cancel and a shutdown are recognised by their kind", "[transition]") {
  Maker maker;
  const auto end = maker.add("vip", Task::cancel, "a");
  maker.plan.actions[end].interval = 10s;
  maker.add("", Task::shutdown, "a", {end});
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(engine.fire(start).size() == 1);
  CHECK(engine.on_result("vip", "a", "cancel", 10s, 0, true) == Verdict::expected);
  CHECK(told(engine.fire(start)) == "do_shutdown  on a");
  CHECK(engine.on_shutdown("a") == Verdict::expected);
  CHECK(engine.state() == State::idle);
}

TEST_CASE("engine: a fence takes as long as it takes, and what waits for it goes on when it has worked",
          "[transition]") {
  Maker maker;
  const auto fence = maker.add("", Task::fence, "a");
  maker.plan.actions[fence].meta = maker.add_attribute("stonith_action", "reboot");
  maker.add("vip", Task::start, "b", {fence});
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "stonith  on a");
  CHECK_FALSE(engine.next_deadline().has_value());
  CHECK(engine.expire(start + 24h).empty());
  SECTION("a new plan that wants it, too, does not begin another one") {
    engine.set_plan(maker.plan, {});
    CHECK(engine.fire(start).empty());
    CHECK(engine.on_fenced("a", false, true) == Verdict::expected);
    CHECK(told(engine.fire(start)) == "start vip on b");
  }
  SECTION("the loss of the node does not end it") {
    CHECK(engine.on_node_lost("a").empty());
    CHECK(engine.on_fenced("a", false, true) == Verdict::expected);
  }
  SECTION("it fails") {
    CHECK(engine.on_fenced("a", false, false) == Verdict::failed);
    CHECK(engine.fire(start).empty());
  }
  SECTION("somebody has the node switched on instead") {
    CHECK(engine.on_fenced("a", true, true) == Verdict::failed);
    CHECK(engine.fire(start).empty());
  }
  CHECK(engine.on_fenced("b", false, true) == Verdict::foreign);
}

TEST_CASE("engine: nobody waits for the first result of a monitor that was cancelled or whose resource was stopped",
          "[transition]") {
  for (const bool is_cancel : {true, false}) {
    Maker before;
    before.add("vip", Task::monitor, "a");
    Engine engine;
    engine.set_plan(before.plan, {});
    REQUIRE(engine.fire(start).size() == 1);
    Maker after;
    const auto end = after.add("vip", is_cancel ? Task::cancel : Task::stop, "a");
    if (is_cancel) after.plan.actions[end].interval = 10s;
    engine.set_plan(after.plan, {});
    REQUIRE(engine.fire(start).size() == 1);
    CHECK(engine.state() == State::running);
    CHECK(engine.on_result("vip", "a", is_cancel ? "cancel" : "stop", is_cancel ? 10s : 0s, 0, true) ==
          Verdict::expected);
    CHECK(engine.state() == State::idle);
  }
}

TEST_CASE("engine: pseudo-actions are passed without being fired", "[transition]") {
  Maker maker;
  const auto stopped = maker.add("vip", Task::stop, "a");
  const auto pseudo = maker.add("", Task::milestone, "", {stopped});
  maker.add("web", Task::start, "b", {pseudo});
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "stop vip on a");
  ok(engine, "vip", "stop", "a");
  CHECK(told(engine.fire(start)) == "start web on b");
}

TEST_CASE("engine: nothing is known any more after clear", "[transition]") {
  Engine engine;
  engine.set_plan(move_of("vip"), {});
  CHECK(engine.fire(start).size() == 1);
  engine.clear();
  CHECK(engine.state() == State::idle);
  CHECK_FALSE(engine.next_deadline());
  CHECK(ok(engine, "vip", "stop", "a") == Verdict::foreign);
}

namespace {

/// An instance of the anonymous clone `web`.
scheduler::ActionId instance(Maker& maker, int number, Task task, const char* node,
                             std::vector<scheduler::ActionId> after = {}) {
  const auto id = maker.add("web", task, node, std::move(after));
  maker.plan.resources.back().instance = fmt::format("web:{}", number);
  return id;
}

/// A pseudo-action or a notification that has to be carried out whatever happens.
scheduler::ActionId urgent(Maker& maker, const char* resource, Task task, const char* node,
                           std::vector<scheduler::ActionId> after) {
  const auto id = maker.add(resource, task, node, std::move(after));
  maker.plan.actions[id].urgent = true;
  return id;
}

/// A start of a clone's instance, and what tells another instance of it afterwards.
scheduler::Plan start_with_notification() {
  Maker maker;
  const auto begin = instance(maker, 0, Task::start, "a");
  const auto running = urgent(maker, "", Task::milestone, "", {begin});
  urgent(maker, "web", Task::notify, "b", {running});
  return maker.plan;
}

}  // namespace

TEST_CASE("engine: instances of a clone that share a name do not wait for those on other nodes", "[transition]") {
  Maker first, second;
  instance(first, 0, Task::start, "a");
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(told(engine.fire(start)) == "start web on a");
  instance(second, 1, Task::stop, "b");
  instance(second, 0, Task::stop, "a");
  engine.set_plan(second.plan, {});
  CHECK(told(engine.fire(start)) == "stop web on b");
}

TEST_CASE("engine: a promote waits for an earlier plan's promote or demote on another node", "[transition]") {
  const Task task = GENERATE(Task::promote, Task::demote);
  Maker first, second;
  instance(first, 0, task, "a");
  Engine engine;
  engine.set_plan(first.plan, {});
  CHECK(told(engine.fire(start)) == std::string(operation_name(task)) + " web on a");
  instance(second, 1, Task::promote, "b");
  engine.set_plan(second.plan, {});
  CHECK(told(engine.fire(start)).empty());
}

TEST_CASE("engine: of two notifications on one node a result is that of the one whose key it brings", "[transition]") {
  Maker maker;
  const auto one = maker.add("web", Task::notify, "a");
  const auto two = maker.add("web", Task::notify, "a");
  maker.add("x", Task::start, "a", {one});
  maker.add("y", Task::start, "a", {two});
  Engine engine;
  engine.set_plan(maker.plan, {});
  const auto fired = engine.fire(start);
  REQUIRE(fired.size() == 2);
  const auto key = transition::key_of(fired[1]) + "00000001-0000-4000-8000-000000000000";
  CHECK(engine.on_result("web", "a", "notify", {}, 0, true, key) == Verdict::expected);
  CHECK(told(engine.fire(start)) == "start y on a");
}

TEST_CASE("engine: what a notification gives is not looked at", "[transition]") {
  Maker maker;
  maker.add("x", Task::start, "a", {maker.add("web", Task::notify, "a")});
  Engine engine;
  engine.set_plan(maker.plan, {});
  REQUIRE(engine.fire(start).size() == 1);
  CHECK(engine.on_result("web", "a", "notify", {}, 1, true) == Verdict::expected);
  CHECK(told(engine.fire(start)) == "start x on a");
}

TEST_CASE("engine: work in flight is adopted over pseudo-actions that nothing holds up", "[transition]") {
  Engine engine;
  Maker before, after;
  before.add("vip", Task::start, "a");
  engine.set_plan(before.plan, {});
  REQUIRE(engine.fire(start).size() == 1);
  const auto begin = after.add("", Task::milestone, "");
  after.add("vip", Task::start, "a", {begin});
  engine.set_plan(after.plan, {});
  CHECK(engine.fire(start).empty());
  CHECK(ok(engine, "vip", "start", "a") == Verdict::expected);
  CHECK(engine.state() == State::idle);
}

TEST_CASE("engine: a node takes no more live migrations at once than it may", "[transition]") {
  Maker maker;
  for (const char* resource : {"p", "q"}) maker.add(resource, Task::migrate_to, "a");
  maker.add("r", Task::start, "a");
  transition::Limits limits;
  limits.migration_limit = 1;
  Engine engine;
  engine.set_plan(maker.plan, limits);
  CHECK(told(engine.fire(start)) == "migrate_to p on a, start r on a");
  CHECK(ok(engine, "p", "migrate_to", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "migrate_to q on a");
}

TEST_CASE("engine: migration-limit also counts the migrations to a node", "[transition]") {
  Maker maker;
  for (const auto& [resource, source, target] : {std::tuple("p", "a", "c"), {"q", "b", "c"}, {"r", "d", "e"}})
    maker.plan.actions[maker.add(resource, Task::migrate_to, source)].peer = maker.add_node(target);
  transition::Limits limits;
  limits.migration_limit = 1;
  Engine engine;
  engine.set_plan(maker.plan, limits);
  CHECK(told(engine.fire(start)) == "migrate_to p on a, migrate_to r on d");
  CHECK(ok(engine, "p", "migrate_to", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "migrate_to q on b");
}

TEST_CASE("engine: the start delay of an action does not count toward its timeout", "[transition]") {
  Maker maker;
  maker.plan.actions[maker.add("p", Task::start, "a")].start_delay = 1h;
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "start p on a");
  CHECK(engine.next_deadline() >= start + 1h + 20s);
}

TEST_CASE("engine: a new plan does not make it forget to tell of what has happened", "[transition]") {
  Engine engine;
  engine.set_plan(start_with_notification(), {});
  CHECK(told(engine.fire(start)) == "start web on a");
  Maker other;
  instance(other, 1, Task::stop, "b");
  engine.set_plan(other.plan, {});
  // The instance on b hears of the start before anything new is done with it.
  CHECK(engine.fire(start).empty());
  CHECK(ok(engine, "web", "start", "a") == Verdict::foreign);
  CHECK(told(engine.fire(start)) == "notify web on b");
  CHECK(engine.state() == State::running);
  CHECK(ok(engine, "web", "notify", "b") == Verdict::expected);
  CHECK(told(engine.fire(start)) == "stop web on b");
}

TEST_CASE("engine: what tells of a start is told although the start failed", "[transition]") {
  Engine engine;
  engine.set_plan(start_with_notification(), {});
  REQUIRE(engine.fire(start).size() == 1);
  CHECK(engine.on_result("web", "a", "start", {}, 1, true) == Verdict::failed);
  CHECK(told(engine.fire(start)) == "notify web on b");
}

TEST_CASE("engine: a notification of what has not begun is forgotten with its plan", "[transition]") {
  Engine engine;
  Maker first, second;
  const auto stop = first.add("other", Task::stop, "a");
  const auto begin = instance(first, 0, Task::start, "a", {stop});
  urgent(first, "web", Task::notify, "b", {begin});
  engine.set_plan(first.plan, {});
  REQUIRE(engine.fire(start).size() == 1);
  instance(second, 1, Task::stop, "b");
  engine.set_plan(second.plan, {});
  CHECK(told(engine.fire(start)) == "stop web on b");
}

TEST_CASE("engine: one more look after a complete plan does nothing a second time", "[transition]") {
  Maker maker;
  maker.add("vip", Task::cancel, "a");
  Engine engine;
  engine.set_plan(maker.plan, {});
  REQUIRE(engine.fire(start).size() == 1);
  CHECK(ok(engine, "vip", "cancel", "a") == Verdict::expected);
  maker.add("vip", Task::start, "b", {0});
  engine.set_plan(maker.plan, {}, true);
  CHECK(told(engine.fire(start)) == "start vip on b");
  CHECK(ok(engine, "vip", "start", "b") == Verdict::expected);
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "cancel vip on a");
}

TEST_CASE("engine: what moves is not stopped while enough is on its way to its new node", "[transition]") {
  Maker maker;
  for (const char* resource : {"p", "q", "r", "s"})
    maker.add(resource, Task::start, "b", {maker.add(resource, Task::stop, "a")});
  maker.add("x", Task::stop, "a");  // goes nowhere
  Engine engine;
  engine.set_plan(maker.plan, {.batch_limit = 0, .node_limit = 2});
  CHECK(told(engine.fire(start)) == "stop p on a, stop q on a");
  ok(engine, "p", "stop", "a");
  ok(engine, "q", "stop", "a");
  CHECK(told(engine.fire(start)) == "start p on b, start q on b, stop r on a, stop x on a");
  ok(engine, "r", "stop", "a");
  ok(engine, "x", "stop", "a");
  CHECK(engine.fire(start).empty());  // s runs on until there is room for it
  ok(engine, "p", "start", "b");
  CHECK(told(engine.fire(start)) == "start r on b, stop s on a");
}

TEST_CASE("engine: an action can be fired before its turn, and is not fired again", "[transition]") {
  Maker maker;
  maker.add("vip", Task::stop, "a", {maker.add("web", Task::stop, "a")});
  Engine engine;
  engine.set_plan(maker.plan, {});
  CHECK(told(engine.fire(start)) == "stop web on a");
  CHECK(told(engine.fire_early([](const transition::ActionRef& action) { return action.resource().name == "vip"; },
                               start)) == "stop vip on a");
  ok(engine, "vip", "stop", "a");
  ok(engine, "web", "stop", "a");
  CHECK(engine.fire(start).empty());
  CHECK(engine.state() == State::idle);
}

TEST_CASE("engine: adopted work that ends early does not let later steps overtake its inputs", "[transition]") {
  Maker first;
  first.add("db", Task::start, "a");
  first.add("db", Task::probe, "b");
  Engine engine;
  engine.set_plan(first.plan, {});
  REQUIRE(engine.fire(start).size() == 2);

  Maker second;
  const auto probe = second.add("db", Task::probe, "b");
  second.add("db", Task::promote, "a", {second.add("db", Task::start, "a", {probe})});
  engine.set_plan(second.plan, {});
  CHECK(ok(engine, "db", "start", "a") == Verdict::expected);
  CHECK(told(engine.fire(start)).empty());
  SECTION("the probe finds nothing") {
    CHECK(ok(engine, "db", "monitor", "b") == Verdict::expected);
    CHECK(engine.state() == State::running);
    CHECK(told(engine.fire(start)) == "promote db on a");
  }
  SECTION("the probe finds a primary") {
    CHECK(engine.on_result("db", "b", "monitor", {}, 8, true) == Verdict::failed);
    CHECK(told(engine.fire(start)).empty());
    CHECK(engine.state() == State::stuck);
  }
}

TEST_CASE("engine: a fence that was fired during an unfencing ends with it, so that it is planned again",
          "[transition]") {
  const auto plan_of = [](const char* how) {
    Maker maker;
    maker.add("", Task::fence, "a");
    maker.plan.actions.back().meta = maker.add_attribute("stonith_action", how);
    return maker.plan;
  };
  Engine engine;
  for (const auto* how : {"on", "reboot"}) {
    engine.set_plan(plan_of(how), {});
    REQUIRE(engine.fire(start).size() == 1);
  }
  CHECK(engine.on_fenced("a", true, true) == Verdict::failed);
  CHECK(engine.in_flight().empty());
}

TEST_CASE("engine: an action that outlives its plan keeps its key, names and attributes", "[transition]") {
  Maker maker;
  maker.add("other", Task::start, "c");
  const auto id = maker.add("vm", Task::migrate_to, "a");
  maker.plan.actions[id].peer = maker.add_node("b");
  maker.plan.actions[id].told = maker.add_attribute("notify_start_uname", "b");
  maker.plan.actions[id].meta = maker.add_attribute("on_fail", "block");
  maker.plan.actions[id].parameters = maker.add_attribute("config", "/etc/vm.xml");
  Engine engine;
  engine.set_plan(maker.plan, {});
  const auto before = engine.fire(start).at(1);
  engine.set_plan({}, {});
  const auto after = engine.in_flight().at(1);
  CHECK(told({after}) == "migrate_to vm on a");
  CHECK(after.action.peer() == "b");
  CHECK(transition::key_of(after) == transition::key_of(before));
  CHECK(after.action.attributes().meta == before.action.attributes().meta);
  CHECK(after.action.attributes().parameters == std::map<std::string, std::string>{{"config", "/etc/vm.xml"}});
}
