// Clusters of controllers with watchdog fencing. The test plays the part of the membership daemons.
#include <catch2/catch.hpp>

#include "common/message/codes/self_fencing.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/explain/verify_watchdog.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/monitored_service.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;
using watchdog::Holdings;

namespace {

/// Three nodes with armed watchdogs and no fence device.
class WatchdogCluster : public TestCluster {
 public:
  explicit WatchdogCluster(std::uint32_t size = 3) : TestCluster(size) {
    state.enabled = true;
    for (const auto& [id, node] : nodes) state.nodes.push_back({NodeId(id), watchdog::Mode::armed, 6s, 3s});
    publish();
    change({{cib::Verb::remove, "resources", R"(<primitive id="power"/>)"}});
  }

  void publish() {
    for (const auto& [id, node] : nodes) input(id, state);
    pass(100ms);
  }
  [[nodiscard]] cib::Document document() { return cib::Document::parse(nodes[1].core.snapshot().cib).value(); }
  void change(std::vector<cib::Operation> operations) {
    ApplyRequest request;
    request.change.operations = std::move(operations);
    ask(1, std::move(request));
    pass(100ms);
  }
  void set_standby_of_n3(const char* value) {
    change(cib::edit::set_node_attribute(document(), "3", "standby", value));
  }
  void set_meta_of_s3(const std::string& name, const std::string& value) {
    const auto set =
        fmt::format(R"(<meta_attributes id="m"><nvpair id="m1" name="{}" value="{}"/></meta_attributes>)", name, value);
    change({{cib::Verb::modify, "resources", R"(<primitive id="S3">)" + set + "</primitive>", true}});
  }
  /// Empties n3, and then lets the DC order S3 back to it. The membership daemon does not confirm that yet.
  void request_start_on_n3() {
    set_standby_of_n3("on");
    REQUIRE(last<Holdings>(3) == Holdings::nothing);
    confirms_holdings = false;
    events.clear();
    set_standby_of_n3("off");
    REQUIRE(last<Holdings>(3) == Holdings::wanted);
  }
  /// Returns a node's last command, which must have this type.
  template <class T>
  T last(std::uint32_t id) {
    return std::get<T>(nodes[id].watchdog_commands.back().command);
  }
  void answer(std::uint32_t id, const UserMessage& error = {}) {
    input(id, WatchdogAnswer{nodes[id].watchdog_commands.back().id, error});
  }
  bool refuses(const std::string& name, const std::string& value) {
    ask(1, property(name, value));
    return std::holds_alternative<Error>(nodes[1].replies.back().answer);
  }

  watchdog::State state;
};

}  // namespace

TEST_CASE_METHOD(WatchdogCluster, "the cluster sets have-watchdog and publishes the grades") {
  CHECK(cib::bool_option(document(), "have-watchdog"));
  CHECK(cib::node_watchdogs(document()).at(2).grade == "best effort");
  CHECK(explain::watchdog_warnings(document(), true).empty());
  state.nodes[0].grade = watchdog::Grade::hardware;
  for (auto& node : state.nodes) node.disks = node.usable_disks = 1;
  publish();
  CHECK(explain::watchdog_warnings(document(), true).at(0) == msg::self_fencing::best_effort_with_storage("n2, n3"));
  state = {};
  publish();
  CHECK_FALSE(cib::bool_option(document(), "have-watchdog"));
  CHECK(cib::node_watchdogs(document()).empty());
}

TEST_CASE_METHOD(WatchdogCluster, "a start waits until the membership daemon guards the node") {
  request_start_on_n3();
  answer(3, verbatim("try again"));
  pass(2s);
  CHECK(holders("S3").empty());
  answer(3);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WatchdogCluster, "a confirmation that arrives after a loss of quorum starts nothing") {
  request_start_on_n3();
  const auto wanted = nodes[3].watchdog_commands.back().id;
  connect({{1, 2}, {3}});
  input(3, WatchdogAnswer{wanted});
  CHECK(count("start S3 on n3") == 0);
  CHECK(last<Holdings>(3) == Holdings::nothing);
}

TEST_CASE_METHOD(WatchdogCluster, "a live migration waits until its target is guarded") {
  set_meta_of_s3("allow-migrate", "true");
  request_start_on_n3();
  CHECK(count("migrate_to S3") == 0);
  answer(3);
  CHECK(count("migrate_from S3 on n3") == 1);
  CHECK(last<Holdings>(3) == Holdings::wanted);  // the node has not reported "nothing" in between
  set_standby_of_n3("on");
  CHECK(last<Holdings>(3) == Holdings::nothing);
}

TEST_CASE_METHOD(WatchdogCluster, "a node holds nothing after it has stopped a resource that had just migrated to it") {
  set_meta_of_s3("allow-migrate", "true");
  set_standby_of_n3("on");
  slow_task = "stop";  // the stop on the source keeps the cluster from becoming idle
  set_standby_of_n3("off");
  REQUIRE(count("migrate_from S3 on n3") == 1);
  slow_task.clear();
  connect({{1, 2}, {3}});
  pass(4s);
  CHECK(last<Holdings>(3) == Holdings::nothing);
}

TEST_CASE_METHOD(WatchdogCluster, "a start that waits for permission does not run after a refresh and a move") {
  request_start_on_n3();
  ask(1, CleanupRequest{"S3", "", true});
  set_standby_of_n3("on");
  ask(1, StopRequest{});  // the next DC does not know of the start
  pass(5s);
  REQUIRE(count("stop S3 on n3") == 1);
  answer(3);
  pass(5s);
  CHECK(count("start S3 on n3") == 0);
  CHECK(holders("S3") == "n2");
}

TEST_CASE_METHOD(WatchdogCluster, "a resource with requires=nothing does not cause a reset") {
  set_meta_of_s3("requires", "nothing");
  CHECK(holders("S3") == "n3");
  CHECK(last<Holdings>(3) == Holdings::nothing);
}

TEST_CASE_METHOD(WatchdogCluster, "a node that leaves unmanaged resources running first withdraws its promise") {
  REQUIRE_FALSE(refuses("maintenance-mode", "true"));
  CHECK(last<Holdings>(3) == Holdings::active);
  confirms_holdings = false;
  ask(3, StopRequest{});
  pass(1s);
  CHECK(last<Holdings>(3) == Holdings::unmanaged);
  CHECK_FALSE(nodes[3].exited);
  auto expected = Holdings::unmanaged;
  SECTION("the withdrawal is confirmed") { answer(3); }
  SECTION("too few nodes confirm it, so the watchdog stays armed") { pass(3s); }
  SECTION("the membership daemon is of an earlier release") {
    answer(3, verbatim("unknown command"));
    expected = Holdings::active;
  }
  CHECK(nodes[3].exited);
  CHECK(last<Holdings>(3) == expected);
}

TEST_CASE("one of two nodes in maintenance mode stays until its peer has withdrawn its promise too") {
  WatchdogCluster cluster(2);
  REQUIRE_FALSE(cluster.refuses("maintenance-mode", "true"));
  cluster.confirms_holdings = false;
  cluster.ask(2, StopRequest{});
  cluster.answer(2);
  CHECK_FALSE(cluster.nodes[2].exited);
  CHECK(cluster.last<Holdings>(1) == Holdings::unmanaged);
  cluster.answer(1);
  CHECK(cluster.nodes[2].exited);
  cluster.connect({{1}});
  CHECK(cluster.last<Holdings>(1) == Holdings::unmanaged);
  REQUIRE_FALSE(cluster.refuses("maintenance-mode", "false"));
  CHECK(cluster.last<Holdings>(1) == Holdings::active);
}

TEST_CASE_METHOD(WatchdogCluster, "a process without its list of resources holds resources until they are probed") {
  set_standby_of_n3("on");
  connect({{1, 2}, {3}});
  Started without_list;
  without_list.may_run_anything = true;
  restart_process(3, std::move(without_list));
  publish();
  pass(2s);
  CHECK(last<Holdings>(3) == Holdings::active);
  connect({{1, 2, 3}});
  pass(1s);
  CHECK(last<Holdings>(3) == Holdings::nothing);
}

TEST_CASE_METHOD(WatchdogCluster,
                 "a node that loses quorum through a clean stop begins to stop its resources at once") {
  ask(3, StopRequest{});
  connect({{1, 2}});
  pass(1s);
  ask(2, StopRequest{});
  QuorumView lost;  // The membership daemon reports this before the new ring.
  lost.members = {NodeId(1), NodeId(2)};
  input(1, lost);
  connect({{1}});
  pass(100ms);
  CHECK(nodes[1].running.empty());
}

TEST_CASE_METHOD(WatchdogCluster, "a lost node that has stopped its resources may rejoin without a reboot") {
  REQUIRE_FALSE(refuses("stonith-watchdog-timeout", "-1"));
  connect({{1, 2}, {3}});
  pass(4s);
  CHECK(last<Holdings>(3) == Holdings::nothing);
  CHECK(last<watchdog::FenceRequest>(1) == watchdog::FenceRequest{NodeId(3), watchdog::FenceAction::wait, 6s});
  CHECK(holders("S3").empty());
  SECTION("after the fence") {
    answer(1);
    CHECK(holders("S3") == "n1");
    connect({{1, 2, 3}});
  }
  SECTION("during the fence") {
    connect({{1, 2, 3}});
    CHECK(last<watchdog::CancelFence>(1).target == NodeId(3));
    CHECK(nodes[1].core.snapshot().fences.empty());
  }
  pass(1s);
  CHECK_FALSE(nodes[3].exited);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WatchdogCluster, "the resources of a node that is not covered wait for a confirmation") {
  power_off(3);
  connect({{1, 2}});
  pass(4s);
  answer(1, verbatim("not covered"));
  pass(1500ms);
  answer(2, verbatim("not covered"));
  CHECK(nodes[1].core.snapshot().fences.at(0).state == model::FenceState::failed);
  CHECK(holders("S3").empty());
  ask(1, FenceRequest{{.node = "n3", .confirm = true}});
  CHECK(holders("S3") == "n1");
}

TEST_CASE_METHOD(WatchdogCluster, "a manual fence resets its target through another node") {
  ask(1, FenceRequest{{.node = "n1"}});
  CHECK(last<watchdog::FenceRequest>(2) == watchdog::FenceRequest{NodeId(1), watchdog::FenceAction::reset});
}

TEST_CASE_METHOD(WatchdogCluster, "fence_sbd with the parameter crashdump asks its target for a crash dump") {
  for (auto& node : state.nodes) node.disks = node.usable_disks = 1;
  publish();
  change({{cib::Verb::create, "resources", R"(<primitive id="disk" class="stonith" type="fence_sbd">
      <instance_attributes id="d"><nvpair id="d1" name="crashdump" value="true"/></instance_attributes></primitive>)"}});
  ask(1, FenceRequest{{.node = "n1"}});
  CHECK(last<watchdog::FenceRequest>(2).action == watchdog::FenceAction::crashdump);
}

TEST_CASE_METHOD(WatchdogCluster, "a node that cannot arm keeps its resources, gets no new ones, and says why") {
  request_start_on_n3();
  for (const auto index : {1U, 2U}) {
    state.nodes[index].mode = watchdog::Mode::failed;
    state.nodes[index].problem = verbatim("busy");
  }
  publish();
  CHECK(holders("S2") == "n2");
  CHECK(holders("S3") == "n1");
  CHECK(cib::watchdog_state_warnings(document()).at(1) ==
        msg::self_fencing::starts_nothing(msg::self_fencing::cannot_arm("n3", "busy")));
}

TEST_CASE_METHOD(WatchdogCluster,
                 "the third reset within an hour puts a node in standby, until it is cleared manually") {
  for (int fences = 0; fences < 3; ++fences) {
    connect({{1, 2}, {3}});
    pass(4s);
    answer(1);
    connect({{1, 2, 3}});
    pass(1s);
  }
  auto after_reset = state;
  after_reset.last_reset = watchdog::SelfReset{{}, verbatim("no quorum")};
  after_reset.recent_resets = 2;
  input(2, after_reset);
  after_reset.recent_resets = 3;
  input(3, after_reset);
  pass(3s);
  CHECK(holders("S2") == "n2");
  CHECK(holders("S3") == "n1");
  set_standby_of_n3("off");
  input(3, after_reset);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WatchdogCluster, "resets that all nodes share put no node in standby") {
  state.last_reset = watchdog::SelfReset{{}, verbatim("no quorum")};
  state.recent_resets = 3;
  publish();
  pass(3s);
  for (const auto id : {1, 2, 3}) CHECK(holders(fmt::format("S{}", id)) == fmt::format("n{}", id));
}

TEST_CASE_METHOD(WatchdogCluster, "unsafe properties are refused while watchdog fencing is enabled") {
  CHECK(refuses("no-quorum-policy", "ignore"));
  CHECK(refuses("stonith-watchdog-timeout", "3s"));
  CHECK(refuses("fencing-watchdog-timeout", "2"));
  CHECK_FALSE(refuses("stonith-watchdog-timeout", "4s"));
  for (auto& node : state.nodes) node.disks = 1;
  publish();
  CHECK_FALSE(refuses("no-quorum-policy", "ignore"));
}

TEST_CASE("a node that holds nothing reports no resource to its watchdog when it shuts down without quorum") {
  WatchdogCluster cluster;
  executor::OperationResult failure;
  cluster.adjust_result = [&failure](std::uint32_t, const executor::OperationResult& result) {
    if (result.operation.task == "stop") failure = result;
  };
  cluster.set_standby_of_n3("on");
  cluster.adjust_result = {};
  cluster.ask(1, CleanupRequest{"S3", "n3", true});
  cluster.connect({{1, 2}, {3}});
  cluster.pass(10s);
  failure.call_id += 1000;
  failure.operation.task = "monitor";
  failure.operation.interval = 10s;
  failure.operation.expected_rc = model::ocf_not_running;
  failure.rc = model::ocf_not_installed;
  cluster.input(3, failure);
  REQUIRE(cluster.last<Holdings>(3) == Holdings::nothing);
  const auto reports = cluster.nodes[3].watchdog_commands.size();
  cluster.input(3, ShutdownRequested{});
  cluster.pass(10s);
  CHECK(cluster.nodes[3].exited);
  CHECK(cluster.nodes[3].watchdog_commands.size() == reports);
}

TEST_CASE("a node without quorum stops a crashed service, so that its watchdog does not reset it") {
  WatchdogCluster cluster;
  const bool is_blocked = GENERATE(false, true);
  const bool shuts_down = GENERATE(false, true);
  CAPTURE(is_blocked, shuts_down);
  const auto crash = monitor_s2(cluster, "priority", "0", is_blocked ? "block" : "restart");
  if (!is_blocked) cluster.connect({{1, 3}, {2}});
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  if (is_blocked) cluster.connect({{1, 3}, {2}});
  REQUIRE(cluster.last<Holdings>(2) == Holdings::active);
  if (shuts_down) cluster.input(2, ShutdownRequested{});
  cluster.pass(10s);
  CHECK(cluster.count("stop S2 on n2") == 1);
  CHECK(cluster.last<Holdings>(2) == Holdings::nothing);
}

TEST_CASE("a node without quorum keeps a crashed service as a holding if it is unmanaged or its stop fails") {
  WatchdogCluster cluster;
  const bool is_managed = GENERATE(false, true);
  CAPTURE(is_managed);
  const auto crash = monitor_s2(cluster, "is-managed", is_managed ? "true" : "false");
  cluster.adjust_result = [](std::uint32_t, executor::OperationResult& result) {
    if (result.operation.task == "stop") result.rc = model::ocf_error;
  };
  cluster.connect({{1, 3}, {2}});
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  cluster.pass(10s);
  CHECK((cluster.count("stop S2 on n2") > 0) == is_managed);
  CHECK(cluster.last<Holdings>(2) == Holdings::active);
}

TEST_CASE("a node without quorum stops a blocked service only if its watchdog device is armed") {
  WatchdogCluster cluster;
  const auto crash = monitor_s2(cluster, "priority", "0", "block");
  cluster.nodes[2].running.erase("S2");
  cluster.input(2, crash);
  // A node that cannot store its promise reports a failure, but its device is armed.
  const bool is_device_armed = GENERATE(false, true);
  for (auto& node : cluster.state.nodes) {
    node.mode = is_device_armed ? watchdog::Mode::failed : watchdog::Mode::paused;
    node.timeout = is_device_armed ? 6s : 0s;
  }
  cluster.publish();
  cluster.connect({{1, 3}, {2}});
  cluster.pass(10s);
  CHECK(cluster.count("stop S2 on n2") == (is_device_armed ? 1 : 0));
}
