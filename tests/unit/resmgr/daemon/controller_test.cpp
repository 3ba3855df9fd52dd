// The controller after a restart of its process: interrupted operations, slow probes, attributes and safe mode.
#include <catch2/catch.hpp>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/local/unsettled_operations.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using Catch::Contains;

namespace {

constexpr const char* database = R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>)";
constexpr const char* promotable = R"(<clone id="db-clone">
  <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
  <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/></clone>)";
constexpr const char* slow_group = R"(<group id="g">
  <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
    <operations><op id="db-m" name="monitor" interval="10s" timeout="90s"/></operations></primitive>
  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group>)";

cib::Document cib_of(const Alone& node) { return cib::Document::parse(node.core.snapshot().cib).value(); }

std::optional<std::string> attribute(const Alone& node, std::string_view name) {
  return attributes::transient(cib_of(node), node_uuid(cib_of(node), NodeId(1), "n1"), name);
}

/// Returns the first input for the successor of a process that has just died.
Started after_death_of(const Alone& old) {
  Started started;
  started.instance = 43;
  started.cib = cib::Document::parse(cib_of(old).disk_text()).value();
  started.remembered = old.actives;
  started.previous = old.saved;
  started.node_name = "n1";
  started.goes_on = true;
  return started;
}

Alone launch(Started started) {
  Alone node;
  node.feed(std::move(started));
  return node;
}

void connect(Alone& node) {
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(true);
}

void join(Alone& node) {
  connect(node);
  if (!node.joined) node.pass(300ms);
  REQUIRE(node.joined);
  node.view();
  node.stored();
}

/// Removes and returns the oldest operation that the controller has requested.
executor::Operation take(Alone& node) {
  REQUIRE_FALSE(node.commands.empty());
  auto operation = std::get<Execute>(node.commands.front()).operation;
  node.commands.erase(node.commands.begin());
  return operation;
}

/// Lets operations succeed until that task is requested, and leaves it running.
void run_until(Alone& node, std::string_view task) {
  for (auto operation = take(node); operation.task != task; operation = take(node))
    node.feed(done(operation, operation.expected_rc));
}

executor::Operation operation(const std::string& task) {
  auto made = running("db");
  made.task = task;
  return made;
}

Alone with_primary() {
  auto node = with_configuration(promotable, "", 1);
  obey(node);
  node.ask(1, AttributeRequest{"", "master-db", "10"});
  REQUIRE(obey(node) == "promote db");
  return node;
}

Alone in_safe_mode(const Alone& old) {
  auto started = after_death_of(old);
  started.crash_loop = CrashLoop{old.core.configuration_version(), verbatim("it crashed")};
  auto node = launch(std::move(started));
  for (const auto& probe : std::exchange(node.commands, {})) node.feed(done(std::get<Execute>(probe).operation, 0));
  join(node);
  return node;
}

}  // namespace

TEST_CASE("restart: an interrupted start is stopped before the resource starts again", "[restart]") {
  auto old = with_configuration(database, "", 1);
  run_until(old, "start");
  auto node = launch(after_death_of(old));
  if (GENERATE(false, true)) node = launch(after_death_of(node));  // it may die again before the stop
  join(node);
  CHECK_THAT(node.log, Contains("the resource manager restarted before the start was complete"));
  CHECK(obey(node) == "stop db, start db");
  CHECK(node.saved.unsettled.empty());
}

TEST_CASE("restart: an interrupted stop is repeated, and only its failure blocks the resource", "[restart]") {
  auto old = with_configuration(database, "", 1);
  obey(old);
  old.ask(1, property("stop-all-resources", "true"));
  run_until(old, "stop");
  auto node = launch(after_death_of(old));
  join(node);
  CHECK(attribute(node, "fail-count-db#stop_0") == std::nullopt);
  const auto stop = take(node);
  CHECK(stop.task == "stop");
  node.feed(done(stop, 1));
  CHECK(attribute(node, "fail-count-db#stop_0") == "INFINITY");
}

TEST_CASE("restart: an interrupted promote or demote counts as promoted", "[restart]") {
  auto old = with_configuration(promotable, "", 1);
  obey(old);
  old.ask(1, AttributeRequest{"", "master-db", "10"});
  const std::string task = GENERATE("promote", "demote");
  if (task == "demote") {
    obey(old);
    old.ask(2, AttributeRequest{"", "master-db", "-INFINITY"});
  }
  run_until(old, task);
  auto node = launch(after_death_of(old));
  join(node);
  CHECK_THAT(obey(node), Catch::StartsWith("demote db, stop db"));
}

TEST_CASE("restart: every operation that changes a resource is unsettled until it succeeds", "[restart]") {
  const auto change =
      operation(GENERATE("start", "stop", "promote", "demote", "migrate_from", "reload", "reload-agent"));
  UnsettledOperations unsettled;
  unsettled.began(change);
  unsettled.ended(done(operation("monitor"), 7));  // a probe that was queued before it
  CHECK(unsettled.operations().size() == 1);
  unsettled.ended(done(change, 1));
  CHECK(unsettled.operations().size() == 1);
  unsettled.began(change);
  unsettled.ended(done(change, 0));
  CHECK(unsettled.operations().empty());
}

TEST_CASE("restart: a migration is unsettled until the source has stopped the resource", "[restart]") {
  UnsettledOperations unsettled;
  unsettled.began(operation("migrate_to"));
  unsettled.ended(done(operation("migrate_to"), 0));
  CHECK(unsettled.operations().size() == 1);
  unsettled.began(operation("stop"));
  unsettled.ended(done(operation("stop"), 0));
  CHECK(unsettled.operations().empty());
}

TEST_CASE("restart: a slow probe delays neither the join nor the leases, and stops nothing", "[restart]") {
  auto old = with_configuration(slow_group, "", 1);
  obey(old);
  auto node = launch(after_death_of(old));
  const auto slow_probe = take(node);
  REQUIRE(slow_probe.resource == "db");
  CHECK(slow_probe.timeout == 90s);
  node.feed(done(take(node), 0));
  join(node);
  CHECK(node.last.may_renew_leases);
  const auto monitor = take(node);  // it waits behind the probe
  CHECK(monitor.interval == 10s);
  node.pass(60s);
  CHECK(node.last.may_renew_leases);
  node.feed(done(slow_probe, 0));
  node.feed(done(monitor, 0));
  CHECK(obey(node).empty());
}

TEST_CASE("restart: leases are renewed while the sync waits for a silent member", "[restart]") {
  auto old = with_configuration(database, "", 1);
  obey(old);
  auto node = launch(after_death_of(old));
  connect(node);
  node.pass(300ms);
  CHECK_FALSE(node.last.may_renew_leases);
  const groups::Member silent{NodeId(2), 1};
  node.feed(groups::GroupView{group_name, {NodeId(1), 4}, {node.me, silent}, {node.me}, {}, groups::Reason::join, {}});
  REQUIRE_FALSE(node.core.is_synced());
  CHECK(node.last.may_renew_leases);
}

TEST_CASE("restart: a resource that its slow probe finds stopped is recovered", "[restart]") {
  auto old = with_configuration(database, "", 1);
  obey(old);
  auto node = launch(after_death_of(old));
  const auto probe = take(node);
  join(node);
  CHECK(node.commands.empty());
  node.feed(done(probe, 7));
  CHECK(obey(node) == "start db");
}

TEST_CASE("restart: after a reboot a slow probe is pending, and the start waits for it", "[restart]") {
  auto old = with_configuration(database, "", 1);
  obey(old);
  auto started = after_death_of(old);
  started.goes_on = false;
  started.previous = {};
  auto node = launch(std::move(started));
  const auto probe = take(node);
  join(node);
  CHECK_THAT(node.core.snapshot().cib, Contains(R"(op-status="-1")"));
  for (const auto& command : node.commands) CHECK(std::get<Execute>(command).operation.task == "monitor");
  node.feed(done(probe, 7));
  CHECK_THAT(obey(node), Catch::EndsWith("start db"));
}

TEST_CASE("restart: the log does not blame the quorum when the sync is late", "[restart]") {
  auto old = with_configuration(database, "", 1);
  obey(old);
  auto node = launch(after_death_of(old));
  connect(node);
  node.pass(10s);
  CHECK_THAT(node.log, Contains("stopping every resource on this node: the resource manager did not synchronize"));
}

TEST_CASE("restart: the promotion score survives, and the primary stays promoted", "[restart]") {
  auto node = launch(after_death_of(with_primary()));
  const auto probe = take(node);
  CHECK(attribute(node, "master-db") == "10");
  const bool is_slow = GENERATE(false, true);
  if (!is_slow) node.feed(done(probe, 8));
  join(node);
  if (is_slow) node.feed(done(probe, 8));
  CHECK(attribute(node, "master-db") == "10");
  CHECK(obey(node).empty());
}

TEST_CASE("restart: a write before the join is answered at once and applied once", "[restart]") {
  auto started = after_death_of(with_primary());
  const bool is_saved = GENERATE(true, false);  // an older release saves no attributes
  if (!is_saved) started.previous = {};
  auto node = launch(std::move(started));
  node.ask(1, AttributeRequest{"n1", "master-db", "value+=5"});
  REQUIRE(node.replies.size() == 1);
  CHECK(std::holds_alternative<Done>(node.replies[0].answer));
  const std::string expected = is_saved ? "15" : "5";
  CHECK(attribute(node, "master-db") == expected);
  join(node);
  CHECK(attribute(node, "master-db") == expected);
  CHECK(node.saved.attributes == AttributeMap{{"master-db", expected}});
  CHECK(node.replies.size() == 1);
}

TEST_CASE("restart: no request of an agent waits while a node without its membership daemon stops", "[restart]") {
  auto node = with_primary();
  node.replies.clear();
  node.connected = false;
  node.ask(1, AttributeRequest{"", "in-flight", "1"});
  node.feed(MembershipLost{verbatim("killed")});
  node.ask(2, AttributeRequest{"", "master-db", std::nullopt});
  node.ask(3, AttributeRequest{"n2", "master-db", "1"});
  node.ask(4, property("batch-limit", "3"));
  REQUIRE(node.replies.size() == 4);
  for (const auto& reply : node.replies) CHECK(std::holds_alternative<Done>(reply.answer) == (reply.id <= 2));
  CHECK(attribute(node, "master-db") == std::nullopt);
  node.pass(60s);
  node.connected = true;
  join(node);
  CHECK(attribute(node, "master-db") == std::nullopt);
  CHECK(attribute(node, "in-flight") == "1");
}

TEST_CASE("restart: changes that the cluster made while the process was down win over restored values", "[restart]") {
  cib::Document cluster;
  OwnAttributes own;
  own.restore(AttributeMap{{"changed", "1"}, {"deleted", "1"}, {"#node-unfenced", "1"}, {"shutdown", "1"}});
  own.write("written", "2");
  SECTION("the cluster still expects the node") {
    set_standing(cluster, "1", "n1", Standing::process_gone);
    for (const auto* name : {"changed", "added", "written", "shutdown"})
      attributes::set_transient(cluster, "1", name, "3");
    own.reconcile(cluster, "1");
    CHECK(own.values() == AttributeMap{{"added", "3"}, {"changed", "3"}, {"written", "2"}});
  }
  SECTION("the cluster has given the node up") {
    set_standing(cluster, "1", "n1", Standing::left);
    own.reconcile(cluster, "1");
    CHECK(own.values() == AttributeMap{{"changed", "1"}, {"deleted", "1"}, {"written", "2"}});
  }
}

TEST_CASE("safe mode: the DC keeps what runs, plans nothing, and resumes after a change", "[restart]") {
  auto old = with_configuration(slow_group, "", 1);
  run_until(old, "start");
  old.feed(done(operation("start"), 0));
  old.saved.unsettled.clear();
  std::erase_if(old.actives, [](const auto& active) { return active.resource == "web"; });
  auto node = in_safe_mode(old);
  node.pass(10s);
  CHECK(node.commands.empty());
  CHECK(node.last.may_renew_leases);
  CHECK(attribute(node, cib::safe_mode_notice) == "it crashed");
  CHECK_THAT(node.log, Contains("safe mode: it crashed"));

  node.ask(1, property("batch-limit", "3"));
  node.stored();
  REQUIRE(node.replies.size() == 1);
  CHECK(std::holds_alternative<cib::Version>(node.replies[0].answer));
  CHECK(attribute(node, cib::safe_mode_notice) == std::nullopt);
  CHECK_THAT(obey(node), Contains("start web"));
}

TEST_CASE("safe mode: it ends when the correction gets the version number of a change that was lost", "[restart]") {
  auto started = after_death_of(with_configuration(database, "", 1));
  auto lost = started.cib.version();
  ++lost.epoch;
  started.crash_loop = CrashLoop{lost, verbatim("it crashed")};
  auto node = launch(std::move(started));
  join(node);
  CHECK(node.commands.empty());
  node.ask(1, property("batch-limit", "3"));
  CHECK(obey(node) == "monitor db, start db");
}

TEST_CASE("safe mode: a fence request is refused", "[restart]") {
  auto node = in_safe_mode(with_configuration(database, "", 1));
  FenceRequest request;
  request.order.node = "n1";
  request.order.action = "reboot";
  node.ask(1, request);
  REQUIRE(node.replies.size() == 1);
  CHECK_THAT(std::get<Error>(node.replies[0].answer).message, Contains("safe mode"));
}

TEST_CASE("safe mode: the node stops its managed resources when it shuts down or is cut off", "[restart]") {
  auto old = with_configuration(slow_group, "", 1);
  obey(old);
  old.saved.unmanaged = {"web"};
  auto node = in_safe_mode(old);
  if (GENERATE(true, false))
    node.feed(ShutdownRequested{});
  else
    node.quorum(false);
  CHECK(node.urgent() == "stop db");
}
