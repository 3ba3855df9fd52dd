// Tests for how a node stops its resources when it is cut off or shuts down, including in maintenance mode.
#include <catch2/catch.hpp>

#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "resmgr/history/node_history.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

constexpr const char* dummy = R"(class="ocf" provider="heartbeat" type="Dummy")";

cib::Document document(const std::string& resources, const std::string& constraints = "",
                       const std::string& options = "") {
  auto parsed = cib::Document::parse(fmt::format(
      R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0"><configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/>{}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes><resources>{}</resources><constraints>{}</constraints></configuration><status/></cib>)",
      options, resources, constraints));
  REQUIRE(parsed.has_value());
  return std::move(*parsed);
}

/// Returns a synced node whose resource manager has restarted. `found` lists the resources that the previous process
/// had started, each with the exit code of its probe.
Alone with(cib::Document cib, const std::vector<std::pair<executor::Operation, int>>& found) {
  Alone node;
  Started started;
  started.instance = 42;
  started.cib = std::move(cib);
  for (const auto& [operation, rc] : found) started.remembered.push_back(operation);
  node.feed(std::move(started));
  for (std::size_t i = 0; i < found.size(); ++i)
    node.feed(done(std::get<Execute>(node.commands[i]).operation, found[i].second));
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(true);
  node.view();
  node.stored();
  node.urgent();
  return node;
}

void cut(Alone& node) {
  node.connected = false;
  node.feed(MembershipLost{verbatim("killed")});
}

std::string group(const std::string& of) {
  return fmt::format(R"(<group id="G"><primitive id="fs" {0}/>{1}<primitive id="db" {0}><operations>
    <op id="db-stop" name="stop" interval="0" timeout="77s"/></operations></primitive></group>)",
                     dummy, of);
}

}  // namespace

TEST_CASE("leaving: an isolated node stops a group in reverse order with the configured timeouts", "[controller]") {
  auto node = with(document(group("")), {{running("fs"), 0}, {running("db"), 0}});
  cut(node);
  CHECK(node.urgent() == "stop db");
  CHECK(node.orders.at("stop db").timeout == 77s);
  node.pass(5s);
  CHECK(node.urgent().empty());
  node.end("stop db");
  CHECK(node.urgent() == "stop fs");
}

TEST_CASE("leaving: ordered resources stop in reverse order, and unordered resources stop immediately",
          "[controller]") {
  const auto primitives =
      fmt::format(R"(<primitive id="a" {0}/><primitive id="b" {0}/><primitive id="c" {0}/>)", dummy);
  auto node = with(document(primitives, R"(<rsc_order id="o1" first="a" then="b"/>)"),
                   {{running("a"), 0}, {running("b"), 0}, {running("c"), 0}});
  cut(node);
  CHECK(node.urgent() == "stop b, stop c");
  node.end("stop b");
  CHECK(node.urgent() == "stop a");
}

TEST_CASE("leaving: a promoted instance is demoted first, and its stop has the clone meta attributes", "[controller]") {
  auto clone = fmt::format(
      R"(<clone id="C"><meta_attributes id="cm"><nvpair id="cp" name="promotable" value="true"/></meta_attributes>
    <primitive id="db" {}/></clone>)",
      dummy);
  auto node = with(document(clone), {{running("db"), 8}});
  cut(node);
  CHECK(node.urgent() == "demote db");
  node.end("demote db", 0);
  CHECK(node.urgent() == "stop db");
  const auto& meta = node.orders.at("stop db").meta;
  CHECK(meta.contains("clone_max"));
  CHECK(meta.contains("promoted_max"));
}

TEST_CASE("leaving: an instance is stopped even if its demote fails", "[controller]") {
  auto clone = fmt::format(
      R"(<clone id="C"><meta_attributes id="cm"><nvpair id="cp" name="promotable" value="true"/></meta_attributes>
    <primitive id="db" {}/></clone>)",
      dummy);
  auto node = with(document(clone), {{running("db"), 8}});
  cut(node);
  CHECK(node.urgent() == "demote db");
  node.end("demote db", 1);
  node.pass(2500ms);
  CHECK(node.urgent() == "stop db");
}

TEST_CASE("leaving: an isolated node stops a VIP out of group order if the preceding stop is slow", "[controller]") {
  auto address = running("vip");
  address.type = "IPaddr2";
  auto node = with(document(group(R"(<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>)")),
                   {{running("fs"), 0}, {address, 0}, {running("db"), 0}});
  cut(node);
  CHECK(node.urgent() == "stop db");
  node.pass(200ms);
  CHECK(node.urgent() == "stop vip");
  node.end("stop vip");
  node.end("stop db");
  CHECK(node.urgent() == "stop fs");
}

TEST_CASE("leaving: an isolated node does not stop unmanaged resources", "[controller]") {
  const auto primitives = fmt::format(R"(<primitive id="mine" {0}/><primitive id="kept" {0}><meta_attributes id="m">
    <nvpair id="mi" name="is-managed" value="false"/></meta_attributes></primitive>)",
                                      dummy);
  auto node = with(document(primitives), {{running("kept"), 0}, {running("mine"), 0}});
  SECTION("the membership daemon is lost") {
    cut(node);
    CHECK(node.urgent() == "stop mine");
    node.end("stop mine");
    node.pass(10s);
    CHECK(node.urgent().empty());
  }
  SECTION("quorum is lost") {
    node.quorum(false);
    CHECK(node.urgent() == "stop mine");
  }
}

TEST_CASE("leaving: a managed group member is stopped even if a later member is unmanaged", "[controller]") {
  const auto kept = fmt::format(R"(<primitive id="kept" {}><meta_attributes id="m">
    <nvpair id="mi" name="is-managed" value="false"/></meta_attributes></primitive>)",
                                dummy);
  auto node = with(document(fmt::format(R"(<group id="G"><primitive id="mine" {}/>{}</group>)", dummy, kept)),
                   {{running("mine"), 0}, {running("kept"), 0}});
  cut(node);
  CHECK(node.unmanaged.back() == std::set<std::string>{"kept"});
  CHECK(node.urgent() == "stop mine");
}

TEST_CASE("leaving: in maintenance mode, a shutdown completes immediately and stops no resources", "[controller]") {
  auto node = with(document(fmt::format(R"(<primitive id="a" {}/>)", dummy), "",
                            R"(<nvpair id="m" name="maintenance-mode" value="true"/>)"),
                   {{running("a"), 0}});
  node.feed(ShutdownRequested{});
  CHECK(node.exited);
  CHECK(node.urgent().empty());
  CHECK(node.last.left_running.empty());
}

TEST_CASE("leaving: the set of unmanaged resources is reported initially and after each change", "[controller]") {
  std::vector<std::set<std::string>> told;
  auto node = with(document(fmt::format(R"(<primitive id="a" {}/>)", dummy)), {{running("a"), 0}});
  for (const char* value : {"true", "true", "false"}) {
    node.ask(7, property("maintenance-mode", value));
    node.stored();
    for (auto& each : std::exchange(node.unmanaged, {})) told.push_back(each);
  }
  CHECK(told == std::vector<std::set<std::string>>{{}, {"a"}, {}});
}

TEST_CASE("leaving: a shutdown waits for a slow or failing stop, up to a limit", "[controller]") {
  Alone node;
  node.start({running("vm")});
  node.feed(done(std::get<Execute>(node.commands[0]).operation, 0));
  node.feed(ShutdownRequested{});
  CHECK(node.urgent() == "stop vm");
  SECTION("the controller exits only after the stop completes") {
    node.pass(10min);
    CHECK_FALSE(node.exited);
    node.end("stop vm");
    CHECK(node.exited);
    CHECK(node.last.left_running.empty());
  }
  SECTION("the controller exits after shutdown-escalation and reports the resource as still running") {
    node.pass(21min);
    CHECK(node.exited);
    CHECK(node.left_running == std::vector<std::string>{"vm"});
  }
  SECTION("a failed stop is retried twice before the controller exits") {
    for (int retry = 0; retry < 2; ++retry) {
      node.end("stop vm", 1);
      node.pass(2500ms);
      REQUIRE_FALSE(node.exited);
      REQUIRE(node.urgent() == "stop vm");
    }
    node.end("stop vm", 1);
    CHECK(node.exited);
    CHECK(node.left_running == std::vector<std::string>{"vm"});
  }
}

TEST_CASE("leaving: a resource that failed to stop on a departed node starts elsewhere only after a cleanup",
          "[controller]") {
  const groups::Member other{NodeId(2), 2};
  Alone node;
  Started started;
  started.instance = 42;
  started.cib = document(fmt::format(R"(<primitive id="stuck" {0}/><primitive id="free" {0}/>)", dummy));
  node.feed(std::move(started));
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}, {NodeId(2), "n2"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1), NodeId(2)}});
  node.quorum(true);
  node.feed(
      groups::GroupView{group_name, {NodeId(1), 4}, {node.me, other}, {node.me, other}, {}, groups::Reason::join, {}});
  Hello hello;
  hello.name = "n2";
  auto failed = done(running("stuck"), 1);
  failed.operation.task = "stop";
  hello.history.push_back(failed);
  auto down = failed;
  down.operation.resource = "free";
  down.rc = 0;
  hello.history.push_back(down);
  hello.instance = mark_instance(7);
  for (const auto& message : {Message(Details{}), Message(hello)})
    node.feed(groups::GroupMessage{group_name, other, groups::Guarantee::agreed, to_pieces(encode(message)).front()});
  node.stored();
  REQUIRE(node.core.is_synced());
  const auto started_here = [&] {
    std::string text;
    for (std::size_t i = 0; i < node.commands.size(); ++i) {  // each result can append further commands
      const auto* order = std::get_if<Execute>(&node.commands[i]);
      if (order == nullptr) continue;
      const auto op = order->operation;
      if (op.task == "start") text += op.resource + " ";
      node.feed(done(op, op.expected_rc));
    }
    node.commands.clear();
    return text;
  };
  auto here = started_here();
  node.feed(groups::GroupView{
      group_name, {NodeId(1), 4}, {node.me}, {}, {{other, groups::Reason::leave}}, groups::Reason::join, {}});
  here += started_here();
  CHECK(here == "free ");
  node.ask(9, CleanupRequest{"stuck", "n2", true});
  CHECK(started_here() == "stuck ");
}

TEST_CASE("controller: a bundle cleanup covers the bundle's own resources, but not others with similar names",
          "[controller]") {
  // Maintenance mode keeps the controller from stopping the resources that this test reports as running.
  std::vector<std::pair<executor::Operation, int>> found;
  for (const char* name :
       {"web-0", "web-1-db", "web-db", "web-docker-0", "web-ip-192.168.122.5", "web-ip-check", "app:0"})
    found.emplace_back(running(name), 0);
  auto node =
      with(document(fmt::format(R"(<bundle id="web"><docker image="app"/><primitive id="app" {}/></bundle>)", dummy),
                    "", R"(<nvpair id="m" name="maintenance-mode" value="true"/>)"),
           found);
  node.ask(8, CleanupRequest{"web", "", true});
  node.stored();
  REQUIRE(node.replies.size() == 1);
  std::set<std::string> cleaned;
  for (const auto& item : std::get<Cleaned>(node.replies[0].answer).items) cleaned.insert(item.resource);
  CHECK(cleaned == std::set<std::string>{"app:0", "web-0", "web-docker-0", "web-ip-192.168.122.5"});
}

TEST_CASE("controller: a late result of an earlier stop does not overwrite the record of a newer start",
          "[controller]") {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)", "", 1);
  REQUIRE(obey(node) == "monitor VIP, start VIP");
  // Quorum is lost briefly. The node starts a local stop of VIP. After quorum returns, the DC requests a second stop.
  node.quorum(false);
  REQUIRE(node.urgent() == "stop VIP");
  node.quorum(true);
  node.ask(1, property("stop-all-resources", "true"));
  node.stored();
  REQUIRE(node.commands.size() == 1);
  const auto second = std::get<Execute>(node.commands.front()).operation;
  REQUIRE(second.task == "stop");
  node.commands.clear();
  node.end("stop VIP");
  node.ask(2, property("stop-all-resources", "false"));
  node.stored();
  REQUIRE(node.commands.size() == 1);
  REQUIRE(std::get<Execute>(node.commands.front()).operation.task == "start");
  node.feed(done(second, 0));
  CHECK(node.core.snapshot().cib.find("operation_key=\"VIP_start_0\"") != std::string::npos);
}

TEST_CASE("controller: VIPs are removed directly if quorum returns while their stop is still running", "[controller]") {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)", "", 1);
  REQUIRE(obey(node) == "monitor VIP, start VIP");
  node.quorum(false);
  REQUIRE(node.urgent() == "stop VIP");
  CHECK_FALSE(node.dropped_addresses);  // the agent gets half of the guard time to stop the address
  node.quorum(true);
  CHECK(node.dropped_addresses);
}

TEST_CASE("controller: VIPs are not removed directly if their stop completes before quorum returns", "[controller]") {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)", "", 1);
  REQUIRE(obey(node) == "monitor VIP, start VIP");
  node.quorum(false);
  REQUIRE(node.urgent() == "stop VIP");
  node.end("stop VIP");
  node.quorum(true);
  CHECK_FALSE(node.dropped_addresses);
}

namespace {

/// A node with the resource `db`, whose failures expire after a minute. Its first start has begun.
struct ExpiringFailures {
  ExpiringFailures() {
    ApplyRequest create;
    create.change.operations.push_back({cib::Verb::create, "resources",
                                        fmt::format(R"(<primitive id="db" {}><meta_attributes id="m">
      <nvpair id="t" name="failure-timeout" value="60s"/></meta_attributes></primitive>)",
                                                    dummy)});
    node.ask(1, create);
    node.stored();
    node.feed(done(take("monitor"), 7));
    failure = done(take("start"), 1);
    failure.last_rc_change = failure.last_run = WallTime{1700000000 - 120};
  }
  /// Returns the operation that the node has begun since the last call. Its task is empty if there is none.
  executor::Operation take(const std::string& task) {
    node.pass(5s);
    executor::Operation found;
    for (const auto& command : std::exchange(node.commands, {}))
      if (const auto* order = std::get_if<Execute>(&command); order && order->operation.task == task)
        found = order->operation;
    return found;
  }

  Alone node = with(document(""), {});
  executor::OperationResult failure;  ///< of that start, which began two minutes ago
};

}  // namespace

TEST_CASE_METHOD(ExpiringFailures, "leaving: the history shows a failed start while the probe after its expiry runs",
                 "[controller]") {
  failure.rc = GENERATE(1, 5, 7);
  node.feed(failure);
  const auto probe = take("monitor");
  REQUIRE(probe.resource == "db");
  const auto cib = cib::Document::parse(node.core.snapshot().cib).value();
  CHECK(op_history::NodeHistory(cib.section("status").child("node_state")).find("db").last().task() == "start");
  node.feed(done(probe, 7));
  CHECK(take("start").resource == "db");
}

TEST_CASE_METHOD(ExpiringFailures, "leaving: a start that has hung for longer than failure-timeout is recovered",
                 "[controller]") {
  failure.exec_time = 120s;
  node.feed(failure);
  const auto stop = take("stop");
  REQUIRE(stop.resource == "db");
  node.feed(done(stop, 0));
  // The fail count keeps the resource away from this node.
  CHECK(take("start").task.empty());
}
