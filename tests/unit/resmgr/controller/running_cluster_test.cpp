// Behavior that needs the controller to record the scheduler's input: reloads, shutdown locks and returning nodes.
// It also covers the requests that DRBD's handlers make while a peer is dying.
#include <catch2/catch.hpp>

#include "resmgr/executor/reload_support.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// A cluster whose agents can reload every parameter except `path`, and whose monitors report the promoted role.
class RunningCluster : public TestCluster {
 public:
  explicit RunningCluster(std::uint32_t size, const std::map<std::string, std::string>& properties = {})
      : TestCluster(size, properties) {
    starts_from_disk = true;
    adjust_result = [this](std::uint32_t id, executor::OperationResult& result) {
      auto& op = result.operation;
      const auto key = fmt::format("{} on n{}", op.resource, id);
      if (op.task == "promote") promoted_.insert(key);
      if (op.task == "demote" || op.task == "stop") promoted_.erase(key);
      if (op.task == "monitor" && promoted_.contains(key)) result.rc = model::ocf_promoted;
      if (op.interval.count() == 0 && op.task != "promote" && op.task != "demote")
        op.meta[executor::restart_parameters_attribute] = " path ";
      if (const auto failure = failures.extract(op.task + " " + key)) result.rc = failure.mapped();
    };
  }

  void configure(const std::string& section, const std::string& xml) {
    ApplyRequest request;
    request.change.operations.push_back(
        {cib::Verb::modify, section, fmt::format("<{0}>{1}</{0}>", section, xml), true});
    events.clear();
    ask(1, std::move(request));
    pass(1s);
    REQUIRE(std::holds_alternative<cib::Version>(nodes[1].replies.back().answer));
  }

  /// Creates or changes the promotable clone of `db`, which prefers to be promoted on n1.
  void set_database(const std::string& path, const std::string& level) {
    for (const auto& [id, node] : nodes)
      if (node.powered) ask(1, AttributeRequest{fmt::format("n{}", id), "master-db", id == 1 ? "10" : "5"});
    configure("resources", fmt::format(R"(<clone id="dbs"><meta_attributes id="dm"><nvpair id="dp" name="promotable"
      value="true"/></meta_attributes><primitive id="db" class="ocf" provider="test" type="db"><instance_attributes
      id="di"><nvpair id="d1" name="path" value="{}"/><nvpair id="d2" name="level" value="{}"/></instance_attributes>
      </primitive></clone>)",
                                       path, level));
  }

  /// Returns the actions other than monitors since the events were cleared.
  [[nodiscard]] std::string actions() const {
    std::string text;
    for (const auto& event : events)
      if (!event.starts_with("monitor") && !event.starts_with("status")) text += (text.empty() ? "" : ", ") + event;
    return text;
  }

  /// Stops the cluster services of a node cleanly.
  void shut_down(std::uint32_t id, const Partition& rest) {
    input(id, ShutdownRequested{});
    pass(2s);
    REQUIRE(nodes[id].exited);
    connect({rest});
    pass(2s);
  }

  /// Powers n2 off, lets n1 take over S2 for good, and returns the list of active resources on the disk of n2.
  std::vector<executor::Operation> fail_over_to_first_node() {
    configure("rsc_defaults",
              R"(<meta_attributes id="rd"><nvpair id="rs" name="resource-stickiness" value="500"/></meta_attributes>)");
    configure("constraints", R"(<rsc_order id="o" first="S2" then="S1"/>)");
    power_off(2);
    connect({{1}});
    pass(10s);
    REQUIRE(holders("S2") == "n1");
    events.clear();
    return {running("S2")};
  }

  [[nodiscard]] bool has_reply() { return !nodes[1].replies.empty(); }
  template <class T>
  [[nodiscard]] bool last_reply_is() {
    return has_reply() && std::holds_alternative<T>(nodes[1].replies.back().answer);
  }

  std::map<std::string, int> failures;  ///< the exit code of the next such action, as in "start db on n1"

 private:
  std::set<std::string> promoted_;
};

}  // namespace

TEST_CASE("a reloadable parameter is reloaded on every instance, and the primary keeps its role") {
  RunningCluster cluster(2);
  cluster.set_database("a", "1");
  REQUIRE(cluster.count("promote db on n1") == 1);
  SECTION("after the start") {}
  SECTION("after an earlier reload") { cluster.set_database("a", "0"); }
  SECTION("after a refresh") {
    cluster.ask(1, CleanupRequest{"db", "", true});
    cluster.pass(1s);
  }
  cluster.set_database("a", "2");
  CHECK(cluster.actions() == "reload-agent db on n1, reload-agent db on n2");

  // A sync rebuilds the history from the memory of each node.
  cluster.events.clear();
  cluster.disconnect(2);
  cluster.reconnect(2);
  cluster.input(2, MembershipLost{verbatim("restarted")});
  cluster.reconnect(2);
  cluster.connect({{1, 2}});
  cluster.pass(1s);
  CHECK(cluster.actions().empty());
  cluster.set_database("a", "3");
  CHECK(cluster.actions() == "reload-agent db on n1, reload-agent db on n2");
}

TEST_CASE("a failed reload of the primary is recovered with a demotion and a restart") {
  RunningCluster cluster(2);
  cluster.set_database("a", "1");
  cluster.failures["reload-agent db on n1"] = 1;
  cluster.set_database("a", "2");
  CHECK(cluster.actions() ==
        "reload-agent db on n1, reload-agent db on n2, demote db on n1, stop db on n1, "
        "start db on n1, promote db on n1");
}

TEST_CASE("correcting a reloadable parameter clears the failure that it has caused") {
  RunningCluster cluster(2);
  const std::string task = GENERATE("start", "reload-agent");
  if (task != "start") cluster.set_database("a", "0");
  for (const auto* node : {"n1", "n2"}) cluster.failures[task + " db on " + node] = model::ocf_not_configured;
  cluster.set_database("a", "wrong");
  REQUIRE(cluster.holders("db").empty());
  cluster.failures.clear();
  cluster.set_database("a", "1");
  CHECK(cluster.count("start db") == 2);
}

TEST_CASE("the parameters of a reload operation do not cause further reloads") {
  RunningCluster cluster(2);
  cluster.set_database("a", "1");
  cluster.configure("resources",
                    R"(<clone id="dbs"><primitive id="db"><operations><op id="dr" name="reload-agent" interval="0">
    <instance_attributes id="dri"><nvpair id="dr1" name="verbose" value="1"/></instance_attributes></op></operations></primitive></clone>)");
  cluster.set_database("a", "2");
  cluster.ask(1, property("batch-limit", "7"));
  cluster.pass(1s);
  CHECK(cluster.count("reload-agent db") == 2);
}

TEST_CASE("a node that is cut off stops its resources without their start delay") {
  RunningCluster cluster(3);
  cluster.configure("op_defaults",
                    R"(<meta_attributes id="od"><nvpair id="os" name="start-delay" value="30s"/></meta_attributes>)");
  std::optional<Duration> delay;
  cluster.adjust_result = [&](std::uint32_t id, executor::OperationResult& result) {
    if (id == 3 && result.operation.task == "stop") delay = result.operation.start_delay;
  };
  cluster.connect({{1, 2}, {3}});
  cluster.pass(5s);
  CHECK(delay == Duration::zero());
}

TEST_CASE("a primary restarts for a new parameter even if its agent causes a new plan during the demotion") {
  RunningCluster cluster(2);
  cluster.set_database("a", "1");
  cluster.slow_task = "demote";
  cluster.set_database("b", "1");
  cluster.slow_task.clear();
  cluster.ask(1, AttributeRequest{"n1", "master-db", "11"});
  cluster.finish_slow_operation();
  cluster.pass(1s);
  CHECK(cluster.count("stop db on n1") == 1);
  CHECK(cluster.count("promote db on n1") == 1);
}

TEST_CASE("a shutdown ends in a partition that plans without quorum") {
  RunningCluster cluster(5, {{"no-quorum-policy", "freeze"}});
  cluster.connect({{2, 3}});
  cluster.pass(5s);
  SECTION("if the node has unknown resources") {
    Started started;
    started.may_run_anything = true;
    started.remembered = {running("S3")};
    cluster.restart_process(3, std::move(started));
    cluster.pass(5s);
  }
  SECTION("if the resource manager of the other node has died, and the first stop fails") {
    cluster.disconnect(2);
    cluster.failures["stop S3 on n3"] = model::ocf_error;
  }
  cluster.events.clear();
  cluster.input(3, ShutdownRequested{});
  cluster.pass(30s);
  INFO(cluster.actions());
  CHECK(cluster.nodes[3].exited);
  CHECK(cluster.holders("S3").find("n3") == std::string::npos);
  CHECK(cluster.count("start S3 on n3") == 0);
}

TEST_CASE("a DC that still waits for the other nodes stops its resources itself, and fences no node") {
  RunningCluster cluster(3, {{"no-quorum-policy", "ignore"}});
  cluster.shut_down(1, {2, 3});
  cluster.shut_down(2, {3});
  Started started;
  started.remembered = {running("S1"), running("S2"), running("S3")};
  cluster.restart_process(3, std::move(started));
  cluster.input(3, ShutdownRequested{});
  cluster.pass(5s);
  CHECK(cluster.nodes[3].exited);
  CHECK(cluster.holders("S3").empty());
  CHECK(cluster.fence_calls.empty());
}

TEST_CASE("shutdown-lock keeps a resource stopped while its node is down") {
  RunningCluster cluster(3, {{"shutdown-lock", "true"}, {"shutdown-lock-limit", "60s"}});
  cluster.shut_down(3, {1, 2});
  cluster.configure("constraints", R"(<rsc_location id="l3" rsc="S3" node="n1" score="100"/>)");
  cluster.pass(20s);
  REQUIRE(cluster.holders("S3").empty());
  SECTION("until the node has returned and started it") {
    cluster.boot(3);
    cluster.connect({{1, 2, 3}});
    cluster.pass(2s);
    CHECK(cluster.count("start S3 on n3") == 1);
  }
  SECTION("until shutdown-lock-limit has passed") {
    cluster.pass(45s);
    CHECK(cluster.holders("S3") == "n1");
  }
  SECTION("until the resource is refreshed on that node") {
    cluster.ask(1, CleanupRequest{"S3", "n3", true});
    cluster.pass(1s);
    CHECK(cluster.holders("S3") == "n1");
  }
  CHECK(cluster.nodes[1].core.snapshot().idle);
  CHECK(cluster.nodes[1].core.snapshot().cib.find("shutdown-lock=") == std::string::npos);
}

TEST_CASE("node-pending-timeout fences a host whose resource manager does not join") {
  const bool has_timeout = GENERATE(true, false);
  RunningCluster cluster(3, {{"node-pending-timeout", has_timeout ? "30s" : "0"}});
  cluster.shut_down(3, {1, 2});
  cluster.connect({{1, 2, 3}});
  cluster.pass(25s);
  CHECK(cluster.count("reboot n3") == 0);
  cluster.pass(20s);
  CHECK(cluster.count("reboot n3") == (has_timeout ? 1 : 0));
}

TEST_CASE("node-pending-timeout spares a host whose resource manager was stopped, also after a change of the DC") {
  RunningCluster cluster(4, {{"node-pending-timeout", "30s"}});
  cluster.shut_down(4, {1, 2, 3, 4});
  cluster.shut_down(2, {1, 3, 4});
  cluster.boot(2);
  cluster.connect({{1, 2, 3, 4}});
  cluster.pass(2s);
  cluster.shut_down(1, {1, 2, 3, 4});
  cluster.shut_down(3, {1, 2, 3, 4});
  cluster.pass(60s);
  CHECK(cluster.count("reboot") == 0);
}

TEST_CASE("a node that has rebooted stops nothing while its probes are running") {
  RunningCluster cluster(2);
  Started started;
  started.remembered = cluster.fail_over_to_first_node();
  started.is_first_of_boot = true;
  cluster.slow_task = "monitor";
  cluster.queues_behind_slow_operations = true;
  cluster.nodes[2].powered = true;
  cluster.start_process(2, std::move(started));
  cluster.pass(3s);
  cluster.connect({{1, 2}});
  cluster.pass(3s);
  cluster.slow_task.clear();
  while (cluster.has_slow_operation()) cluster.finish_slow_operation();
  cluster.pass(3s);
  CHECK(cluster.count("stop S") == 0);
  CHECK(cluster.holders("S2") == "n1");
}

TEST_CASE("a node without quorum stops a resource that a probe finds after its reboot") {
  RunningCluster cluster(2);
  Started started;
  started.remembered = cluster.fail_over_to_first_node();
  started.is_first_of_boot = true;
  cluster.nodes[2].powered = true;
  cluster.nodes[2].running.insert("S2");
  cluster.start_process(2, std::move(started));
  cluster.pass(3s);
  CHECK(cluster.actions() == "stop S2 on n2");
}

TEST_CASE("a failed probe on a returning node does not disturb the resource or its dependents") {
  RunningCluster cluster(2);
  cluster.fail_over_to_first_node();
  cluster.failures["monitor S2 on n2"] = GENERATE(model::ocf_error, model::ocf_not_configured);
  const bool does_stop_fail = GENERATE(false, true);
  if (does_stop_fail) cluster.failures["stop S2 on n2"] = model::ocf_error;
  cluster.boot(2);
  cluster.connect({{1, 2}});
  cluster.pass(3s);
  CHECK(cluster.count("stop S2 on n2") == 1);
  CHECK(cluster.count("reboot n2") == (does_stop_fail ? 1 : 0));
  CHECK(cluster.count("stop S2 on n1") + cluster.count("stop S1") == 0);
}

TEST_CASE("a resource keeps running while the node on which its probe and its stop have failed is being fenced") {
  RunningCluster cluster(2);
  cluster.fail_over_to_first_node();
  cluster.status_works = false;
  cluster.failures["monitor S2 on n2"] = cluster.failures["stop S2 on n2"] = model::ocf_error;
  cluster.boot(2);
  cluster.connect({{1, 2}});
  cluster.pass(3s);
  REQUIRE(cluster.count("reboot n2") == 1);
  cluster.power_off(2);
  cluster.connect({{1}});
  cluster.pass(20s);
  cluster.answer_fence_of("n2");
  cluster.pass(3s);
  CHECK(cluster.count("stop S2 on n1") + cluster.count("stop S1") == 0);
}

TEST_CASE("a probe that rejects the configuration on one node does not prevent a failover to a third one") {
  RunningCluster cluster(3);
  cluster.failures["monitor S3 on n2"] = model::ocf_not_configured;
  cluster.ask(1, CleanupRequest{"S3", "n2", true});
  cluster.pass(1s);
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  cluster.pass(10s);
  CHECK(cluster.holders("S3") == "n1");
}

TEST_CASE("a resource that a probe finds running on a second node is still restarted") {
  RunningCluster cluster(2);
  cluster.fail_over_to_first_node();
  cluster.boot(2);
  cluster.nodes[2].running.insert("S2");
  cluster.connect({{1, 2}});
  cluster.pass(3s);
  CHECK(cluster.count("stop S2") == 2);
}

TEST_CASE("a cleanup clears a failed live migration") {
  RunningCluster cluster(2);
  cluster.configure(
      "rsc_defaults",
      R"(<meta_attributes id="rd"><nvpair id="rm" name="allow-migrate" value="true"/></meta_attributes>)");
  cluster.failures[GENERATE("migrate_to S1 on n1", "migrate_from S1 on n2")] = model::ocf_error;
  cluster.configure("constraints", R"(<rsc_location id="l1" rsc="S1" node="n2" score="100"/>)");
  const auto shows_failure = [&] {
    return cluster.nodes[1].core.snapshot().cib.find(R"(rc-code="1")") != std::string::npos;
  };
  REQUIRE(shows_failure());
  cluster.events.clear();
  cluster.ask(1, CleanupRequest{});
  cluster.pass(1s);
  CHECK_FALSE(shows_failure());
  CHECK(cluster.actions().empty());
  CHECK(cluster.holders("S1") == "n2");
}

TEST_CASE("a cleanup during a live migration clears the fail count on its source") {
  RunningCluster cluster(2);
  cluster.configure(
      "rsc_defaults",
      R"(<meta_attributes id="rd"><nvpair id="rm" name="allow-migrate" value="true"/></meta_attributes>)");
  cluster.ask(1, AttributeRequest{"n1", "fail-count-S1#monitor_10000", "1"});
  cluster.slow_task = "migrate_to";
  cluster.configure("constraints", R"(<rsc_location id="l1" rsc="S1" node="n2" score="100"/>)");
  cluster.slow_task.clear();
  cluster.ask(1, CleanupRequest{});
  cluster.finish_slow_operation();
  cluster.pass(1s);
  CHECK(cluster.nodes[1].core.snapshot().cib.find("fail-count-S1") == std::string::npos);
  CHECK(cluster.actions() == "migrate_to S1 on n1, migrate_from S1 on n2, stop S1 on n1");
}

TEST_CASE("a resource is stopped on the target of a migration whose source has lost power, before it starts again") {
  RunningCluster cluster(3);
  cluster.configure(
      "rsc_defaults",
      R"(<meta_attributes id="rd"><nvpair id="rm" name="allow-migrate" value="true"/></meta_attributes>)");
  cluster.slow_task = "migrate_to";
  cluster.configure("constraints", R"(<rsc_location id="l3" rsc="S3" node="n2" score="1000"/>)");
  cluster.slow_task = "monitor";  // the probe of the target
  cluster.events.clear();
  cluster.power_off(3);
  cluster.connect({{1, 2}});
  cluster.pass(10s);
  CHECK_THAT(cluster.actions(), Catch::Matchers::Matches(".*stop S3 on n2, .*start S3 on n2"));
}

TEST_CASE("a live migration is completed if its target becomes unavailable, and the resource migrates again") {
  RunningCluster cluster(3);
  cluster.configure(
      "rsc_defaults",
      R"(<meta_attributes id="rd"><nvpair id="rm" name="allow-migrate" value="true"/></meta_attributes>)");
  cluster.configure(
      "constraints",
      R"(<rsc_order id="o" first="S1" then="S3"/><rsc_location id="l2" rsc="S2" node="n3" score="100"/>)");
  const std::string next = GENERATE("n1", "n3");
  cluster.configure("constraints", fmt::format(R"(<rsc_location id="next" rsc="S1" node="{}" score="50"/>)", next));
  cluster.slow_task = GENERATE("migrate_to", "migrate_from", "stop");
  cluster.configure("constraints", R"(<rsc_location id="l1" rsc="S1" node="n2" score="100"/>)");
  cluster.slow_task.clear();
  SECTION("standby") { cluster.ask(1, AttributeRequest{"n2", "standby", "on"}); }
  SECTION("shutdown") { cluster.input(2, ShutdownRequested{}); }
  cluster.pass(1s);
  cluster.finish_slow_operation();
  cluster.pass(2s);
  CHECK_THAT(cluster.actions(), Catch::StartsWith("migrate_to S1 on n1, migrate_from S1 on n2, stop S1 on n1"));
  CHECK(cluster.count("migrate_from S1 on " + next) == 1);
  CHECK(cluster.count("start S1") + cluster.count("stop S3") + cluster.count("reboot") == 0);
  CHECK(cluster.holders("S1") == next);
}

TEST_CASE("a ping of another node is answered only by that node") {
  RunningCluster cluster(2);
  cluster.ask(1, PingRequest{"n2"});
  CHECK(cluster.last_reply_is<Done>());
  cluster.nodes[1].replies.clear();
  cluster.power_off(2);
  cluster.ask(1, PingRequest{"n2"});
  cluster.pass(10s);
  CHECK_FALSE(cluster.has_reply());
  cluster.connect({{1}});
  CHECK(cluster.last_reply_is<Error>());
}

TEST_CASE("a change that is in flight when the peer is lost waits for the fence and then succeeds") {
  RunningCluster cluster(2);
  cluster.status_works = false;
  cluster.input(1, FailureGrace{30s, 1s, true});
  cluster.power_off(2);
  cluster.delays_messages = true;
  cluster.ask(1, property("batch-limit", "7"));
  cluster.pass(31s);
  cluster.connect({{1}});
  cluster.delays_messages = false;
  cluster.pass(50s);
  REQUIRE(cluster.count("reboot n2") == 1);
  CHECK_FALSE(cluster.has_reply());
  SECTION("a device fences the peer") { cluster.answer_fence_of("n2"); }
  SECTION("an administrator confirms the fence") {
    FenceRequest confirmation;
    confirmation.order.node = "n2";
    confirmation.order.confirm = true;
    cluster.ask(1, confirmation);
  }
  cluster.pass(1s);
  CHECK(std::ranges::any_of(cluster.nodes[1].replies,
                            [](const Reply& reply) { return std::holds_alternative<cib::Version>(reply.answer); }));
  CHECK(cluster.nodes[1].disk.cib.find("batch-limit") != std::string::npos);
}

TEST_CASE("an agent does not wait for a dead peer when it writes an attribute") {
  RunningCluster cluster(2);
  cluster.ask(1, AttributeRequest{"n1", "count", "4"});
  cluster.nodes[1].replies.clear();
  cluster.power_off(2);
  cluster.delays_messages = true;
  cluster.ask(1, AttributeRequest{"n1", "count", "value++"});
  cluster.pass(3s);
  CHECK(cluster.last_reply_is<Done>());
  const auto has_new_value = [&] {
    return cluster.nodes[1].core.snapshot().cib.find(R"(name="count" value="5")") != std::string::npos;
  };
  CHECK(has_new_value());
  cluster.connect({{1}});
  cluster.delays_messages = false;
  cluster.pass(10s);
  CHECK(has_new_value());
  CHECK(cluster.nodes[1].replies.size() == 1);
}

TEST_CASE("the late write of a member that has missed a sync does not count as a CIB mismatch") {
  RunningCluster cluster(3);
  cluster.connect({{1, 2}, {3}});
  cluster.nodes[1].powered = false;  // its process stalls, and stays in the group
  cluster.connect({{1, 2, 3}});
  cluster.pass(5s);
  auto& observer = cluster.nodes[2];
  REQUIRE_THAT(observer.log, Catch::Contains("in sync with 2 of 3"));
  const auto report_other_content = [&](std::uint32_t id) {
    groups::GroupMessage message;
    message.group = group_name;
    message.from = {NodeId(id), cluster.nodes[id].process};
    const auto version = cib::Document::parse(observer.disk.cib).value().version();
    message.payload = to_pieces(encode(OnDisk{version, "other"}), false).front();
    cluster.input(2, std::move(message));
  };
  report_other_content(1);
  CHECK_THAT(observer.log, !Catch::Contains("CIB mismatch"));
  report_other_content(3);
  CHECK_THAT(observer.log, Catch::Contains("CIB mismatch: n3"));
}
